// Only part of a long run is held in memory. After any sequence of evictions, resimulations and forks, that part must
// equal the same part of a trace that was never evicted.
// @module-tag long
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { Intervention } from './intervention.ts'
import { SEGMENT_SIZE } from './limits.ts'
import { createRecording, type Recording } from './replay/recording.ts'
import { createSimulation, type Simulation } from './simulation.ts'
import { toyModel, toySettings } from './toyModel.ts'
import type { TraceEvent } from './trace.ts'

const nodes = ['n1', 'n2', 'client']
const UNTIL_US = 18_000_000
/** Produces about six segments of trace. */
const settings = { ...toySettings, intervalMs: 3, jitter: 40, requestRate: 200 }

function startSimulation(interventions: readonly Intervention[] = []): Simulation {
  const run = { engine: '1', pattern: 'toy', variant: '', parameters: {}, seed: 9, until: UNTIL_US, interventions }
  return createSimulation(run, toyModel, settings)
}

function traceOf(interventions: readonly Intervention[]): readonly TraceEvent[] {
  const simulation = startSimulation(interventions)
  simulation.advance(UNTIL_US)
  return simulation.trace
}

const crash = (t: number): Intervention => ({ kind: 'crash', node: 'n1', at: t })
const fullTrace = traceOf([])
const timeOf = (index: number) => (fullTrace[index] as TraceEvent).t

describe('a simulation that discards its trace', () => {
  test('regenerates any part of the trace identically', () => {
    const simulation = startSimulation()
    while (!simulation.advance(UNTIL_US, 5000).done) simulation.discardTrace()
    expect(fullTrace.length).toBeGreaterThan(5 * SEGMENT_SIZE)
    for (const id of [0, 1, fullTrace.length - 10, 3 * SEGMENT_SIZE, 3 * SEGMENT_SIZE + 1, 999]) {
      simulation.rewind(id)
      simulation.advance(UNTIL_US, 500)
      const { start, trace } = simulation
      expect(start).toBeLessThanOrEqual(id)
      expect(trace.slice(id - start)).toEqual(fullTrace.slice(id, start + trace.length))
      expect(start + trace.length - id).toBeGreaterThanOrEqual(Math.min(500, fullTrace.length - id))
      expect([simulation.furthestUs, simulation.ended]).toEqual([UNTIL_US, true])
      simulation.discardTrace()
    }
  })

  test.each([20, 40_000, 80_000, 100_000])(
    'matches a fresh run when forked at trace event %i, whether that is before or after the rewind position',
    (eventId) => {
      const interventions = [crash(timeOf(eventId))]
      const freshTrace = traceOf(interventions)
      const simulation = startSimulation()
      while (!simulation.advance(UNTIL_US, 5000).done) simulation.discardTrace()
      simulation.rewind(60_000)
      simulation.discardTrace()
      const unchangedCount = simulation.edit(interventions, UNTIL_US)
      expect(unchangedCount).toBeLessThanOrEqual(freshTrace.findIndex(({ t }) => t >= timeOf(eventId)))
      expect(eventId - unchangedCount).toBeLessThan(SEGMENT_SIZE + 1000)
      expect(simulation.ended).toBe(false)
      simulation.discardTrace()
      simulation.rewind(unchangedCount)
      simulation.advance(UNTIL_US)
      expect(simulation.trace.slice(unchangedCount - simulation.start)).toEqual(freshTrace.slice(unchangedCount))
      expect([simulation.furthestUs, simulation.ended]).toEqual([UNTIL_US, true])
    },
  )

  test('drops a message by id, even if its send event has been discarded', () => {
    const sendEvent = fullTrace.find((event) => event.type === 'message.sent' && event.t > 8_000_000)
    const drop: Intervention = { kind: 'dropMessage', message: (sendEvent as { id: number }).id }
    const simulation = startSimulation()
    while (!simulation.advance(UNTIL_US, 5000).done) simulation.discardTrace()
    const unchangedCount = simulation.edit([drop], UNTIL_US)
    simulation.advance(UNTIL_US)
    const freshTrace = traceOf([drop])
    expect(simulation.trace.slice(unchangedCount - simulation.start)).toEqual(freshTrace.slice(unchangedCount))
    expect(fullTrace.slice(0, unchangedCount)).toEqual(freshTrace.slice(0, unchangedCount))
  })
})

