// Tests the inspector's trace indexes. Each must be correct at any point of a trace, even after the trace has grown or
// forked.

import { expect, test } from 'vitest'
import { createMachine } from 'xstate'
import { statechartOf } from '../../../../sim/machine/statechart.ts'
import { createTraceBuffer } from '../../../../sim/replay/traceBuffer.ts'
import type { TraceEvent } from '../../../../sim/trace.ts'
import { effectsOf, indexEffects } from './effects.ts'
import { historyAt, indexHistory } from './history.ts'
import { indexStateChanges, lastStateChange } from './stateChanges.ts'
import { countsAt, indexTraffic } from './traffic.ts'

const chart = statechartOf(
  createMachine({ initial: 'a', states: { a: { after: { timeout: { target: 'a', reenter: true } } }, b: {}, c: {} } }),
)

const messageFields = (id: number, from: string, to: string, t: number, type = 'Vote') => {
  return { id, from, to, t, message: { type } }
}
const sendEvent = (...args: Parameters<typeof messageFields>): TraceEvent => {
  return { type: 'message.sent', due: 9_000_000, ...messageFields(...args) }
}
const stateEvent = (node: string, state: string, t: number): TraceEvent => {
  return { type: 'node.state', node, state, previous: null, t }
}

test('finds the last state change of a node, and discards the changes that were replaced when the trace forked', () => {
  const updateIndex = indexStateChanges('n1', chart)
  const trace = createTraceBuffer([
    stateEvent('n1', 'a', 0),
    stateEvent('n2', 'a', 0),
    stateEvent('n1', 'b', 1),
    stateEvent('n1', 'c', 2),
  ])

  expect([0, 1, 3, 4].map((count) => lastStateChange(updateIndex(trace), count)?.state)).toEqual([
    undefined,
    'a',
    'b',
    'c',
  ])
  trace.truncate(2)
  trace.append([{ type: 'node.crashed', node: 'n1', t: 1 }, stateEvent('n2', 'c', 2)])
  expect(lastStateChange(updateIndex(trace), 4)).toMatchObject({ previous: 'a', state: null })
})

test('infers a re-entry when a timer of the current state restarts, and ignores the timers of other states', () => {
  const timerSetEvent = (t: number, cause?: number): TraceEvent => {
    return { type: 'timer.set', node: 'n1', timer: 'timeout', due: t + 9, t, ...(cause !== undefined && { cause }) }
  }
  const fired: TraceEvent = { type: 'timer.fired', node: 'n1', timer: 'timeout', t: 5 }
  const updateIndex = indexStateChanges('n1', chart)

  expect(
    lastStateChange(
      updateIndex(createTraceBuffer([stateEvent('n1', 'a', 0), timerSetEvent(0), fired, timerSetEvent(5, 2)])),
      4,
    ),
  ).toMatchObject({
    t: 5,
    previous: 'a',
    state: 'a',
    cause: 2,
  })
  expect(
    lastStateChange(updateIndex(createTraceBuffer([stateEvent('n1', 'b', 0), fired, timerSetEvent(5, 1)])), 3),
  ).toMatchObject({
    t: 0,
    previous: null,
  })
})

test.each([
  [
    'a self-transition',
    [
      { guard: 'ok', target: 'b' },
      { target: 'a', reenter: true },
    ],
    5,
  ],
  ['a self-transition whose guard may fail', [{ guard: 'ok', target: 'a', reenter: true }], 0],
  ['an internal transition too', [{ guard: 'ok' }, { target: 'a', reenter: true }], 0],
])('infers a re-entry only if its trigger allows nothing else: %s', (_, retry, t) => {
  const retrying = statechartOf(createMachine({ initial: 'a', states: { a: { on: { retry } }, b: {} } }))
  const trace = createTraceBuffer([
    stateEvent('n1', 'a', 0),
    { type: 'timer.fired', node: 'n1', timer: 'retry', t: 5 },
    { type: 'timer.set', node: 'n1', timer: 'retry', due: 9, t: 5, cause: 1 },
  ])
  expect(lastStateChange(indexStateChanges('n1', retrying)(trace), 3)?.t).toBe(t)
})

test('lists the effects of an event in order', () => {
  const updateIndex = indexEffects()
  const trace = createTraceBuffer([
    { type: 'message.delivered', ...messageFields(1, 'n1', 'n2', 0) },
    { ...sendEvent(2, 'n2', 'n1', 0), cause: 0 },
    { ...stateEvent('n2', 'b', 0), cause: 0 },
    sendEvent(3, 'n3', 'n1', 1),
  ])

  expect(effectsOf(updateIndex(trace), 0)).toEqual([1, 2])
  expect(effectsOf(updateIndex(trace), 1)).toEqual([])
  trace.append([{ ...sendEvent(4, 'n2', 'n3', 2), cause: 0 }])
  expect(effectsOf(updateIndex(trace), 0)).toEqual([1, 2, 4])
})

test('counts the traffic in each direction, by type and over the last second', () => {
  const events: TraceEvent[] = [
    sendEvent(1, 'n1', 'n2', 0),
    sendEvent(2, 'n2', 'n1', 400_000, 'Answer'),
    { type: 'message.delivered', ...messageFields(1, 'n1', 'n2', 500_000) },
    { type: 'message.duplicated', of: 1, due: 1, ...messageFields(3, 'n1', 'n2', 1_200_000) },
    { type: 'message.dropped', reason: 'loss', ...messageFields(3, 'n1', 'n2', 1_300_000) },
    sendEvent(4, 'n1', 'n3', 1_300_000),
  ]
  const { forward, backward } = indexTraffic('n1', 'n2')(createTraceBuffer(events))

  expect(countsAt(forward, 6, 1)).toEqual({
    sent: 2,
    delivered: 1,
    lost: 1,
    perSecond: 1,
    types: new Map([['Vote', 2]]),
  })
  expect(countsAt(forward, 3, 0)).toMatchObject({ sent: 1, delivered: 1, lost: 0, perSecond: 1 })
  expect(countsAt(backward, 6, 1)).toMatchObject({ sent: 1, delivered: 0, types: new Map([['Answer', 1]]) })
})

test('lists the operations of a client as they were at a given point, newest first', () => {
  const operation = { type: 'work' }
  const invocationEvent = (id: number, t: number): TraceEvent => ({
    type: 'operation.invoked',
    client: 'client',
    id,
    operation,
    t,
  })
  const events: TraceEvent[] = [
    invocationEvent(1, 0),
    invocationEvent(2, 10),
    { type: 'operation.completed', client: 'client', id: 1, outcome: 'ok', value: null, t: 20 },
    { type: 'operation.invoked', client: 'other', id: 3, operation, t: 25 },
  ]
  const history = indexHistory('client')(createTraceBuffer(events))

  const atEnd = historyAt(history, 4, 10)
  expect(atEnd.total).toBe(2)
  expect(atEnd.latest.map(({ id, end }) => [id, end?.outcome])).toEqual([
    [2, undefined],
    [1, 'ok'],
  ])
  expect(historyAt(history, 2, 10).latest.map(({ end }) => end)).toEqual([null, null])
  expect(historyAt(history, 4, 1)).toMatchObject({ total: 2, latest: [{ id: 2 }] })
  expect(historyAt(history, 0, 5)).toEqual({ total: 0, latest: [] })
})
