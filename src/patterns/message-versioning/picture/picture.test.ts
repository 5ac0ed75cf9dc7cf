import { expect, test } from 'vitest'
import { drawSample } from '../../../../tests/patterns/drawings.ts'
import { finalSample } from '../../../../tests/patterns/pictures.ts'
import { situationSpec } from '../../../pattern-parts/testing/simulate.ts'
import pattern from '../pattern.ts'
import { picture } from './picture.tsx'

test('the end of the opening still shows how many messages were rejected', () => {
  const [drawing] = drawSample(
    picture,
    finalSample(pattern, { ...situationSpec(pattern, 'missing-field'), untilMs: 5700 }),
  )
  expect(drawing?.shapes.map(({ text }) => text?.content)).toEqual(expect.arrayContaining(['schema v2 · 2 rejected']))
})

test.each([[[]], [['crash topic at 8.9s']]])(
  'the topic shows the order of a paused consumer, a gap and its latest order, after %j',
  (faults) => {
    const spec = { ...situationSpec(pattern, 'your-turn'), interventions: ['pause c1 from 2s', ...faults] }
    for (const { shapes } of drawSample(picture, finalSample(pattern, { ...spec, untilMs: 8950 }))) {
      const orders = shapes.flatMap(({ parts, text }) => (parts.includes('stored-order') && text?.content) || [])
      expect(orders).toEqual(expect.arrayContaining(['1', '…', '8']))
    }
  },
)
