// The picture must show lag as a shorter row, a stale read as an old colour, and lost writes as holes in the logs.
import { expect, test } from 'vitest'
import { drawSample } from '../../../../tests/patterns/drawings.ts'
import { finalSample } from '../../../../tests/patterns/pictures.ts'
import type { Shape } from '../../../drawing/canvas/canvas.ts'
import type { Drawing } from '../../../drawing/compose.ts'
import { situationSpec } from '../../../pattern-parts/testing/simulate.ts'
import pattern from '../pattern.ts'
import { picture } from './picture.tsx'

const drawAt = (situation: string, untilMs: number) =>
  drawSample(picture, finalSample(pattern, { ...situationSpec(pattern, situation), untilMs }))

const cellsOf = ({ shapes }: Drawing, row: string) =>
  shapes.filter(({ key, parts, track }) => key.endsWith('/token') && parts.includes(row) && track === undefined)

/** Writes a row's values, with brackets around a hollow cell and `_` for a hole. */
function rowOf(drawing: Drawing, row: string): string {
  const format = ({ key, dashes, stroke }: Shape) => {
    const text = drawing.shapes.find((shape) => shape.key === key.replace(/token$/, 'line 0'))?.text?.content
    return dashes ? `_${text ?? ''}` : stroke ? `(${text})` : text
  }
  return cellsOf(drawing, row).map(format).join(' ')
}

const LOST = '5 6 _ _ _'

test.each([
  ['followers that lag have shorter rows', 'saved-and-gone', 1185, ['5 6 7 8 9', '5 6', '5 6']],
  ['the new leader lacks the last writes', 'saved-and-gone', 4300, ['5 6 7 8 9', LOST, LOST]],
  ['the old leader deletes the lost writes', 'saved-and-gone', 6000, [LOST, LOST, LOST]],
  ['an old leader that is not truncated keeps them', 'never-rewound', 7000, ['5 6 7 8 9', LOST, LOST]],
  ['a restart leaves applied writes solid', 'saved-and-gone', 5001, ['5 6 7 8 9', LOST, LOST]],
  ['a new write follows the holes', 'left-behind', 3100, ['1 2 3 4', '1 2 _ _ 5', '1 2 _ _ 5']],
  ['a write that waits for a follower is hollow', 'waited-long-enough', 3000, ['6 (7)', '6', '6']],
])('%s', { tags: 'long' }, (_, situation, untilMs, rows) => {
  for (const drawing of drawAt(situation, untilMs))
    expect(['leader', 'f1', 'f2'].map((server) => rowOf(drawing, `log-${server}`))).toEqual(rows)
})

test('a stale read has the colour of the older write', () => {
  for (const drawing of drawAt('where-is-my-comment', 1190)) {
    const [older, newer] = cellsOf(drawing, 'log-leader').map(({ fill }) => fill)
    expect(cellsOf(drawing, 'reads').map(({ fill }) => fill)).toEqual([older])
    expect(newer).not.toBe(older)
  }
})

test('a batch travels under the keys that its writes will have in the followers’ logs', () => {
  const [sent] = drawAt('left-behind', 450) as [Drawing]
  const [stored] = drawAt('left-behind', 550) as [Drawing]
  const travelling = sent.shapes.filter(({ key, track }) => track !== undefined && /^value f\d .*\/token$/.test(key))
  const landed = [...cellsOf(stored, 'log-f1'), ...cellsOf(stored, 'log-f2')]
  expect(landed).toHaveLength(4)
  expect(travelling.map(({ key }) => key).sort()).toEqual(landed.map(({ key }) => key).sort())
})
