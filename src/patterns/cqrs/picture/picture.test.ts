// The picture must show where a read model differs from the store, and why an order was accepted or rejected.
import { expect, test } from 'vitest'
import { createMomentFactory, drawSample } from '../../../../tests/patterns/drawings.ts'
import { finalSample } from '../../../../tests/patterns/pictures.ts'
import { createComposer } from '../../../drawing/compose.ts'
import { situationSpec } from '../../../pattern-parts/testing/simulate.ts'
import pattern from '../pattern.ts'
import { picture } from './picture.tsx'

/** The texts that belong to a node, or to its links, in each stage size. */
function textsAt(id: string, untilMs: number, node: string): string[][] {
  return drawSample(picture, finalSample(pattern, { ...situationSpec(pattern, id), untilMs })).map(({ shapes }) =>
    shapes.flatMap(({ text, parts }) => (text && parts.includes(node) ? text.content : [])),
  )
}

test.each([
  ['stale-read', 6900, 'client', ['3', 'stale', '4']],
  ['stale-read', 6200, 'queries', ['3', 'sold', '1 behind']],
  ['where-is-my-order', 450, 'queries', ['0', 'sold', '1']],
  ['counted-twice', 3000, 'queries', ['11', '5–6 counted twice']],
  ['counted-twice', 3000, 'store', ['9', 'checkpoint']],
  ['missed-for-good', 5000, 'customer', ['6', '4–5 skipped']],
  ['two-at-once', 1000, 'store', ['+60', '+50', '110', expect.stringMatching(/^−10 (in stock|left)$/)]],
  ['second-decides-anew', 1000, 'store', ['#1', '60', expect.stringMatching(/^40 (in stock|left)$/)]],
  ['second-decides-anew', 1000, 'client', ['rejected']],
])('%s at %i ms: the %s shows %j, on every stage', { tags: 'long' }, (id, untilMs, node, expected) => {
  for (const texts of textsAt(id, untilMs, node)) expect(texts).toEqual(expect.arrayContaining(expected))
})

test('the reply to a stock check says what stock it saw', () => {
  expect(textsAt('two-at-once', 331, 'store')[0]).toContain('100 in stock')
})

test('the store’s total agrees with its French label', () => {
  const sample = finalSample(pattern, { ...situationSpec(pattern, 'stale-read'), untilMs: 1700 })
  const { shapes } = createComposer<unknown>(picture)(createMomentFactory(picture)(sample, 'fr'), {
    width: 1144,
    height: 603,
    maxScale: 1,
  })
  expect(shapes.flatMap(({ text, parts }) => (text && parts.includes('sold') ? text.content : []))).toEqual([
    '1',
    'vendu',
  ])
})
