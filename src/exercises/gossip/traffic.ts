// The monitors of the messages that the nodes send, whatever updates these carry. A call is an `exchange` message.

import { withKey, withoutKey } from '../../pattern-parts/node/records.ts'
import { ids } from '../../pattern-parts/topologies.ts'
import type { GossipSettings } from '../../patterns/peer-to-peer/parameters.ts'
import { neighbourPairs } from '../../patterns/peer-to-peer/protocol/neighbours.ts'
import type { GossipTrace } from '../../patterns/peer-to-peer/protocol/trace.ts'
import { exercisedBy, type Monitor } from '../../sim/claim.ts'
import type { EventRef } from '../../sim/interventions/disturbance.ts'
import type { TraceFold } from '../../sim/replay/traceFold.ts'
import { US_PER_MS } from '../../sim/time.ts'
import { deadlineMonitor, dueAfter, ruleMonitor } from '../common/ruleMonitor.ts'
import { sendingTests } from '../common/sentBy.ts'

/** The window over which calls are counted, in rounds. It may hold one call more or less, so that rounds can have jitter. */
export const WINDOW_ROUNDS = 3

/**
 * A node with n neighbours must call each of them within n times this many calls. A random choice misses one with a
 * probability below e⁻¹⁵.
 */
export const CALLS_PER_NEIGHBOUR = 15

const { sending } = sendingTests<GossipTrace>()

const isCall = sending('exchange')

const isAnswer = sending('answer')

interface Rounds {
  readonly start: EventRef
  /** The latest calls since the start, oldest first. */
  readonly calls: readonly EventRef[]
}

/** By running node. */
const roundsFold: TraceFold<Readonly<Record<string, Rounds>>, GossipTrace> = {
  start: {},
  next: (before, event, id) => {
    if (event.type === 'node.crashed') return withoutKey(before, event.node)
    if (event.type === 'node.state' && [null, 'crashed'].includes(event.previous))
      return withKey(before, event.node, { start: { id, t: event.t }, calls: [] })
    if (!isCall(event)) return before
    const now = { id, t: event.t }
    const { start = now, calls = [] } = before[event.from] ?? {}
    return withKey(before, event.from, { start, calls: [...calls.slice(-WINDOW_ROUNDS), now] })
  },
}

export function callsOftenEnough({ interval }: GossipSettings): Monitor<unknown> {
  return deadlineMonitor(roundsFold, isCall, (rounds) =>
    Object.values(rounds).map(({ start, calls }) =>
      dueAfter(calls.at(1 - WINDOW_ROUNDS) ?? start, WINDOW_ROUNDS * interval),
    ),
  )
}

export function boundedTraffic({ interval }: GossipSettings): Monitor<unknown> {
  return ruleMonitor(roundsFold, isCall, ({ from, t }, rounds) => {
    const oldest = rounds[from]?.calls.at(-1 - WINDOW_ROUNDS)
    return !oldest || t - oldest.t >= WINDOW_ROUNDS * interval * US_PER_MS
  })
}

/** By node, the number of calls that it has made since it last called each neighbour. A crash clears its counts. */
type Waits = Readonly<Record<string, Readonly<Record<string, number>>>>

export function callsEveryNeighbour({ nodes, neighbours }: GossipSettings): Monitor<unknown> {
  const links = neighbourPairs(ids('n', nodes), neighbours)
  const neighboursOf = (node: string) => links.flatMap(([a, b]) => (a === node ? [b] : b === node ? [a] : []))
  const waitsAfterCall = (waits: Waits, from: string, to: string) =>
    Object.fromEntries(neighboursOf(from).map((other) => [other, other === to ? 0 : (waits[from]?.[other] ?? 0) + 1]))
  const waitsFold: TraceFold<Waits, GossipTrace> = {
    start: {},
    next: (waits, event) => {
      if (event.type === 'node.crashed') return withoutKey(waits, event.node)
      return isCall(event) ? withKey(waits, event.from, waitsAfterCall(waits, event.from, event.to)) : waits
    },
  }
  return ruleMonitor(waitsFold, isCall, ({ from, to }, waits) => {
    const counts = Object.entries(waits[from] ?? {})
    const limit = CALLS_PER_NEIGHBOUR * counts.length
    if (counts.some(([other, count]) => other !== to && count + 1 >= limit)) return false
    // Tested once a node has had to choose again, and has chosen another neighbour.
    return (waits[from]?.[to] ?? 0) > 0 ? true : null
  })
}

/** The number of unanswered exchanges, by receiver and sender. */
const unansweredFold: TraceFold<Readonly<Record<string, number>>, GossipTrace> = {
  start: {},
  next: (unanswered, event) => {
    const add = (pair: string, change: number) => withKey(unanswered, pair, (unanswered[pair] ?? 0) + change)
    if (event.type === 'message.delivered' && event.message.type === 'exchange')
      return add(`${event.to} ${event.from}`, 1)
    return isAnswer(event) ? add(`${event.from} ${event.to}`, -1) : unanswered
  },
}

export const answersOnlyCalls = ruleMonitor(
  unansweredFold,
  isAnswer,
  ({ from, to }, unanswered) => (unanswered[`${from} ${to}`] ?? 0) > 0,
)

/**
 * Leaves a claim untested until a timer has made some node call a neighbour. A program that floods the network has no
 * rounds, so it earns nothing for the rules that flooding has in common with gossip.
 */
export function onceRoundsBegin(monitor: Monitor<unknown>): Monitor<unknown> {
  const withLastTimer: Monitor<{ readonly state: unknown; readonly timer: number }, GossipTrace> = {
    start: { state: monitor.start, timer: -1 },
    next: (before, event, id) => {
      const state = monitor.next(before.state, event, id)
      const timer = event.type === 'timer.fired' ? id : before.timer
      return state === before.state && timer === before.timer ? before : { state, timer }
    },
    judge: ({ state }) => monitor.judge(state),
  }
  return exercisedBy((event, { timer }) => isCall(event) && event.cause === timer, withLastTimer)
}
