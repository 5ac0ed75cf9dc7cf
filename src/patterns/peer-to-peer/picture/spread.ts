// A fold that follows the latest update round by round. The picture, captions, chart and metrics derive from it.
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { MessageSent } from '../../../sim/trace.ts'
import { isInformed, type Knowledge, NO_KNOWLEDGE, nextKnowledge } from '../claims/knowledge.ts'
import type { GossipSettings } from '../parameters.ts'
import type { GossipTrace, Message } from '../protocol/trace.ts'
import { uninformedAfterRound } from './theory.ts'

/** Totals since the latest update was published. */
export interface Cost {
  /** The number of rounds in which a node made a call. */
  readonly round: number
  readonly calls: number
  /** Calls and their replies. */
  readonly messages: number
  readonly lost: number
}

export interface Spread extends Cost {
  readonly knowledge: Knowledge
  /** The latest node to restart. It is worth watching, since it may have missed the update. */
  readonly restarted: string | null
  /** The number of gossip intervals between the start of the run and this round. */
  readonly interval: number
  /** The calls in this round. Flooding counts as a single round. */
  readonly roundCalls: number
  /** The deliveries in this round that informed a node. */
  readonly deliveries: readonly (readonly [from: string, to: string])[]
  /** The number of informed nodes before each round, until all are informed. */
  readonly history: readonly number[]
  /** The fraction of nodes that theory expects to be uninformed after this round. */
  readonly expectedUninformed: number
  /** The cost when the last node was informed, or null until then. */
  readonly completion: Cost | null
}

const REPLIES: readonly Message['type'][] = ['answer', 'known']

function startRound(before: Spread, interval: number, variant: string): Spread {
  const expectedUninformed = uninformedAfterRound(variant, before.expectedUninformed)
  const history = before.completion ? before.history : [...before.history, before.knowledge.informed]
  return { ...before, interval, round: before.round + 1, expectedUninformed, history, roundCalls: 0, deliveries: [] }
}

export function spreadFold(settings: GossipSettings, variant: string): TraceFold<Spread, GossipTrace> {
  const start: Spread = {
    round: 0,
    calls: 0,
    messages: 0,
    lost: 0,
    interval: -1,
    roundCalls: 0,
    deliveries: [],
    history: [],
    knowledge: NO_KNOWLEDGE,
    restarted: null,
    expectedUninformed: 1 - 1 / settings.nodes,
    completion: null,
  }

  function countMessage(before: Spread, { message, t }: MessageSent<GossipTrace>): Spread {
    if (before.knowledge.latest.news === 0) return before
    const messages = before.messages + 1
    if (REPLIES.includes(message.type)) return { ...before, messages }
    const interval = variant === 'flooding' ? 0 : Math.floor(t / (settings.interval * US_PER_MS))
    const now = interval === before.interval ? before : startRound(before, interval, variant)
    return { ...now, messages, calls: now.calls + 1, roundCalls: now.roundCalls + 1 }
  }

  return {
    start,
    next: (before, event, id) => {
      if (event.type === 'message.sent') return countMessage(before, event)
      if (event.type === 'message.dropped' && before.messages > 0) return { ...before, lost: before.lost + 1 }
      const knowledge = nextKnowledge(before.knowledge, event, id)
      if (event.type === 'node.restarted') return { ...before, knowledge, restarted: event.node }
      if (knowledge === before.knowledge) return before
      const { latest, known, informed } = knowledge
      if (latest !== before.knowledge.latest) return { ...start, knowledge }
      const node = event.type === 'node.context' ? event.node : ''
      const stored = known[node]
      const isDelivery = stored?.from && isInformed(latest, stored)
      const deliveries: Spread['deliveries'] = isDelivery
        ? [...before.deliveries, [stored.from, node]]
        : before.deliveries
      const { round, calls, messages, lost } = before
      const completion = before.completion ?? (informed === settings.nodes ? { round, calls, messages, lost } : null)
      return { ...before, knowledge, deliveries, completion }
    },
  }
}

/** The cost of spreading the update. When flooding, it includes the copies that the last nodes still forward. */
export const costOf = (spread: Spread, variant: string): Cost =>
  variant === 'flooding' ? spread : (spread.completion ?? spread)
