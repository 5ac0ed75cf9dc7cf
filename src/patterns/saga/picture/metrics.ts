// The metrics of a run. Times are in ms, and null means that there was nothing to measure.

import { type Metrics, percentile } from '../../../pattern-api/metrics.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { historyFold, newlyEnded, newlyStuck, sagaIn, totalEffects } from '../claims/history.ts'
import { isAboutSaga } from '../protocol/messages.ts'
import { asReadResult, type SagaTrace } from '../protocol/trace.ts'

export function metrics(trace: Iterable<TraceEvent<SagaTrace>>): Metrics {
  const outcomes = { completed: 0, compensated: 0 }
  const counts = { humanCalls: 0, stepsDone: 0, stepsRefused: 0, stepsUndone: 0, doubleEffects: 0, technicalErrors: 0 }
  const durationsMs: number[] = []
  let history = historyFold.start
  let id = 0
  let reads = 0
  let dirtyReads = 0
  let messages = 0
  for (const event of trace) {
    if (event.type === 'message.sent') {
      const { type } = event.message
      if (isAboutSaga(event.message)) messages += 1
      if (type === 'error' || type === 'nack') counts.technicalErrors += 1
    }
    const read = event.type === 'operation.completed' ? asReadResult(event.value) : null
    if (read) reads += 1
    if (read?.halfDone) dirtyReads += 1
    const previous = history
    history = historyFold.next(previous, event, id++)
    if (history === previous) continue
    counts.humanCalls += newlyStuck(previous.stuck, history.stuck).length
    for (const { outcome, durationMs } of newlyEnded(previous, history)) {
      outcomes[outcome] += 1
      durationsMs.push(durationMs)
    }
    for (const { saga, node, before, after } of history.commits) {
      const applied = after.entry.applied - (before?.entry.applied ?? 0)
      const undone = after.entry.undone - (before?.entry.undone ?? 0)
      const total = totalEffects(sagaIn(history, saga), node)
      counts.stepsDone += applied
      counts.stepsUndone += undone
      if (after.entry.state === 'refused' && before?.entry.state !== 'refused') counts.stepsRefused += 1
      if (applied > 0 && total.applied > 1) counts.doubleEffects += 1
      if (undone > 0 && total.undone > 1) counts.doubleEffects += 1
    }
  }
  durationsMs.sort((a, b) => a - b)
  const sagas = outcomes.completed + outcomes.compensated + history.open.sagas
  return {
    sagas,
    ...outcomes,
    unfinished: history.open.sagas,
    ...counts,
    reads,
    dirtyReads,
    dirtyReadsPercent: reads === 0 ? null : (100 * dirtyReads) / reads,
    timeToEndP50Ms: percentile(durationsMs, 50),
    timeToEndP95Ms: percentile(durationsMs, 95),
    messages,
    messagesPerSaga: sagas === 0 ? null : messages / sagas,
  }
}
