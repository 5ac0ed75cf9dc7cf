import { expect, test } from 'vitest'
import { DISTURBED, HELD, NOT_EXERCISED, SUSPENDED } from '../../sim/claim.ts'
import type { EventRef } from '../../sim/interventions/disturbance.ts'
import { SortedMap } from '../../sim/sortedMap.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { TraceEvent, Untyped } from '../../sim/trace.ts'
import { runMonitor } from '../testing/simulate.ts'
import { finishesInTime } from './finishesInTime.ts'

const at = (ms: number, event: object) => ({ t: ms * US_PER_MS, ...event }) as TraceEvent
const send = (ms: number, type: string, { item = 0, from = 'server', takesMs = 10 } = {}) =>
  at(ms, { type: 'message.sent', from, to: 'worker', message: { type, item }, due: (ms + takesMs) * US_PER_MS })
const begin = (ms: number, item: number) => send(ms, 'begin', { item })
const finish = (ms: number, item: number) => send(ms, 'finish', { item })
const fault = (ms: number, text: string) => at(ms, { type: 'intervention', text })
const crash = (ms: number) => at(ms, { type: 'node.crashed', node: 'worker' })
const restart = (ms: number) => at(ms, { type: 'node.restarted', node: 'worker' })

type Options = Partial<Parameters<typeof finishesInTime<SortedMap<EventRef>, Untyped>>[0]>

function judge(history: readonly TraceEvent[], options: Options = {}) {
  const monitor = finishesInTime<SortedMap<EventRef>, Untyped>({
    start: SortedMap.EMPTY,
    next: (items, event, id) => {
      if (event.type !== 'message.sent') return items
      const item = Number(event.message.item)
      if (event.message.type === 'begin') return items.set(item, { t: event.t, id })
      return event.message.type === 'finish' ? items.delete(item) : items
    },
    outstanding: (items) => items,
    withinMs: 1000,
    ignoredFaults: { harmless: [], observers: ['client'] },
    ...options,
  })
  return runMonitor(monitor, history)
}

// `id` is the id of the event at which the item began, which is its index in the history.
const dueAt = (ms: number, id: number) => ({ due: ms * US_PER_MS, evidence: [id] })
const pending = (ms: number, id: number) => ({ verdict: 'pending', ...dueAt(ms, id) })

test('the claim is not tested until an item has finished', () => {
  expect(judge([])).toEqual(NOT_EXERCISED)
  expect(judge([begin(100, 1)])).toEqual({ ...NOT_EXERCISED, deadline: dueAt(1100, 0) })
  expect(judge([begin(100, 1), finish(200, 1)])).toEqual(HELD)
})

test('an item is timed from its arrival, or from when it became the oldest if `timedFrom` is "head"', () => {
  const history = [begin(100, 1), begin(200, 2), finish(300, 1), begin(400, 3)]
  expect(judge(history)).toEqual({ ...HELD, deadline: dueAt(1200, 1) })
  expect(judge(history, { timedFrom: 'head' })).toEqual({ ...HELD, deadline: dueAt(1300, 1) })
})

test('the oldest item of an unordered list sets the deadline', () => {
  const outstanding = () => [90, 40, 70].map((ms) => ({ t: ms * US_PER_MS, id: ms }))
  expect(judge([begin(100, 1)], { outstanding, lateMs: 0 })).toEqual(pending(1040, 40))
})

test('a late item makes the claim pending, even if later items finish', () => {
  const history = [begin(100, 1), begin(200, 2), finish(300, 2)]
  expect(judge(history, { lateMs: 500 }).verdict).toBe('held')
  expect(judge([...history, send(600, 'ping')], { lateMs: 500 })).toEqual(pending(1100, 0))
})

test('no progress is required during a fault, and the time limit restarts when the fault ends', () => {
  expect(judge([begin(100, 1), crash(200)])).toEqual(DISTURBED)
  expect(judge([begin(100, 1), crash(200), restart(5000)])).toEqual(pending(6000, 0))
})

test('the grace period applies only after a fault', () => {
  const options = { graceMs: () => 500, lateMs: 0 }
  expect(judge([begin(100, 1)], options)).toEqual(pending(1100, 0))
  expect(judge([begin(100, 1), crash(200), restart(300)], options)).toEqual(pending(1800, 0))
})

test('a crashed node postpones the deadline by at most the allowed outage', () => {
  expect(judge([begin(100, 1), crash(200)], { outageMs: 2000 })).toEqual(pending(3200, 0))
})

test('no progress is required while `isSuspended` is true', () => {
  expect(judge([begin(100, 1)], { isSuspended: () => true })).toEqual(SUSPENDED)
})

test('a delay fault is not over until the messages that it delayed have arrived', () => {
  const text = 'delay +2s on server--worker from 200ms to 400ms'
  const ended = at(400, { type: 'intervention.ended', text })
  expect(judge([begin(100, 1), fault(200, text), send(300, 'ping', { takesMs: 2000 }), ended])).toEqual(
    pending(3300, 0),
  )
})

test.each(['client', 'server'])(
  'while an observer’s link is delayed, a message from the %s does not postpone the deadline',
  (from) => {
    const delay = fault(200, 'delay +100ms on client--worker from 200ms')
    expect(judge([begin(100, 1), delay, send(900, 'ping', { from })])).toEqual(pending(1200, 0))
  },
)

test('an observer’s slow disk does not postpone the deadline', () => {
  const write = at(900, { type: 'disk.written', node: 'client' })
  expect(judge([begin(100, 1), fault(200, 'disk slow client x10 from 200ms'), write])).toEqual(pending(1200, 0))
})
