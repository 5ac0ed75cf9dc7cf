import { expect, test } from 'vitest'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import { SCRIPTED } from '../parameters.ts'
import { replay } from '../testing.ts'
import { activityFold } from './activity.ts'
import { featuredSaga, lastRetryOf } from './featuredSaga.ts'

function featuredAt(untilMs: number, ...interventions: readonly string[]) {
  const { last, settings, variant, trace } = replay({
    variant: 'orchestration',
    parameters: SCRIPTED,
    interventions,
    untilMs,
  })
  const activity = foldTrace(activityFold, trace)
  return { saga: featuredSaga(last, settings, variant, activity), retry: lastRetryOf(activity.retries, 1) }
}

const REJECTED = ['do payment refuseNext at 10ms', 'ask client order at 20ms']

test('keeps the dirty read of a compensated saga, even after a later read', () => {
  const { saga } = featuredAt(1500, ...REJECTED, 'ask reader read at 250ms', 'ask reader read at 1s')
  expect(saga?.cells.map(({ state }) => state)).toEqual(['undone', 'undone', 'refused', 'none'])
  expect(saga?.read?.steps).toMatchObject({ order: 'done', payment: 'none' })
})

test('stays on a saga that has just ended, although a newer one ended before it', () => {
  const faults = [...REJECTED, 'crash stock at 340ms', 'do order refuseNext at 400ms', 'ask client order at 500ms']
  expect(featuredAt(4000, ...faults, 'restart stock at 900ms').saga).toMatchObject({ saga: 1, state: 'compensated' })
})

test('prefers a saga that is compensating to a newer one, and counts its attempts', () => {
  const { saga, retry } = featuredAt(1000, ...REJECTED, 'crash stock at 340ms', 'ask client order at 900ms')
  expect(saga).toMatchObject({ saga: 1, state: 'compensating' })
  expect(retry).toEqual({ to: 'stock', type: 'compensate', count: 3 })
})

test('has no retry for a successful saga, and no saga before the first request', () => {
  expect(featuredAt(1500, 'ask client order at 20ms')).toMatchObject({ saga: { state: 'completed' }, retry: undefined })
  expect(featuredAt(10).saga).toBeNull()
})
