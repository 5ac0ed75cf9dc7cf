// The numbers of acknowledged, lost and unsynced writes, and of fsync calls.

import type { Metrics } from '../../../pattern-api/metrics.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { historyFold } from '../claims/history.ts'
import type { WalTrace } from '../protocol/trace.ts'

export const isFsync = (event: TraceEvent<WalTrace>) => event.type === 'disk.synced' && event.node === 'store'

export const isAcknowledgement = (event: TraceEvent<WalTrace>) =>
  event.type === 'message.sent' && event.message.type === 'saved'

/** `saved` counts the acknowledged writes, and `lost` those of them that recovery did not find. */
export function metrics(trace: Iterable<TraceEvent<WalTrace>>): Metrics {
  let history = historyFold.start
  // A set, because a database that refuses to open misses the same writes at every restart.
  const lost = new Set<number>()
  let saved = 0
  let forcedWrites = 0
  let id = 0
  for (const event of trace) {
    const { restart } = history
    history = historyFold.next(history, event, id++)
    if (history.restart !== restart) for (const ackId of history.restart?.lost ?? []) lost.add(ackId)
    if (isFsync(event)) forcedWrites += 1
    if (isAcknowledgement(event)) saved += 1
  }
  return { saved, forcedWrites, lost: lost.size, atRisk: history.atRisk.size }
}
