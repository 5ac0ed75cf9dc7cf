// Measures the CPU time that a five-tier design takes, relative to a hand-written event loop for the same system. The
// contenders take turns in one process; compare the ratios rather than the absolute times. `--against FOLDER` adds the
// kernel of another checkout.
import * as current from './design/contenders.ts'
import { importFrom } from './importFrom.ts'
import type { BenchResult, Options } from './run.ts'

type Contenders = typeof current

const UNTIL_MS = 30_000
const WARM_UP_ROUNDS = 2
const ROUNDS = 5
const GROWTH_UNTIL_MS = [20_000, 40_000, 80_000, 160_000]

export async function measure({ against }: Options): Promise<readonly BenchResult[]> {
  const other = against ? await importFrom<Contenders>(against, 'tests/bench/design/contenders.ts') : undefined
  return [await measureSpeed(other), await measureGrowth(current)]
}

async function timed<Result>(execute: () => Result | Promise<Result>): Promise<{ result: Result; us: number }> {
  globalThis.gc?.()
  const before = process.cpuUsage()
  const result = await execute()
  const { user, system } = process.cpuUsage(before)
  return { result, us: user + system }
}

async function measureSpeed(other?: Contenders): Promise<BenchResult> {
  const contenders = Object.entries<() => { requests: number; events?: number } | Promise<{ requests: number }>>({
    'hand-written loop': () => ({ requests: current.simulateMinimalSystem(UNTIL_MS) }),
    kernel: () => current.simulateInKernel(current.SCENARIOS['five tiers'], UNTIL_MS),
    ...(other && { 'the other kernel': () => other.simulateInKernel(other.SCENARIOS['five tiers'], UNTIL_MS) }),
    'the library’s simulate': () => current.simulateInLibrary(UNTIL_MS),
  }).map(([name, execute]) => ({ name, execute, usPerRequest: [] as number[], eventsPerRequest: 0 }))
  for (let lap = -WARM_UP_ROUNDS; lap < ROUNDS; lap++) {
    for (const contender of contenders) {
      const { result, us } = await timed<{ requests: number; events?: number }>(contender.execute)
      if (lap >= 0) contender.usPerRequest.push(us / result.requests)
      contender.eventsPerRequest = (result.events ?? 0) / result.requests
    }
  }
  const medians = contenders.map(({ usPerRequest }) => usPerRequest.toSorted((a, b) => a - b)[ROUNDS >> 1] as number)
  const table = contenders.map(({ name, eventsPerRequest }, index) => ({
    '': name,
    'trace events per request': round(eventsPerRequest),
    'requests per CPU second': Math.round(1_000_000 / (medians[index] as number)),
    'ratio to hand-written': round((medians[index] as number) / (medians[0] as number)),
  }))
  return { name: `A five-tier design: ${UNTIL_MS / 1000} simulated seconds, median of ${ROUNDS} rounds`, table }
}

/** If time and memory grow no faster than the number of requests, their columns do not rise with the run's length. */
async function measureGrowth({ SCENARIOS, simulateInKernel }: Contenders): Promise<BenchResult> {
  async function measureRun(name: keyof typeof SCENARIOS, untilMs: number): Promise<object> {
    const heapBefore = heapUsed()
    const { result, us } = await timed(() => simulateInKernel(SCENARIOS[name], untilMs))
    const retainedBytes = heapUsed() - heapBefore
    return {
      '': name,
      requests: result.requests,
      'CPU µs per request': round(us / result.requests),
      'retained bytes per request': Math.round(retainedBytes / result.requests),
    }
  }
  const table = []
  for (const name of Object.keys(SCENARIOS) as (keyof typeof SCENARIOS)[]) {
    await measureRun(name, GROWTH_UNTIL_MS[0] as number)
    for (const untilMs of GROWTH_UNTIL_MS) table.push(await measureRun(name, untilMs))
  }
  return { name: 'Growth with the length of a run, in the kernel', table }
}

function heapUsed(): number {
  globalThis.gc?.()
  return process.memoryUsage().heapUsed
}

const round = (value: number): number => Math.round(value * 10) / 10
