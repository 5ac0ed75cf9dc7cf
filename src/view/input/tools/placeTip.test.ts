import { expect, test } from 'vitest'
import { isInside, overlaps } from '../../geometry/boxes.ts'
import { placeTip } from './placeTip.ts'

const stage = { x: 0, y: 0, width: 400, height: 170 }

test.each([
  ['at the bottom', { x: 170, y: 80, width: 60, height: 80 }],
  ['in the top corner', { x: 4, y: 4, width: 60, height: 80 }],
  ['as tall as the stage', { x: 330, y: 10, width: 60, height: 150 }],
])('the tip stays on the stage and does not cover a node %s', (_, node) => {
  const tip = placeTip({ width: 240, height: 28 }, node, stage)
  expect(isInside(tip, stage)).toBe(true)
  expect(overlaps(tip, node)).toBe(false)
})
