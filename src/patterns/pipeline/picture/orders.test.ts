import { expect, test } from 'vitest'
import { toRecordedRun } from '../../../../tests/patterns/pictures.ts'
import { simulateSituation, simulateSpec } from '../../../pattern-parts/testing/simulate.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import type { RunSnapshot } from '../../../sim/replay/runSnapshot.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import { finishedOrder } from '../claims/flow.ts'
import pattern from '../pattern.ts'
import { STAGES, workersOf } from '../protocol/stages.ts'
import type { PipelineTrace } from '../protocol/trace.ts'
import { orderAt, ordersFold, ordersQueuedAt, SHOWN_COMPLETED } from './orders.ts'

const snapshotAt = (recording: ReturnType<typeof toRecordedRun>['recording'], ms: number) =>
  recording.snapshotAt(ms * US_PER_MS) as RunSnapshot<PipelineTrace>

test('an order is in exactly one place until it is completed', () => {
  const parameters = { requestRate: 0, latency: 50, jitter: 0 }
  const result = simulateSpec(pattern, { parameters, untilMs: 2000, interventions: ['ask client request at 100ms'] })
  const { recording } = toRecordedRun(pattern, result)
  // Six flights of 50 ms, and 390 ms of work.
  for (let ms = 105; ms < 790; ms += 10) {
    const snapshot = snapshotAt(recording, ms)
    const places = [
      ...[...snapshot.flights.values()].filter(({ message }) => ['put', 'order'].includes(message.type)),
      ...STAGES.flatMap((stage) => ordersQueuedAt(snapshot, stage)),
      ...STAGES.flatMap(workersOf).flatMap((id) => orderAt(snapshot, id) ?? []),
    ]
    expect(places, `at ${ms} ms`).toHaveLength(1)
  }
  expect(foldTrace(ordersFold, result.trace).completed).toEqual([1])
})

test('a completed order takes the place of the oldest, and the others do not move', () => {
  const { trace } = simulateSpec<PipelineTrace>(pattern, {
    parameters: { requestRate: 4 },
    untilMs: 6000,
    interventions: [],
  })
  const finishes = trace.flatMap((event, index) => (finishedOrder(event) === null ? [] : [index]))
  const completedAfter = (count: number) =>
    foldTrace(ordersFold, trace.slice(0, Number(finishes[count - 1]) + 1)).completed
  const [oldest, ...others] = completedAfter(SHOWN_COMPLETED)
  const [newest, ...kept] = completedAfter(SHOWN_COMPLETED + 1)
  expect(newest).toBeGreaterThan(Number(oldest))
  expect(kept).toEqual(others)
})

test('the order of a crashed worker is shown in its queue again', () => {
  const { recording } = toRecordedRun(pattern, simulateSituation(pattern, 'crash-with-an-order'))
  const call = orderAt(snapshotAt(recording, 3099), 'price2')
  expect(ordersQueuedAt(snapshotAt(recording, 3101), 'price')).toContain(call)
})

test('the store keeps the lock of a crashed worker', () => {
  const { flow, locked } = foldTrace(ordersFold, simulateSituation(pattern, 'state-that-never-comes').trace)
  expect(locked).toContain(flow.interrupted[0]?.call)
  expect(locked.length).toBeLessThanOrEqual(2)
})
