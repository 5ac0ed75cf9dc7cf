import { expect, test } from 'vitest'
import { snapToSteps } from '../../../drawing/links/drawMessages.ts'
import { flightProgress } from '../../../sim/replay/runSnapshot.ts'
import type { NodeOutline } from '../../geometry/targets.ts'
import { dropFraction, fadeProgress, fractionBeforeDrop, pathBetween, writePointAt } from './flightPath.ts'

const nodeAt = (x: number, y: number): NodeOutline => ({
  id: 'n',
  x,
  y,
  halfWidth: 30,
  halfHeight: 30,
  cornerRadius: 30,
})

const pointAt = (path: Parameters<typeof writePointAt>[0], fraction: number) => {
  const point = { x: 0, y: 0 }
  writePointAt(path, fraction, point)
  return point
}

test('a path runs from the edge of one node to the edge of the other', () => {
  const path = pathBetween(nodeAt(0, 0), nodeAt(200, 0))

  expect(pointAt(path, 0)).toEqual({ x: 30, y: 0 })
  expect(pointAt(path, 1)).toEqual({ x: 170, y: 0 })
  expect(path.length).toBe(140)
})

test('the two directions of a link curve to opposite sides', () => {
  const forward = pointAt(pathBetween(nodeAt(0, 0), nodeAt(200, 0)), 0.5)
  const backward = pointAt(pathBetween(nodeAt(200, 0), nodeAt(0, 0)), 0.5)

  expect(Math.abs(forward.y - backward.y)).toBeGreaterThan(16)
  expect(Math.sign(forward.y)).toBe(-Math.sign(backward.y))
})

test('a path leaves a rectangular node through its side', () => {
  const box = { ...nodeAt(0, 0), halfWidth: 50, halfHeight: 20, cornerRadius: 8 }

  expect(pointAt(pathBetween(box, nodeAt(300, 0)), 0).x).toBe(50)
  expect(pointAt(pathBetween(box, nodeAt(0, 300)), 0).y).toBe(20)
})

test('two nodes at the same position give a path of length zero', () => {
  expect(pathBetween(nodeAt(5, 5), nodeAt(5, 5)).length).toBe(0)
})

test('progress is proportional to time and clamped to the path', () => {
  const times = { sent: 100, due: 200 }
  expect(flightProgress(times, 150)).toBe(0.5)
  expect(flightProgress(times, 50)).toBe(0)
  expect(flightProgress(times, 900)).toBe(1)
  expect(flightProgress({ sent: 100, due: 100 }, 100)).toBe(1)
})

test('a delayed message continues more slowly from its current position, even if it will later be blocked', () => {
  const delayed = { sent: 0, due: 350, held: { t: 50, share: 0.5 } }
  expect([50, 200, 350].map((t) => flightProgress(delayed, t))).toEqual([0.5, 0.75, 1])
  const blocked = { sent: 0, due: 320, held: { t: 20, share: 0.2 } }
  expect(dropFraction(blocked, 132.5, 0.3)).toBe(0.3)
  expect(fractionBeforeDrop(0.3, blocked, 132.5, 20)).toBeCloseTo(0.12)
})

test('a blocked message stops at the cut or partition, and any other lost message stops where it is lost', () => {
  const times = { sent: 0, due: 100 }
  expect(dropFraction(times, 50, 0.3)).toBe(0.3)
  expect(dropFraction(times, 80, 0.3)).toBe(0.8)
  expect(fractionBeforeDrop(0.3, times, 50, 25)).toBeCloseTo(0.15)
  expect(fractionBeforeDrop(0.3, times, 50, 50)).toBeCloseTo(0.3)
})

test('the fall animation of a lost message lasts 1.4 s', () => {
  expect(fadeProgress(0.7)).toBeCloseTo(0.5)
})

test('with reduced motion, progress snaps to four positions away from the ends', () => {
  expect([0, 0.2, 0.3, 0.6, 0.99, 1].map(snapToSteps)).toEqual([0.125, 0.125, 0.375, 0.625, 0.875, 0.875])
})
