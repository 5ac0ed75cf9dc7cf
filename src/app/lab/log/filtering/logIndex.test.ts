// Tests the index of log rows. Scanning outwards from the playhead must find the same rows as scanning from the start,
// even if the scan runs in time slices or the trace grows or forks.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { createForkDetector } from '../../../../sim/replay/forkDetector.ts'
import { createTraceBuffer, type EventLookup } from '../../../../sim/replay/traceBuffer.ts'
import type { TraceEvent } from '../../../../sim/trace.ts'
import { rowEvents, rowStartOf, startsRow } from '../rows.ts'
import { createLogIndex, type Rows, withExtraRow } from './logIndex.ts'

const sendEvent = (t: number, from: string, to: string, type = 'A'): TraceEvent => ({
  type: 'message.sent',
  t,
  id: t,
  due: t + 1,
  from,
  to,
  message: { type },
})
const noteEvent = (t: number): TraceEvent => ({ type: 'note', t, node: 'n1', text: 'x' })

const never = () => false
const always = () => true
const rowIds = (rows: Rows) => Array.from({ length: rows.count }, (_, index) => rows.at(index))

test('groups the messages of a broadcast into one row', () => {
  const events = [
    sendEvent(1, 'a', 'b'),
    sendEvent(1, 'a', 'c'),
    sendEvent(1, 'a', 'd', 'B'),
    sendEvent(2, 'a', 'b', 'B'),
    noteEvent(2),
  ]

  expect(events.map((_, id) => startsRow(events, id))).toEqual([true, false, true, true, true])
  expect(rowStartOf(events, 1)).toBe(0)
  expect(rowEvents(events, 0)).toEqual(events.slice(0, 2))
})

test('finds the same rows when it starts in the middle and scans in time slices', () => {
  const events = Array.from({ length: 2000 }, (_, id) => (id % 3 === 0 ? noteEvent(id) : sendEvent(id >> 2, 'a', 'b')))
  const match = (_: unknown, id: number) => id % 7 !== 0
  const trace = createTraceBuffer(events)
  const unsliced = createLogIndex(match, trace, 0)
  unsliced.scan(trace, never)

  const sliced = createLogIndex(match, trace, 1300)
  let slices = 0
  while (!sliced.scan(trace, always)) slices += 1

  expect(rowIds(sliced)).toEqual(rowIds(unsliced))
  expect(slices).toBeGreaterThan(5)
  expect([0, 700, 1301, 5000].map(sliced.find)).toEqual([0, 700, 1301, 5000].map(unsliced.find))
})

test('finds the rows near the playhead first', () => {
  const trace = createTraceBuffer(Array.from({ length: 10_000 }, (_, id) => noteEvent(id)))
  const index = createLogIndex(always, trace, 5000)
  index.scan(trace, always)

  expect(rowIds(index)).toContain(4999)
  expect(rowIds(index)).toContain(5000)
  expect(index.count).toBeLessThan(1000)
  expect(index.to - index.from).toBe(index.count)
})

test('stays correct when the trace grows and forks', async () => {
  // Each boolean stands for an event: true for a note, false for a sent message.
  const flags = fc.array(fc.boolean(), { maxLength: 60 })
  await fc.assert(
    fc.property(flags, fc.array(fc.tuple(fc.nat(60), flags), { maxLength: 6 }), fc.nat(60), (first, edits, begin) => {
      let t = 0
      // Gives each event its own time, because a real fork never separates events of the same instant.
      const makeEvents = (kinds: readonly boolean[]) =>
        kinds.map((isNote) => (isNote ? noteEvent(++t) : sendEvent(++t, 'a', 'b')))
      const match = (trace: EventLookup, id: number) => trace.at(id)?.type === 'note'
      const trace = createTraceBuffer(makeEvents(first))
      const unchangedLength = createForkDetector()
      unchangedLength(trace)
      const index = createLogIndex(match, trace, Math.min(begin, trace.length))
      index.scan(trace, always)
      for (const [cutAt, appended] of edits) {
        trace.truncate(Math.min(trace.length, cutAt))
        trace.append(makeEvents(appended))
        index.truncate(unchangedLength(trace))
        index.scan(trace, always)
      }
      index.scan(trace, never)

      expect(rowIds(index)).toEqual([...trace].flatMap((event, id) => (event.type === 'note' ? [id] : [])))
    }),
  )
})

test('inserts an extra row in time order', () => {
  const trace = createTraceBuffer(Array.from({ length: 20 }, (_, id) => noteEvent(id)))
  const index = createLogIndex((_, id) => id % 5 === 0, trace, 0)
  index.scan(trace, never)
  const extended = withExtraRow(index, 7)

  expect(rowIds(extended)).toEqual([0, 5, 7, 10, 15])
  expect([5, 6, 7, 8, 10, 16].map(extended.find)).toEqual([1, 2, 2, 3, 3, 5])
  expect(withExtraRow(index, 10)).toBe(index)
  expect(rowIds(withExtraRow(index, 19))).toEqual([0, 5, 10, 15, 19])
})

test('drops the rows of events that the buffer has evicted', () => {
  const trace = createTraceBuffer(Array.from({ length: 40 }, (_, id) => noteEvent(id)))
  const index = createLogIndex((_, id) => id % 5 === 0, trace, 20)
  index.scan(trace, never)
  trace.evictBefore(12)
  index.dropBefore(trace.start)
  expect(rowIds(index)).toEqual([15, 20, 25, 30, 35])

  trace.evictBefore(26)
  trace.append([noteEvent(40)])
  index.dropBefore(trace.start)
  expect(index.scan(trace, never)).toBe(true)
  expect(rowIds(index)).toEqual([30, 35, 40])
  expect(createLogIndex(always, trace, 0).from).toBe(26)
})
