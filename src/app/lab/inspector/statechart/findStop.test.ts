import { expect, test } from 'vitest'
import { createTraceBuffer } from '../../../../sim/replay/traceBuffer.ts'
import { findStop, indexOfStop, type Stop } from './findStop.ts'

const STOPS = [20, 30]
const events = createTraceBuffer([0, 10, 20, 30, 40].map((t) => ({ type: 'node.crashed', node: 'n1', t })))

const whole = { events, reachesEnd: true }

test('steps to the nearest stop, and no further than the first and the last', () => {
  expect([0, 20, 25, 30].map((t) => findStop(STOPS, { t }, 1, whole)?.t)).toEqual([20, 30, 30, undefined])
  expect([20, 25, 30, 40].map((t) => findStop(STOPS, { t }, -1, whole)?.t)).toEqual([undefined, 20, 20, 30])
})

test('gives each transition of an instant its step, in both directions', () => {
  const times = [10, 20, 20, 20, 30]
  const walk = (from: Stop, direction: 1 | -1): number[] => {
    const next = findStop(times, from, direction, whole)
    return next ? [indexOfStop(times, next), ...walk(next, direction)] : []
  }
  expect(walk({ t: 0 }, 1)).toEqual([0, 1, 2, 3, 4])
  expect(walk({ t: 40 }, -1)).toEqual([4, 3, 2, 1, 0])
  expect([walk({ t: 20 }, -1), walk({ t: 20 }, 1)]).toEqual([[2, 1, 0], [4]])
})

test('in a long run, steps to the edges of the part that is in memory', () => {
  const part = { events: { ...events, start: 1 }, reachesEnd: false }
  expect([findStop(STOPS, { t: 20 }, -1, part), findStop(STOPS, { t: 30 }, 1, part)]).toEqual([{ t: 9 }, { t: 40 }])
})
