// Naive checks of the claims about leader election.

import type { Settings } from '../../../src/sim/run.ts'
import { US_PER_MS } from '../../../src/sim/time.ts'
import type { TraceEvent, Untyped } from '../../../src/sim/trace.ts'
import type { Violation } from '../../../src/sim/violation.ts'
import { groupsOf } from '../groupsOf.ts'
import { type CrossCheck, eventsOf, faultPeriods, type NaiveCheck, verdictOver } from '../naiveCheck.ts'

const sent = (trace: readonly TraceEvent[], type: string) =>
  eventsOf(trace, 'message.sent').filter(({ message }) => message.type === type)

const oneLeaderPerTerm: NaiveCheck = ({ trace }) => {
  const terms = groupsOf(sent(trace, 'AppendEntries'), ({ message }) => message.term)
  return verdictOver(terms, (heartbeats) => new Set(heartbeats.map(({ from }) => from)).size > 1)
}

const votesSurviveRestart: NaiveCheck = ({ trace }) => {
  const granted = sent(trace, 'RequestVoteResponse').filter(({ message }) => message.voteGranted)
  const votes = [...granted, ...sent(trace, 'RequestVote').map((request) => ({ ...request, to: request.from }))]
  const ballots = groupsOf(votes, ({ from, message }) => `${from} ${message.term}`)
  if (ballots.some((same) => new Set(same.map(({ to }) => to)).size > 1)) return 'violated'
  const restarts = eventsOf(trace, 'node.restarted')
  return restarts.some(({ node, t }) => votes.some((vote) => vote.from === node && vote.t <= t)) ? 'held' : 'untested'
}

/** Each election, with the term and the end of the log that the winner campaigned with. */
function electionsIn(trace: readonly TraceEvent[]) {
  const requests = sent(trace, 'RequestVote')
  return eventsOf(trace, 'node.state')
    .filter(({ state }) => state === 'leader')
    .map(({ node, t }) => {
      const campaign = requests.findLast((request) => request.from === node && request.t <= t)?.message
      const term = Number(campaign?.term)
      const length = Number(campaign?.lastLogIndex)
      const lastTerm = Number(campaign?.lastLogTerm)
      return { node, t, term, length, lastTerm }
    })
}

type Election = ReturnType<typeof electionsIn>[number]

const leaderCompleteness: NaiveCheck = ({ trace }) => {
  const elections = electionsIn(trace)
  // A log is a prefix of the log of the leader that wrote its last entry.
  const termAt = ({ length, lastTerm, t }: Election, index: number): number | null => {
    const writer = elections.findLast((one) => one.term === lastTerm && one.t < t)
    if (index > length || !writer) return null
    return index > writer.length ? lastTerm : termAt(writer, index)
  }
  const pairs = sent(trace, 'response').flatMap(({ from, t, message }) => {
    const { term } = elections.findLast((one) => one.node === from && one.t <= t) as Election
    const later = elections.filter((one) => one.term > term || one.t > t)
    return later.map((one) => ({
      isMissing: termAt(one, Number(message.index)) !== term,
      hasLaterTerm: one.term > term,
    }))
  })
  if (pairs.some(({ isMissing, hasLaterTerm }) => isMissing && hasLaterTerm)) return 'violated'
  // Where terms were forgotten and used again, they identify neither entries nor the order of leaders.
  const hasReusedTerm = new Set(elections.map(({ term }) => term)).size < elections.length
  if (pairs.length === 0) return 'untested'
  return hasReusedTerm || pairs.some(({ isMissing }) => isMissing) ? 'borderline' : 'held'
}

interface Period {
  readonly from: number
  readonly to: number
  /** The nodes that are neither crashed nor paused. */
  readonly running: readonly { readonly id: string; readonly leads: boolean; readonly follows: unknown }[]
}

/** The run, cut wherever a node changes. */
function periodsOf(trace: readonly TraceEvent[], until: number): Period[] {
  const nodes: Record<string, { id: string; leads: boolean; follows: unknown; runs: boolean }> = {}
  const starts = trace.flatMap((event) => {
    if (!event.type.startsWith('node.') || !('node' in event) || !event.node?.startsWith('n')) return []
    const node = { id: event.node, leads: false, follows: null as unknown, runs: true, ...nodes[event.node] }
    if (event.type === 'node.state') node.leads = event.state === 'leader'
    if (event.type === 'node.context' && 'leader' in event.changes) node.follows = event.changes.leader
    if (event.type === 'node.crashed') Object.assign(node, { leads: false, follows: null, runs: false })
    if (event.type === 'node.paused') node.runs = false
    if (event.type === 'node.resumed' || event.type === 'node.restarted') node.runs = true
    nodes[event.node] = node
    return [{ from: event.t, running: Object.values(nodes).filter(({ runs }) => runs) }]
  })
  return starts.map((start, at) => ({ ...start, to: starts[at + 1]?.from ?? until }))
}