/** Appends the next `count` events of `trace`, as the worker would. */
function appendBatch(recording: Recording, trace: readonly TraceEvent[], count: number): void {
  const from = recording.events.length
  recording.append(from, trace.slice(from, from + count))
}

function expectSameAsReference(recording: Recording, reference: Recording, t: number): void {
  expect(recording.snapshotAt(t)).toEqual(reference.snapshotAt(t))
  const { start, length } = recording.events
  for (const id of recording.snapshotAt(t).flights.keys()) {
    if ((reference.endEventId(id) ?? length) < length)
      expect(recording.messageOutcome(id)).toEqual(reference.messageOutcome(id))
  }
  for (const index of [start, Math.floor((start + length) / 2), length - 1]) {
    const event = recording.events.at(index)
    expect(event).toEqual(reference.events.at(index))
    if (event?.type !== 'message.sent') continue
    expect(recording.sendEventId(event.id)).toBe(index)
    const endId = reference.endEventId(event.id)
    if (endId !== undefined && endId < length) expect(recording.endEventId(event.id)).toBe(endId)
  }
}

// Two runs that are identical until n1 crashes in the second. `forkIndex` is the first event at or after that time.
const forkInterventions = [crash(timeOf(30_000))]
const branches = [fullTrace, traceOf(forkInterventions)]
const forkIndex = (branches[1] as readonly TraceEvent[]).findIndex(
  (event, index) => event !== fullTrace[index] && event.t >= timeOf(30_000),
)

describe('a recording that evicts old events', () => {
  test('stays within its capacity and reports the buffered time range', () => {
    const recording = createRecording(nodes, 2 * SEGMENT_SIZE)
    expect(recording.bufferedRange()).toBeNull()
    while (recording.events.length < fullTrace.length) appendBatch(recording, fullTrace, 3000)
    const { start, length } = recording.events
    expect(length - start).toBeLessThanOrEqual(3 * SEGMENT_SIZE)
    expect(recording.bufferedRange()).toEqual({ from: timeOf(start), to: timeOf(length - 1) })
    expect(recording.isBuffered(timeOf(start))).toBe(true)
    expect(recording.isBuffered(timeOf(start) / 2)).toBe(false)
    expect(recording.snapshotAt(timeOf(start) / 2).t).toBeLessThanOrEqual(timeOf(start) / 2)
  })

  test('returns the same snapshots as an unbounded recording after any seeks and forks', async () => {
    const references = branches.map((trace) => {
      const reference = createRecording(nodes, Number.POSITIVE_INFINITY)
      reference.append(0, trace)
      return reference
    })
    const step = fc.oneof(
      { weight: 3, arbitrary: fc.record({ append: fc.integer({ min: 1, max: 20_000 }) }) },
      { weight: 3, arbitrary: fc.record({ seekTo: fc.integer({ min: 0, max: UNTIL_US }) }) },
      { weight: 1, arbitrary: fc.constant('fork' as const) },
    )
    await fc.assert(
      fc.property(fc.array(step, { minLength: 5, maxLength: 20 }), (steps) => {
        let branch = 0
        const recording = createRecording(nodes, SEGMENT_SIZE)
        for (const action of steps) {
          const trace = branches[branch] as readonly TraceEvent[]
          if (action === 'fork') {
            branch = 1 - branch
            recording.truncate(Math.min(forkIndex, recording.total))
          } else if ('append' in action) appendBatch(recording, trace, action.append)
          else {
            if (!recording.canReachByAppending(action.seekTo))
              expect(recording.resetAround(action.seekTo) % SEGMENT_SIZE).toBe(0)
            while (!recording.isBuffered(action.seekTo)) appendBatch(recording, trace, 4000)
            // Only compare times that the appended events already cover.
            const lastEventUs = (trace[recording.events.length - 1] as TraceEvent | undefined)?.t ?? 0
            const t = Math.min(action.seekTo, lastEventUs - 1)
            if (t >= 0 && recording.isBuffered(t)) expectSameAsReference(recording, references[branch] as Recording, t)
          }
        }
      }),
      { numRuns: 15 },
    )
  })
})
