// Fake workers for tests. They run in the same thread, and every message and every slice of simulation work waits until
// the test releases it.

import type { Pattern } from '../pattern-api/definePattern.ts'
import type { RunIdentity } from '../runs/patternOfRun.ts'
import type { ClientEnvironment, WorkerLike } from './client.ts'
import type { FromWorker, ToWorker } from './protocol.ts'
import { createSimulationServer } from './server.ts'

interface FakeWorker extends WorkerLike {
  readonly inbox: ToWorker[]
  readonly outbox: FromWorker[]
  readonly slices: (() => void)[]
  /** If true, the worker handles no messages and does no work, as if it were in an endless loop. */
  hung: boolean
  terminated: boolean
}

export interface FakeWorkers extends ClientEnvironment {
  /** Every worker that was started. The current one is last. */
  readonly all: FakeWorker[]
  /** `slowdown` is what the watchdog finds if it measures the computer. */
  tickWatchdog(slowdown?: number): void
  isWatchdogRunning(): boolean
  /**
   * Releases one item: a message to the worker, a slice of work, or a message from the worker. Returns false if that
   * queue is empty.
   */
  step(queue: 'in' | 'slice' | 'out'): boolean
  /** Releases items until all queues are empty. */
  settle(): Promise<void>
}

/**
 * Creates a client environment whose workers are stepped by the test. `clockStepMs` is how far the fake wall clock
 * advances each time it is read, which determines the length of slices.
 */
export function createFakeWorkers(
  load: (id: string, run: RunIdentity) => Promise<Pattern | null>,
  clockStepMs = 1,
): FakeWorkers {
  const all: FakeWorker[] = []
  const servers = new Map<FakeWorker, (message: ToWorker) => void>()
  let wallMs = 0
  let slowdown = 1
  let watchdogTick: (() => void) | null = null

  function start(): FakeWorker {
    const worker: FakeWorker = {
      inbox: [],
      outbox: [],
      slices: [],
      hung: false,
      terminated: false,
      onmessage: null,
      onerror: null,
      postMessage: (message) => worker.inbox.push(structuredClone(message)),
      terminate: () => {
        worker.terminated = true
      },
    }
    const now = () => {
      wallMs += clockStepMs
      return wallMs
    }
    const post = (message: FromWorker) => worker.outbox.push(structuredClone(message))
    const schedule = (slice: () => void) => worker.slices.push(slice)
    servers.set(worker, createSimulationServer({ post, schedule, now, load: (run) => load(run.pattern, run) }))
    all.push(worker)
    return worker
  }

  function step(queue: 'in' | 'slice' | 'out'): boolean {
    const worker = all.at(-1)
    if (!worker || worker.terminated) return false
    if (queue === 'out') {
      const data = worker.outbox.shift()
      if (data) worker.onmessage?.({ data } as MessageEvent<FromWorker>)
      return data !== undefined
    }
    if (worker.hung) return false
    const work = queue === 'slice' ? worker.slices.shift() : undefined
    work?.()
    const message = queue === 'in' ? worker.inbox.shift() : undefined
    if (message) servers.get(worker)?.(message)
    return work !== undefined || message !== undefined
  }

  return {
    all,
    start,
    every(_, callback) {
      watchdogTick = callback
      return () => {
        watchdogTick = null
      }
    },
    measureSlowdown: () => slowdown,
    tickWatchdog(measured = 1) {
      slowdown = measured
      watchdogTick?.()
    },
    isWatchdogRunning: () => watchdogTick !== null,
    step,
    async settle() {
      // Wait for several idle rounds, because loading a pattern takes a few microtasks and may queue more work.
      for (let idle = 0; idle < 10;) {
        const didWork = [step('in'), step('slice'), step('out')].includes(true)
        idle = didWork ? 0 : idle + 1
        // Yield, so that patterns can finish loading.
        await null
      }
    },
  }
}
