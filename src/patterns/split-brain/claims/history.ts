// A fold that tracks the leaders' terms and the outcome of each write to the storage. The claims, captions, metrics
// and picture all derive from it.

import { merge } from '../../../sim/merge.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { MessageSent, TraceEvent } from '../../../sim/trace.ts'
import { type Ledger, ledgerRecords, storageFields, sumOf } from '../protocol/storage.ts'
import type { SplitBrainTrace, StorageReply } from '../protocol/trace.ts'

/** A leader's term: its server, its token and the trace event that revealed it. */
interface Term {
  readonly node: string
  readonly token: number
  readonly id: number
}

export interface Write extends Omit<Term, 'id'> {
  readonly call: number
  readonly sold: number
  readonly outcome: 'taken' | 'stale' | 'refused'
}

export interface WriteHistory {
  /** The highest token in any response from the storage. */
  readonly highest: Term
  /** The newest leader that the storage has accepted. A write from any other one is stale. */
  readonly current: Term
  /** Every term so far, in order. */
  readonly leaders: readonly Term[]
  readonly counts: Readonly<Record<Write['outcome'], number>>
  /** By term, the sales that the storage has ever recorded, even if its disk was lost since. */
  readonly recorded: Ledger['by']
  /** The same for the storage's latest write, which may not be durable yet. */
  readonly written: Ledger['by']
  readonly sold: number
  /** How many recorded sales are missing from the storage's count. */
  readonly forgotten: number
}

const NO_TERM: Term = { node: '', token: 0, id: 0 }

export const historyFold: TraceFold<WriteHistory, SplitBrainTrace> = {
  start: {
    leaders: [],
    recorded: {},
    written: {},
    sold: 0,
    forgotten: 0,
    highest: NO_TERM,
    current: NO_TERM,
    counts: { taken: 0, stale: 0, refused: 0 },
  },
  next: (before, event, id) => {
    const ledger = ledgerRecords.writtenBy(event)
    if (ledger) return { ...before, written: ledger.by }
    if (event.type === 'node.crashed' && event.node === 'storage') return { ...before, written: {} }
    if (event.type === 'node.context' && event.node === 'storage')
      return afterCount(before, storageFields.changedBy(event).sold)
    const leader = termStartedBy(event, id)
    if (leader) {
      const isKnown = before.leaders.some(({ node, token }) => node === leader.node && token === leader.token)
      return isKnown ? before : { ...before, leaders: [...before.leaders, leader] }
    }
    if (!isStorageReply(event)) return before
    const write = writeSettledBy(event, before)
    const { token } = event.message
    return {
      ...afterCount(before),
      current: event.message.type === 'told' ? newerOf(before, { node: event.to, token, id }) : before.current,
      highest: token > before.highest.token ? { node: event.to, token, id } : before.highest,
      counts: write ? { ...before.counts, [write.outcome]: before.counts[write.outcome] + 1 } : before.counts,
    }
  },
}

/** The storage shows its count, and replies, only once its latest write is durable. */
function afterCount(before: WriteHistory, sold = before.sold): WriteHistory {
  const grown = Object.entries(before.written).filter(([term, own]) => own > (before.recorded[term] ?? 0))
  const recorded = merge(before.recorded, Object.fromEntries(grown))
  return { ...before, recorded, sold, forgotten: Math.max(0, sumOf({ by: recorded }) - sold) }
}

/**
 * The current leader after the storage has answered a read. The reader takes over if its token is higher or it became leader
 * later: tokens alone do not order the leaders if one was issued twice.
 */
function newerOf({ leaders, current }: WriteHistory, reader: Term): Term {
  const rankOf = (one: Term) => leaders.findIndex(({ node, token }) => node === one.node && token === one.token)
  return reader.token > current.token || rankOf(reader) > rankOf(current) ? reader : current
}

/** A term starts with the leader's first read of the storage. */
export function termStartedBy(event: TraceEvent<SplitBrainTrace>, id: number): Term | null {
  if (event.type !== 'message.sent' || event.message.type !== 'read') return null
  return { node: event.from, token: event.message.token, id }
}

/** The write that this event answers, with its outcome; null for any other event. */
export function writeSettledBy(event: TraceEvent<SplitBrainTrace>, { current }: WriteHistory): Write | null {
  if (!isStorageReply(event) || event.message.type === 'told') return null
  const { to: node, message } = event
  const { call, token, sold } = message
  // The refusal of a read has no call.
  if (typeof call !== 'number') return null
  if (message.type === 'refused')
    return { token: message.was ?? token, outcome: 'refused', node, call, sold: sold ?? 0 }
  const isCurrent = node === current.node && token === current.token
  return { token, outcome: isCurrent ? 'taken' : 'stale', node, call, sold: message.sold }
}

function isStorageReply(
  event: TraceEvent<SplitBrainTrace>,
): event is MessageSent<SplitBrainTrace> & { readonly message: StorageReply } {
  return event.type === 'message.sent' && event.from === 'storage'
}
