// Checks happens-before against naive vector clocks on random traces.
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { TraceEvent } from '../../../sim/trace.ts'
import { buildIndex, NODES, RELAY } from '../testing.ts'
import { causeOf, effectsOf, futureOf, pastOf, relationOf } from './happensBefore.ts'
import { nodeOf } from './traceIndex.ts'

/** Random traces of sends, deliveries, losses and timers. */
const traces = fc
  .array(
    fc.record({
      node: fc.integer({ min: 0, max: 3 }),
      action: fc.constantFrom('send', 'deliver', 'drop', 'timer'),
      pick: fc.nat(100),
      gap: fc.integer({ min: 0, max: 3 }),
    }),
    { maxLength: 60 },
  )
  .map((steps) => {
    const events: TraceEvent[] = []
    const inFlight: { id: number; from: string; to: string }[] = []
    let t = 0
    let id = 0
    for (const { node, action, pick, gap } of steps) {
      t += gap
      const from = NODES[node] as string
      const message = { type: 'M' }
      if (action === 'send') {
        const to = NODES[(node + 1 + (pick % 3)) % 4] as string
        id += 1
        inFlight.push({ id, from, to })
        events.push({ type: 'message.sent', t, id, from, to, message, due: t + 2 })
      } else if (action === 'timer') {
        events.push({ type: 'timer.fired', t, node: from, timer: 'x' })
      } else if (inFlight.length > 0) {
        const [transfer] = inFlight.splice(pick % inFlight.length, 1) as [(typeof inFlight)[number]]
        if (action === 'deliver') events.push({ type: 'message.delivered', t, ...transfer, message })
        else events.push({ type: 'message.dropped', t, ...transfer, message, reason: 'loss' })
      }
    }
    return events
  })

const laneOf = (event: TraceEvent) => (NODES as readonly (string | null)[]).indexOf(nodeOf(event))

/** Returns the vector clock of each event's node after that event, or null for an event that has no node. */
function vectorClocks(events: readonly TraceEvent[]): (readonly number[] | null)[] {
  const clocks = NODES.map(() => [0, 0, 0, 0])
  const sent = new Map<number, readonly number[]>()
  return events.map((event) => {
    const lane = laneOf(event)
    const clock = clocks[lane]
    if (!clock) return null
    if (event.type === 'message.delivered')
      sent.get(event.id)?.forEach((value, k) => {
        clock[k] = Math.max(clock[k] as number, value)
      })
    clock[lane] = (clock[lane] as number) + 1
    if (event.type === 'message.sent') sent.set(event.id, [...clock])
    return [...clock]
  })
}

test('computes the same causal past and future as vector clocks, for any event and time range', async () => {
  await fc.assert(
    fc.property(traces, fc.nat(200), fc.nat(80), fc.nat(80), (events, pick, from, length) => {
      const clocks = vectorClocks(events)
      const index = buildIndex(events)
      const eventId = pick % Math.max(1, events.length)
      const eventClock = clocks[eventId]
      if (!eventClock) return
      const start = from
      const stop = from + length
      const eventUs = (events[eventId] as TraceEvent).t
      if (eventUs < start || eventUs > stop) return
      const past = pastOf(index, eventId, start)
      const future = futureOf(index, eventId, stop)
      const eventLane = laneOf(events[eventId] as TraceEvent)
      events.forEach((event, otherId) => {
        const clock = clocks[otherId]
        if (!clock || event.t < start || event.t > stop) return
        const lane = laneOf(event)
        const isBefore = (clock[lane] as number) <= (eventClock[lane] as number)
        const isAfter = (eventClock[eventLane] as number) <= (clock[eventLane] as number)
        expect(otherId <= (past[lane] as number)).toBe(isBefore)
        expect(otherId >= (future[lane] as number)).toBe(isAfter)
      })
    }),
    { numRuns: 300 },
  )
})

test('classifies messages as past, future or concurrent', () => {
  const index = buildIndex(RELAY)
  const conesOf = (eventId: number) => ({ past: pastOf(index, eventId, 0), future: futureOf(index, eventId, 100) })
  const relations = (eventId: number) => [1, 2, 3, 4, 5].map((id) => relationOf(index, conesOf(eventId), id))

  expect(relations(3)).toEqual(['past', 'concurrent', 'future', 'future', 'future'])
  expect(relations(6)).toEqual(['past', 'concurrent', 'past', 'concurrent', 'future'])
})

test('finds the direct cause and effects of an event', () => {
  const index = buildIndex(RELAY)

  expect(causeOf(index, 3)).toBe(1)
  expect(causeOf(index, 1)).toBe(0)
  expect(causeOf(index, 0)).toBeNull()
  expect(effectsOf(index, 1, 100)).toEqual([3])
  expect(effectsOf(index, 3, 100)).toEqual([4, 5])
  expect(effectsOf(index, 5, 100)).toEqual([7])
  expect(effectsOf(index, 9, 100)).toEqual([])
})
