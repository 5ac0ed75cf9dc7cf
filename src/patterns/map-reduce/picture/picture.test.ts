// What the picture says about the attempts of a worker, and whether the shuffle can be read.
import { range } from 'd3-array'
import { expect, test } from 'vitest'
import { drawSample } from '../../../../tests/patterns/drawings.ts'
import { describePicture, finalSample } from '../../../../tests/patterns/pictures.ts'
import type { Picture } from '../../../drawing/kit.ts'
import { situationSpec } from '../../../pattern-parts/testing/simulate.ts'
import pattern from '../pattern.ts'
import { picture } from './picture.tsx'

test.each([500, 1800])('a crash at %i ms loses the worker’s map task before the coordinator notices', (ms) => {
  const sample = finalSample(pattern, { untilMs: ms + 100, interventions: [`crash w3 at ${ms}ms`] })
  expect(describePicture(picture as Picture<unknown>, sample)).toContain('Worker 3 (crashed, M3 lost)')
})

test('the words of the shuffle cover each other only in passing', { tags: 'long' }, () => {
  const sample = finalSample(pattern, { ...situationSpec(pattern, 'word-count'), untilMs: 4100 })
  const travelling = range(3_810_000, 4_100_000, 20_000)
    .flatMap((t) => drawSample(picture as Picture<unknown>, { ...sample, t }))
    .flatMap(({ shapes }) => shapes.filter(({ key, track }) => track !== undefined && /^word .* tray /.test(key)))
  const tiles = travelling.filter(({ text }) => !text).length
  expect(tiles).toBeGreaterThan(200)
  expect((travelling.length - tiles) / tiles).toBeGreaterThan(0.98)
})
