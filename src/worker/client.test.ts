// Tests the client and the server together, with fake workers whose messages the test releases one at a time. Whichever
// runs are requested and however late the responses are, the page must end up with the trace of the last run. A slice
// is a few milliseconds of simulation work, after which the worker handles its messages.
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { Pattern } from '../pattern-api/definePattern.ts'
import { defaultRun } from '../pattern-api/initialRuns.ts'
import { resolveSettings } from '../pattern-api/settings.ts'
import { toyPattern } from '../pattern-parts/testing/toyPattern.ts'
import type { Intervention } from '../sim/intervention.ts'
import { createRecording } from '../sim/replay/recording.ts'
import type { Run } from '../sim/run.ts'
import { createSimulation } from '../sim/simulation.ts'
import type { TraceEvent } from '../sim/trace.ts'
import { traceHash } from '../sim/traceHash.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import { createSimulationClient, type TraceBatch } from './client.ts'
import { collectTrace } from './collectTrace.ts'
import { createFakeWorkers, type FakeWorkers } from './fakeWorkers.ts'

const baseRun: Run = { ...defaultRun(toyPattern), parameters: { requestRate: 40 } }
const load = async (id: string) => (id === 'toy' ? toyPattern : null)
const crash: Intervention = { kind: 'crash', node: 'n1', at: 1_000_000 }

function traceOf(run: Run): readonly TraceEvent[] {
  const settings = resolveSettings(toyPattern, run.variant, run.parameters)
  const simulation = createSimulation(run, toyPattern, settings)
  simulation.advance(run.until)
  return simulation.trace
}

/** Creates a fake page that records everything it receives. */
function createPage(loadPattern: (id: string) => Promise<Pattern | null> = load, clockStepMs?: number) {
  const workers = createFakeWorkers(loadPattern, clockStepMs)
  const recording = createRecording(['n1', 'n2', 'client'])
  const batches: TraceBatch[] = []
  const errors: LocalizedText[] = []
  let restarts = 0
  const client = createSimulationClient(
    {
      onTrace(batch) {
        recording.append(batch.from, batch.events)
        batches.push(batch)
      },
      onError: (error) => errors.push(error),
      onRestarted: () => {
        restarts += 1
      },
    },
    workers,
  )
  return { workers, recording, batches, errors, client, restarts: () => restarts }
}

/** Makes the current worker announce that it has loaded, and then hang. */
function hang(workers: FakeWorkers): void {
  const worker = workers.all.at(-1)
  if (!worker || worker.hung) return
  worker.hung = true
  worker.onmessage?.({ data: { type: 'pong' } } as MessageEvent)
}

