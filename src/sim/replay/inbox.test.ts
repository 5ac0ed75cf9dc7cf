// Compares the inbox inferred from the trace with when the node really handled each message. The toy greeter reveals
// that by showing a count of the greetings it has handled.

import { expect, test } from 'vitest'
import { parseScript } from '../interventions/syntax/parse.ts'
import { createSimulation } from '../simulation.ts'
import { toyModel, toySettings } from '../toyModel.ts'
import type { TraceEvent } from '../trace.ts'
import { createInboxReader } from './inbox.ts'
import { createTraceBuffer } from './traceBuffer.ts'

function simulate(script: readonly string[]) {
  const { interventions } = parseScript(script.join('\n'))
  const run = { engine: '1', pattern: 'toy', variant: '', parameters: {}, seed: 5, until: 1_500_000, interventions }
  const simulation = createSimulation(run, toyModel, { ...toySettings, intervalMs: 9, jitter: 4, requestRate: 60 })
  simulation.advance(1_500_000)
  return { trace: simulation.trace, interventions }
}

/**
 * Returns each GREETING delivered to n1: its id, the index of its delivery event, and when it left the inbox (µs),
 * either because n1 handled it or because n1 crashed.
 */
function greetingsHandled(trace: readonly TraceEvent[]) {
  return trace.flatMap((event, index) => {
    if (event.type !== 'message.delivered' || event.to !== 'n1' || event.message.type !== 'GREETING') return []
    const handledEvent = trace.find(
      (other) => other.type === 'node.context' && 'received' in other.changes && other.cause === index,
    )
    const crash = trace.find((other) => other.type === 'node.crashed' && other.t >= event.t)
    return [{ id: event.id, index, handledUs: handledEvent?.t ?? crash?.t ?? Number.POSITIVE_INFINITY }]
  })
}

test.each([
  [[]],
  [['pause n1 from 300ms to 700ms', 'pause n1 from 900ms to 1s']],
  [['slow n1 x4 from 200ms to 900ms']],
  [['slow n1 x3 from 200ms', 'pause n1 from 500ms to 600ms']],
  [['disk slow n1 x30 from 200ms to 900ms']],
  [['pause n1 from 300ms to 900ms', 'crash n1 at 500ms', 'restart n1 at 950ms']],
])(
  'with the faults %j, the inbox holds exactly the messages that are delivered but not yet handled',
  { tags: 'long' },
  (script) => {
    const { trace, interventions } = simulate(script)
    const inboxAt = createInboxReader('n1')
    const buffer = createTraceBuffer(trace)
    const handled = greetingsHandled(trace)
    expect(handled.length).toBeGreaterThan(50)
    const greetings = new Set(handled.map(({ id }) => id))
    let waitingTotal = 0
    for (let t = 500; t < 1_500_000; t += 1000) {
      const count = trace.findIndex((event) => event.t > t)
      const waiting = handled.filter(({ index, handledUs }) => index < count && handledUs > t).map(({ id }) => id)
      waitingTotal += waiting.length
      expect(
        inboxAt(buffer, interventions, count, t).filter((id) => greetings.has(id)),
        `at ${t} µs`,
      ).toEqual(waiting)
    }
    expect(waitingTotal).toBeGreaterThan(0)
  },
)

test('during a slow call, the inbox holds that call and the messages that arrive after it', () => {
  const { trace, interventions } = simulate(['slow n1 +200ms for 2 calls at 300ms'])
  const inboxAt = createInboxReader('n1')
  const buffer = createTraceBuffer(trace)
  const handled = greetingsHandled(trace)
  for (const t of [310_500, 400_500, 480_500, 600_500]) {
    const count = trace.findIndex((event) => event.t > t)
    const waiting = handled.filter(({ index, handledUs }) => index < count && handledUs > t).map(({ id }) => id)
    expect(waiting.length).toBeGreaterThan(0)
    const greetings = inboxAt(buffer, interventions, count, t).filter((id) => handled.some((other) => other.id === id))
    expect(greetings, `at ${t} µs`).toEqual(waiting)
  }
})
