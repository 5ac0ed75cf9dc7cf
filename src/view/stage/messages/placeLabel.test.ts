import { expect, test } from 'vitest'
import type { Box } from '../../geometry/boxes.ts'
import { placeLabel } from './placeLabel.ts'

const stage: Box = { x: 0, y: 0, width: 400, height: 300 }

test('places a label above its point if there is space', () => {
  expect(placeLabel(200, 150, 80, 20, [], stage)?.box).toEqual({ x: 160, y: 118, width: 80, height: 20 })
})

test('moves a label away from occupied boxes, and keeps that position when its anchor is passed back in', () => {
  const above: Box = { x: 150, y: 100, width: 100, height: 45 }
  const moved = placeLabel(200, 150, 80, 20, [above], stage)

  expect(moved?.box.y).toBeGreaterThan(150)
  expect(placeLabel(200, 150, 80, 20, [], stage, moved?.anchor)?.box).toEqual(moved?.box)
})

test('keeps a label inside the stage', () => {
  const placed = placeLabel(5, 5, 80, 20, [], stage)

  expect(placed?.box.x).toBeGreaterThanOrEqual(0)
  expect(placed?.box.y).toBeGreaterThanOrEqual(0)
})

test('returns null if every position is occupied', () => {
  expect(placeLabel(200, 150, 80, 20, [stage], stage)).toBeNull()
})
