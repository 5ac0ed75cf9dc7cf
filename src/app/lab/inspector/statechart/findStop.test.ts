import { expect, test } from 'vitest'
import { createTraceBuffer } from '../../../../sim/replay/traceBuffer.ts'
import { findStop } from './findStop.ts'

const STOPS = [20, 30]
const events = createTraceBuffer([0, 10, 20, 30, 40].map((t) => ({ type: 'node.crashed', node: 'n1', t })))

const whole = { events, reachesEnd: true }

test('steps to the nearest stop, and no further than the first and the last', () => {
  expect([0, 20, 25, 30].map((t) => findStop(STOPS, t, 1, whole))).toEqual([20, 30, 30, undefined])
  expect([20, 25, 30, 40].map((t) => findStop(STOPS, t, -1, whole))).toEqual([undefined, 20, 20, 30])
})

test('the transitions of an instant are one step, in both directions', () => {
  const times = [10, 20, 20, 20, 30]
  expect([findStop(times, 20, -1, whole), findStop(times, 20, 1, whole)]).toEqual([10, 30])
})

test('in a long run, steps to the edges of the part that is in memory', () => {
  const part = { events: { ...events, start: 1 }, reachesEnd: false }
  expect([findStop(STOPS, 20, -1, part), findStop(STOPS, 30, 1, part)]).toEqual([9, 40])
})
