// What the picture says about the shop, and where it draws a request in the monolith.
import { expect, test } from 'vitest'
import { drawSample } from '../../../../tests/patterns/drawings.ts'
import { describePicture, finalSample } from '../../../../tests/patterns/pictures.ts'
import type { Picture } from '../../../drawing/picture.ts'
import { captionsOf, simulateSpec, situationSpec } from '../../../pattern-parts/testing/simulate.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import type { ShopSettings } from '../parameters.ts'
import pattern from '../pattern.ts'
import { activityFold } from './activity.ts'
import { picture } from './picture.tsx'

const shop = picture as Picture<unknown>
const sampleAt = (id: string, untilMs: number) => finalSample(pattern, { ...situationSpec(pattern, id), untilMs })

test('a request goes through the monolith’s modules in turn', () => {
  const trackAt = (ms: number) =>
    drawSample(shop, sampleAt('moving-over', ms))[0]?.shapes.find(({ key }) => key === 'call 1/token')?.track
  expect([trackAt(190), trackAt(250)]).toEqual(['shop users', 'shop products'])
})

test('when the monolith crashes, only the request of a user who has not moved is lost', () => {
  const opening = situationSpec(pattern, 'moving-over')
  const spec = { ...opening, interventions: [...(opening.interventions ?? []), 'crash shop at 1140ms'] }
  const { trace, settings } = simulateSpec(pattern, spec)
  const { results } = foldTrace(activityFold(settings as ShopSettings, 'migration'), trace)
  expect(results.map(({ side, outcome }) => `${side} ${outcome}`)).toEqual([
    'services ok',
    'services ok',
    'monolith lost',
  ])
  expect(captionsOf(pattern, spec).at(-1)).toMatch(/the request is lost/)
})

test('requests wait only at the bottleneck', () => {
  expect(describePicture(shop, sampleAt('split', 4000))).toMatch(
    /^25 pages.*User service, [01] .*Product service, \d\d /,
  )
})

test('a rollback shows stale pages, and shadow traffic twice as many emails as orders', () => {
  expect(describePicture(shop, sampleAt('rolled-back', 8000))).toMatch(/^0% of traffic moved, [1-9]\d* stale page/)
  const [orders, emails] = describePicture(shop, sampleAt('two-emails', 4000)).match(/\d+/g) ?? []
  expect(Number(emails) / Number(orders)).toBeCloseTo(2, 0)
})

test('half of a module’s blocks move out with half of the users', () => {
  const holdersAt = (ms: number) =>
    drawSample(shop, sampleAt('moving-over', ms))[0]
      ?.shapes.filter(({ key }) => /^block users \d\/token/.test(key))
      .map(({ parts }) => parts[0])
  expect(holdersAt(500)).toEqual(['shop', 'shop', 'shop', 'shop'])
  expect(holdersAt(540)).toEqual(['shop', 'shop', 'users', 'users'])
})