describe('the trace of a requested run', () => {
  test('keeps its transition coverage when resimulated, but drops transitions that an edit undoes', async () => {
    const { client, workers, batches } = createPage()
    const long = { ...baseRun, until: 30_000_000 }
    const at = 25_000_000
    const hasGreeted = ({ coverage }: TraceBatch) => Object.values(coverage.greeter ?? {}).includes(at)
    client.setRun({ ...long, interventions: [{ kind: 'do', node: 'n1', action: 'greetNow', at }] })
    await workers.settle()

    batches.length = 0
    client.setEventLimit(1)
    client.resimulate(0)
    await workers.settle()
    client.setRun(long)
    await workers.settle()

    expect(batches.map(hasGreeted)).toEqual([true, false])
  })

  test('arrives in full, in several batches, the first of which is small', async () => {
    const { client, workers, recording, batches } = createPage()
    const long = { ...baseRun, until: 30_000_000 }

    client.setRun(long)
    await workers.settle()

    expect([...recording.events]).toEqual(traceOf(long))
    expect(batches.length).toBeGreaterThan(3)
    expect(batches[0]?.events.length).toBeLessThan(300)
    expect(batches[1]?.events.length).toBeGreaterThan(1000)
    expect(batches.map(({ done }) => done)).toEqual([...batches.slice(1).map(() => false), true])
    expect(batches.at(-1)?.frontierUs).toBe(long.until)
    expect(workers.isWatchdogRunning()).toBe(false)
  })

  test('is simulated by the preloaded worker', async () => {
    const { client, workers, recording, restarts } = createPage()
    client.preload()
    expect(workers.all).toHaveLength(1)
    client.preload()
    client.setRun(baseRun)
    await workers.settle()

    expect(workers.all).toHaveLength(1)
    expect([...recording.events]).toEqual(traceOf(baseRun))
    expect(restarts()).toBe(0)
  })

  test('can be simulated offline if its pattern was preloaded', async () => {
    let isOnline = true
    const cache = new Map<string, Pattern | null>()
    const fetchOnce = async (id: string) => {
      if (!cache.has(id) && !isOnline) throw new Error('offline')
      cache.set(id, cache.get(id) ?? (await load(id)))
      return cache.get(id) ?? null
    }
    const { client, workers, recording, errors } = createPage(fetchOnce)
    client.preload(['toy', 'no such pattern'])
    await workers.settle()
    isOnline = false
    client.setRun(baseRun)
    await workers.settle()

    expect(errors).toEqual([])
    expect([...recording.events]).toEqual(traceOf(baseRun))
  })

  test('arrives without a reported restart if a preloaded worker died before the first run', async () => {
    const { client, workers, recording, restarts } = createPage()
    client.preload()
    workers.all[0]?.onerror?.({ preventDefault() {} } as ErrorEvent)
    expect(restarts()).toBe(0)
    client.setRun(baseRun)
    await workers.settle()

    expect(workers.all.map(({ terminated }) => terminated)).toEqual([true, false])
    expect([...recording.events]).toEqual(traceOf(baseRun))
  })

  test("is the same however long the worker's time slices are", async () => {
    const short = createPage(load, 5)
    const long = createPage(load, 0)
    for (const { client, workers } of [short, long]) {
      client.setRun({ ...baseRun, until: 20_000_000 })
      await workers.settle()
    }

    expect(short.batches.length).toBeGreaterThan(long.batches.length)
    expect([...short.recording.events]).toEqual([...long.recording.events])
  })

  test('keeps the events before a fork, and receives the next ones immediately', async () => {
    const { client, workers, batches, recording } = createPage()
    client.setRun(baseRun)
    await workers.settle()
    const before = [...recording.events].filter(({ t }) => t < crash.at)
    const batchCount = batches.length

    client.setRun({ ...baseRun, interventions: [crash] })
    workers.step('in')
    workers.step('out')

    expect(batches[batchCount]?.from).toBe(before.length)
    expect(batches[batchCount]?.events.slice(0, 2).map(({ type }) => type)).toEqual(['intervention', 'node.crashed'])
    await workers.settle()
    expect([...recording.events].slice(0, before.length)).toEqual(before)
    expect([...recording.events]).toEqual(traceOf({ ...baseRun, interventions: [crash] }))
  })

  test('is extended when its end moves later, and truncated when it moves earlier', async () => {
    const { client, workers, batches, recording } = createPage()
    client.setRun(baseRun)
    await workers.settle()
    const count = recording.events.length
    const batchCount = batches.length

    client.setRun({ ...baseRun, until: baseRun.until * 2 })
    await workers.settle()
    expect(batches[batchCount]?.from).toBe(count)
    expect([...recording.events]).toEqual(traceOf({ ...baseRun, until: baseRun.until * 2 }))

    client.setRun({ ...baseRun, until: 500_000 })
    await workers.settle()
    expect([...recording.events]).toEqual(traceOf({ ...baseRun, until: 500_000 }))
    expect(batches.at(-1)).toMatchObject({ done: true, frontierUs: 500_000 })
  })

  test('starts to arrive even though the previous run has not finished', async () => {
    const { client, workers, batches } = createPage(load, 4)
    client.setRun({ ...baseRun, until: 600_000_000 })
    while (batches.length < 5) await stepAllQueues(workers)

    client.setRun({ ...baseRun, seed: 5 })
    // Deliver messages without releasing any slice: the new run must start even though the first has not finished.
    for (let rounds = 0; rounds < 5; rounds++) {
      for (const step of ['in', 'out'] as const) workers.step(step)
      await null
    }

    expect(batches.at(-1)).toMatchObject({ from: 0 })
    expect(batches.at(-1)?.events).toEqual(traceOf({ ...baseRun, seed: 5 }).slice(0, batches.at(-1)?.events.length))
  })

  test('arrives no faster than the page acknowledges it, so that edits take effect quickly', async () => {
    const { client, workers, batches, recording } = createPage(load, 4)
    const long = { ...baseRun, until: 600_000_000 }
    client.setRun(long)
    while (batches.length < 5) await stepAllQueues(workers)
    const [worker] = workers.all

    // The page is busy, so the worker continues until it has to wait for acknowledgements.
    for (let slices = 0; slices < 20; slices++) for (const step of ['in', 'slice'] as const) workers.step(step)
    const queuedBatches = worker?.outbox.length ?? 0
    expect(queuedBatches).toBeGreaterThan(0)
    expect(queuedBatches).toBeLessThanOrEqual(2)

    const batchCount = batches.length
    client.setRun({ ...long, interventions: [crash] })
    while (workers.step('in'));
    for (let responses = 0; responses <= queuedBatches; responses++) workers.step('out')
    expect(
      batches
        .slice(batchCount)
        .at(-1)
        ?.events.slice(0, 2)
        .map(({ type }) => type),
    ).toEqual(['intervention', 'node.crashed'])
    expect([...recording.events].at(-1)?.t).toBeLessThan(crash.at + 2_000_000)
  })

  test('is not replaced by that of an earlier run whose pattern took longer to load', async () => {
    let resolveLoad: (pattern: Pattern) => void = () => {}
    const slowLoad = new Promise<Pattern>((resolve) => {
      resolveLoad = resolve
    })
    const { client, workers, recording } = createPage((id) => (id === 'slow' ? slowLoad : load(id)))
    client.setRun({ ...baseRun, pattern: 'slow', seed: 8 })
    client.setRun(baseRun)
    await workers.settle()
    resolveLoad(toyPattern)
    await workers.settle()

    expect([...recording.events]).toEqual(traceOf(baseRun))
  })

  test('still arrives if resimulation is requested while its pattern is loading', async () => {
    const { client, workers, recording } = createPage()
    client.setRun(baseRun)
    client.resimulate(0)
    while (workers.step('in'));
    await workers.settle()

    expect([...recording.events]).toEqual(traceOf(baseRun))
  })

  test('replaces every earlier trace on the page, however late the responses arrive', { tags: 'long' }, async () => {
    const run = fc.record({
      seed: fc.constantFrom(1, 2),
      until: fc.constantFrom(1_500_000, 3_000_000),
      interventions: fc.uniqueArray(
        fc.constantFrom<Intervention>(
          crash,
          { kind: 'restart', node: 'n1', at: 2_000_000 },
          { kind: 'drop', percent: 50, link: { a: '*', b: '*', way: 'both' }, from: 300_000, to: 1_200_000 },
          { kind: 'dropMessage', message: 9 },
          { kind: 'ask', client: 'client', operation: 'echo', arguments: [], at: 700_000 },
        ),
      ),
    })
    const action = fc.oneof(run, fc.constantFrom('in' as const, 'slice' as const, 'out' as const))
    await fc.assert(
      fc.property(run, fc.array(action, { maxLength: 40 }), async (first, actions) => {
        const { client, workers, recording, batches } = createPage(load, 6)
        const lowTrafficRun = { ...baseRun, parameters: { requestRate: 10 } }
        let lastRun: Run = { ...lowTrafficRun, ...first }
        client.setRun(lastRun)
        for (const step of actions) {
          if (typeof step === 'string') workers.step(step)
          else {
            lastRun = { ...lowTrafficRun, ...step }
            client.setRun(lastRun)
          }
          await null
        }
        await workers.settle()

        expect(JSON.stringify([...recording.events])).toBe(JSON.stringify(traceOf(lastRun)))
        expect(batches.at(-1)).toMatchObject({ done: true, frontierUs: lastRun.until })
      }),
      { numRuns: 60 },
    )
  })
})

