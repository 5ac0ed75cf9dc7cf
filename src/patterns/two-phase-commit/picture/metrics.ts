// The metrics of a run: the outcomes of the transfers, the cost of a transaction, and the time spent in doubt.

import type { Metrics } from '../../../pattern-api/metrics.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { disksFold } from '../claims/disks.ts'
import type { Response } from '../protocol/messages.ts'
import type { TwoPhaseTrace } from '../protocol/trace.ts'
import { costsFold, NO_COST } from './costs.ts'

const mean = (values: readonly number[]) =>
  values.length === 0 ? null : values.reduce((sum, value) => sum + value, 0) / values.length

/** `blockedMs` is the time during which at least one participant was in doubt. `doubtMs` is the mean length of a doubt. */
export function metrics(trace: Iterable<TraceEvent<TwoPhaseTrace>>, untilUs: number): Metrics {
  const transfers = { ok: 0, fail: 0, unknown: 0 }
  const outcomeOf = new Map<number, Response['outcome']>()
  const doubtsUs: number[] = []
  let costs = costsFold.start
  let disks = disksFold.start
  let id = 0
  let blockedUs = 0
  let previousT = 0
  for (const event of trace) {
    // The client rejects an invalid transfer, so it never becomes a transaction.
    if (event.type === 'operation.completed' && event.value !== 'nonsense') transfers[event.outcome] += 1
    if (event.type === 'message.sent' && event.message.type === 'response' && event.message.tx !== null)
      outcomeOf.set(event.message.tx, event.message.outcome)
    const { doubts } = disks
    if (doubts.length > 0) blockedUs += event.t - previousT
    previousT = event.t
    costs = costsFold.next(costs, event, id)
    disks = disksFold.next(disks, event, id++)
    if (disks.doubts !== doubts)
      for (const doubt of doubts) if (!disks.doubts.includes(doubt)) doubtsUs.push(event.t - doubt.t)
  }
  if (disks.doubts.length > 0) blockedUs += untilUs - previousT
  doubtsUs.push(...disks.doubts.map(({ t }) => untilUs - t))
  const meanCost = (outcome: Response['outcome'], kind: keyof typeof NO_COST) =>
    mean([...outcomeOf].flatMap(([tx, actual]) => (actual === outcome ? (costs.byTx.get(tx) ?? NO_COST)[kind] : [])))
  const meanDoubtUs = mean(doubtsUs)
  return {
    committed: transfers.ok,
    aborted: transfers.fail,
    unknown: transfers.unknown,
    messagesPerCommit: meanCost('committed', 'message'),
    forcedWritesPerCommit: meanCost('committed', 'forced'),
    messagesPerAbort: meanCost('aborted', 'message'),
    forcedWritesPerAbort: meanCost('aborted', 'forced'),
    blockedMs: blockedUs / US_PER_MS,
    doubtMs: meanDoubtUs === null ? null : meanDoubtUs / US_PER_MS,
    longestDoubtMs: meanDoubtUs === null ? null : doubtsUs.reduce((a, b) => Math.max(a, b)) / US_PER_MS,
  }
}