/** The uninterrupted stretches of time during which `holds` is true. */
function stretches(periods: readonly Period[], holds: (period: Period) => boolean) {
  const found: { from: number; to: number }[] = []
  periods.forEach((period, at) => {
    if (!holds(period)) return
    const before = periods[at - 1]
    found.push({ from: before && holds(before) ? (found.pop()?.from as number) : period.from, to: period.to })
  })
  return found
}

const oneLeader: NaiveCheck = ({ trace, settings, run }) => {
  const periods = periodsOf(trace, run.until)
  const leaders = ({ running }: Period) => running.filter(({ leads }) => leads).length
  if (!periods.some(leaders)) return 'untested'
  const longestMs = Math.max(
    0,
    ...stretches(periods, (one) => leaders(one) > 1).map(({ from, to }) => (to - from) / US_PER_MS),
  )
  const allowedMs = Number(settings.heartbeatInterval) + 2 * (Number(settings.latency) + 4 * Number(settings.jitter))
  return longestMs > allowedMs + 2 ? 'violated' : longestMs > allowedMs ? 'borderline' : 'held'
}

const aLeaderEmerges: NaiveCheck = (finished) => {
  const { trace, settings, run } = finished
  const number = (id: string) => Number(settings[id])
  const periods = periodsOf(trace, run.until)
  const needed = ({ running }: Period) =>
    run.variant === 'raft' ? Math.floor(number('nodes') / 2) + 1 : running.length
  const isLed = (period: Period) =>
    period.running.some(
      ({ id, leads }) => leads && period.running.filter(({ follows }) => follows === id).length >= needed(period),
    )
  const electionMs = Math.max(number('electionTimeoutMin'), number('electionTimeoutMax'))
  const ownMs = { raft: 0, bully: 6 * number('answerTimeout'), ring: 8 * number('nodes') * number('ackTimeout') }[
    run.variant
  ]
  const tripsMs = number('heartbeatInterval') + 2 * number('latency') + 8 * number('jitter')
  const generousUs = (14 * electionMs + (ownMs ?? 0) + tripsMs) * US_PER_MS
  const faults = faultPeriods(finished).filter(
    ({ fault }) => !['skew', 'traffic', 'fail', 'duplicate'].includes(fault.kind),
  )
  // Messages that a fault delayed or reordered may arrive long after it has ended.
  const lingeringUs = (2000 + 5 * number('latency')) * US_PER_MS
  // A crash matters only when it starts and ends, as long as enough nodes still run.
  const edges = faults.flatMap(({ fault, from, to }) => (fault.kind === 'crash' ? [from, to] : []))
  const excuses = [...edges.map((t) => ({ from: t, to: t })), ...faults.filter(({ fault }) => fault.kind !== 'crash')]
  const waits = stretches(periods, (one) => !isLed(one) && one.running.length >= Math.max(1, needed(one)))
  const isOverdue = ({ from, to }: { from: number; to: number }) =>
    Math.max(from, ...excuses.filter((one) => one.from <= to).map((one) => one.to + lingeringUs)) + generousUs < to
  if (waits.some(isOverdue)) return 'violated'
  const hasPartition = faults.some(({ fault }) => fault.kind === 'partition')
  if (!periods.some(({ running }) => running.some(({ leads }) => leads)) && run.until < electionMs * US_PER_MS)
    return 'untested'
  // A wait that ends soon after a fault is in time for certain. `isLed` does not look at each side of a partition.
  const minimumUs = (run.variant === 'raft' ? 12 * electionMs : electionMs + (ownMs ?? 0) / 2) * US_PER_MS
  const mayHaveLeaderlessSide = hasPartition && number('heartbeatInterval') === 0
  const calm = [0, ...faults.flatMap(({ from, to }) => [from, to])]
  const isLate = ({ to }: { to: number }) => to - Math.max(...calm.filter((t) => t < to || t === 0)) > minimumUs
  return mayHaveLeaderlessSide || waits.some(isLate) ? 'borderline' : 'held'
}

/** The terms that the cited nodes were in. */
const citedTerms = ({ evidence, nodes }: Violation<Settings, Untyped>) =>
  evidence.flatMap((event) =>
    event.type === 'node.state' || event.type === 'node.context' ? Number(nodes(event)[event.node]?.context.term) : [],
  )

export const crossCheck: CrossCheck = {
  claims: {
    'one-leader-per-term': oneLeaderPerTerm,
    'votes-survive-restart': votesSurviveRestart,
    'leader-completeness': leaderCompleteness,
    'one-leader': oneLeader,
    'a-leader-emerges': aLeaderEmerges,
  },
  derived: {
    'one-leader-per-term': citedTerms,
    'leader-completeness': citedTerms,
    'one-leader': ({ nodes }) =>
      Object.values(nodes())
        .filter(({ state }) => state === 'leader')
        .map(({ id }) => id),
  },
  typedRequest: () => 'ask client work',
}
