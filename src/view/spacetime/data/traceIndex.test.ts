import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { createTraceBuffer } from '../../../sim/replay/traceBuffer.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { collectMessages, createMessageList } from './messageList.ts'
import { createTraceIndexer } from './traceIndex.ts'

const message = { type: 'M' }
const sent = (id: number, t: number, due: number): TraceEvent => ({
  type: 'message.sent',
  t,
  id,
  from: 'a',
  to: 'b',
  message,
  due,
})
const ended = (id: number, t: number, lost = false): TraceEvent =>
  lost
    ? { type: 'message.dropped', t, id, from: 'a', to: 'b', message, reason: 'loss' }
    : { type: 'message.delivered', t, id, from: 'a', to: 'b', message }

const rowsInFlight = (index: ReturnType<ReturnType<typeof createTraceIndexer>>, from: number, to: number) => {
  const { rows, count } = collectMessages(index, from, to, createMessageList())
  return [...rows.slice(0, count)]
}

test('uses the due time as a message’s end time until it is delivered or lost, and updates end times after a fork', () => {
  const update = createTraceIndexer(['a', 'b'], () => 2)
  const trace = createTraceBuffer([sent(1, 0, 10), sent(2, 5, 12)])
  const { messages } = update(trace)
  expect([...messages.end.slice(1, 3)]).toEqual([10, 12])

  trace.append([ended(1, 20), sent(3, 21, 30)])
  const index = update(trace)
  const { epoch } = index
  expect(index.messages.end[1]).toBe(20)
  expect(index.lanes.map(({ count }) => count)).toEqual([3, 1])

  expect(index.isOutdated()).toBe(false)
  trace.truncate(2)
  trace.append([ended(1, 8, true)])
  expect(index.isOutdated()).toBe(true)
  update(trace)
  expect(index.isOutdated()).toBe(false)
  expect(index.epoch).toBe(epoch + 1)
  expect(index.messages.count).toBe(3)
  expect([index.messages.end[1], index.messages.lost[1], index.messages.end[2]]).toEqual([8, 1, 12])
  expect(index.lanes.map(({ count }) => count)).toEqual([2, 0])
})

test('updates the due time of a delayed message, and restores it after a fork', () => {
  const delayed = (id: number, t: number, due: number): TraceEvent => ({
    type: 'message.delayed',
    t,
    id,
    from: 'a',
    to: 'b',
    message,
    due,
  })
  const update = createTraceIndexer(['a', 'b'], () => 0)
  const trace = createTraceBuffer([sent(1, 0, 10), delayed(1, 4, 25)])
  const { messages } = update(trace)
  expect(messages.end[1]).toBe(25)
  trace.append([delayed(1, 5, 60)])
  update(trace)
  expect([messages.due[1], messages.end[1]]).toEqual([60, 60])

  trace.truncate(2)
  trace.append([sent(2, 6, 9)])
  update(trace)
  expect([messages.due[1], messages.end[1]]).toEqual([25, 25])
})

test('collects exactly the messages in flight during a time range', async () => {
  const gapsAndDurations = fc.array(fc.tuple(fc.nat(20), fc.nat(400)), { minLength: 1, maxLength: 700 })
  await fc.assert(
    fc.property(gapsAndDurations, fc.nat(8000), fc.nat(1000), (list, from, length) => {
      let t = 0
      const flights = list.map(([gap, duration], k) => {
        t += gap
        return { id: k + 1, t, due: t + duration }
      })
      const trace = createTraceBuffer(flights.map(({ id, t, due }) => sent(id, t, due)))
      const index = createTraceIndexer(['a', 'b'], () => 0)(trace)
      const expected = flights.filter(({ t, due }) => t <= from + length && due >= from).map(({ id }) => id)
      expect(rowsInFlight(index, from, from + length)).toEqual(expected)
    }),
  )
})

test('ignores events at nodes that have no lane', () => {
  const index = createTraceIndexer(['a'], () => 0)(createTraceBuffer([sent(1, 0, 10), ended(1, 10)]))

  expect(rowsInFlight(index, 0, 20)).toEqual([])
  expect(index.lanes[0]?.count).toBe(1)
})