describe('the trace hash', () => {
  test('covers the whole trace, even if requested before the simulation ends', async () => {
    const { client, workers } = createPage()
    client.setRun(baseRun)
    const early = client.hash()
    await workers.settle()
    const late = client.hash()
    await workers.settle()

    expect(await early).toBe(traceHash(traceOf(baseRun)))
    expect(await late).toBe(await early)
  })

  test('belongs to the most recent run', async () => {
    const { client, workers } = createPage()
    client.setRun(baseRun)
    await workers.settle()
    const hash = client.hash()
    client.setRun({ ...baseRun, interventions: [crash] })
    await workers.settle()

    expect(await hash).toBe(traceHash(traceOf({ ...baseRun, interventions: [crash] })))
    expect(workers.isWatchdogRunning()).toBe(false)
  })
})

describe('a worker that crashes or hangs', () => {
  test('is replaced, and the same trace arrives again', async () => {
    const { client, workers, recording, restarts } = createPage(load, 6)
    client.setRun({ ...baseRun, interventions: [crash] })
    workers.step('in')
    await null
    workers.step('out')
    expect(recording.events.length).toBeGreaterThan(0)

    workers.all[0]?.onerror?.({ preventDefault() {} } as ErrorEvent)
    await workers.settle()

    expect(restarts()).toBe(1)
    expect(workers.all.map(({ terminated }) => terminated)).toEqual([true, false])
    expect([...recording.events]).toEqual(traceOf({ ...baseRun, interventions: [crash] }))
  })

  test('has its remaining messages ignored', async () => {
    const { client, workers, batches } = createPage(load, 6)
    client.setRun(baseRun)
    workers.step('in')
    await null
    const [old] = workers.all
    old?.onerror?.({ preventDefault() {} } as ErrorEvent)
    const data = old?.outbox[0]
    if (data) old?.onmessage?.({ data } as MessageEvent)

    expect(data).toBeDefined()
    expect(batches).toEqual([])
  })

  test('is detected by its silence if it hangs, and the client gives up after two restarts', async () => {
    const { client, workers, errors, restarts } = createPage()
    client.setRun(baseRun)
    for (let ticks = 0; ticks < 80; ticks++) {
      hang(workers)
      workers.tickWatchdog()
      await stepAllQueues(workers)
    }

    expect(workers.all).toHaveLength(3)
    expect(restarts()).toBe(2)
    expect(errors).toEqual([{ en: expect.stringContaining('may be busy'), fr: expect.stringContaining('surchargé') }])
    expect(workers.isWatchdogRunning()).toBe(false)
  })

  test('is given up on after three crashes', () => {
    const { client, workers, errors } = createPage()
    client.setRun(baseRun)
    for (let crashes = 0; crashes < 3; crashes++) workers.all.at(-1)?.onerror?.({ preventDefault() {} } as ErrorEvent)

    expect(errors).toEqual([{ en: expect.stringContaining('three times'), fr: expect.stringContaining('trois fois') }])
  })

  test.each([
    { slowdown: 1, expectedTicks: [9, 17] },
    { slowdown: 16, expectedTicks: [99, 197] },
  ])(
    'is not restarted for a program, and a second try gets longer (slowdown: $slowdown)',
    ({ slowdown, expectedTicks }) => {
      const { client, workers, errors } = createPage()
      function countTicksUntilStopped(): number {
        client.setRun({ ...baseRun, program: 'slow' })
        hang(workers)
        let ticks = 0
        for (; workers.isWatchdogRunning(); ticks++) workers.tickWatchdog(slowdown)
        return ticks
      }

      expect([countTicksUntilStopped(), countTicksUntilStopped()]).toEqual(expectedTicks)
      expect(workers.all.map(({ terminated }) => terminated)).toEqual([true, true])
      expect(errors[0]?.en).toMatch(/took too long.*computer may be busy/)
    },
  )

  test('is replaced as soon as its program is edited, so that the new program is not blamed', async () => {
    const { client, workers, batches } = createPage()
    client.setRun({ ...baseRun, program: 'slow' })
    hang(workers)
    client.setRun({ ...baseRun, program: 'fixed' })
    await workers.settle()

    expect(batches.at(-1)?.done).toBe(true)
  })

  test('is replaced for the next run, even after the client has given up', async () => {
    const { client, workers, recording } = createPage()
    client.setRun(baseRun)
    for (let ticks = 0; ticks < 80; ticks++) {
      hang(workers)
      workers.tickWatchdog()
    }
    client.setRun({ ...baseRun, interventions: [crash] })
    await workers.settle()

    expect([...recording.events]).toEqual(traceOf({ ...baseRun, interventions: [crash] }))
  })

  test('is replaced only after a minute if it has not loaded yet, to allow for a slow network', async () => {
    const { client, workers, restarts } = createPage()
    client.setRun({ ...baseRun, program: 'not to blame' })
    for (let ticks = 0; ticks < 128; ticks++) workers.tickWatchdog()
    expect(restarts()).toBe(0)
    workers.tickWatchdog()
    expect(restarts()).toBe(1)
  })

  test('is not replaced if it is only waiting for a pattern to load and still answers pings', async () => {
    const { client, workers, restarts } = createPage(() => new Promise(() => {}))
    client.setRun(baseRun)
    for (let ticks = 0; ticks < 40; ticks++) {
      workers.tickWatchdog()
      await stepAllQueues(workers)
    }

    expect(restarts()).toBe(0)
  })
})

test('collectTrace returns the whole trace, and then stops its worker', async () => {
  const workers = createFakeWorkers(load)
  const options = { eventsMax: 1_000_000, signal: new AbortController().signal, onProgress: () => {} }
  const trace = collectTrace(baseRun, options, workers)
  await workers.settle()

  expect(await trace).toEqual(traceOf(baseRun))
  expect(workers.all.map(({ terminated }) => terminated)).toEqual([true])
})

describe('a run that cannot be simulated', () => {
  test('is rejected with an error in English and French if the pattern does not exist', async () => {
    const { client, workers, errors } = createPage()
    client.setRun({ ...baseRun, pattern: 'none' })
    await workers.settle()

    expect(errors).toEqual([{ en: expect.stringContaining('“none”'), fr: expect.stringContaining('none') }])
    expect(workers.isWatchdogRunning()).toBe(false)
  })

  test('is rejected if its pattern cannot be fetched', async () => {
    const { client, workers, errors } = createPage(() => Promise.reject(new Error('offline')))
    client.setRun(baseRun)
    await workers.settle()

    expect(errors).toMatchObject([{ en: expect.stringContaining('could not be loaded') }])
  })

  test('is rejected if its pattern throws, and the next run still works', async () => {
    const broken = {
      ...toyPattern,
      topology: () => {
        throw new Error('no such seed')
      },
    }
    const { client, workers, errors, recording } = createPage(async (id) => (id === 'toy' ? toyPattern : broken))
    client.setRun({ ...baseRun, pattern: 'broken' })
    await workers.settle()
    expect(errors).toMatchObject([{ en: expect.stringContaining('(no such seed)') }])

    client.setRun(baseRun)
    await workers.settle()
    expect([...recording.events]).toEqual(traceOf(baseRun))
  })

  test('stops with a limit event if a state machine loops forever', async () => {
    const { client, workers, recording, batches } = createPage()
    client.setRun({ ...baseRun, interventions: [{ kind: 'do', node: 'n1', action: 'loop', at: 500_000 }] })
    await workers.settle()

    expect([...recording.events].at(-1)).toMatchObject({ type: 'limit', limit: 'machine', node: 'n1' })
    expect(batches.at(-1)?.done).toBe(true)
  })
})

async function stepAllQueues(workers: ReturnType<typeof createFakeWorkers>): Promise<void> {
  for (const step of ['in', 'slice', 'out'] as const) workers.step(step)
  await null
}
