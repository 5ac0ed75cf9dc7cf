// Simulates one variant for a long time under the faults from schedule.ts, freeing the trace as the worker does.

import type { Pattern } from '../../src/pattern-api/definePattern.ts'
import { resolveSettings } from '../../src/pattern-api/settings.ts'
import { assumptionsHold } from '../../src/sim/assumptions.ts'
import type { Run } from '../../src/sim/run.ts'
import { createSimulation, type Simulation } from '../../src/sim/simulation.ts'
import { US_PER_S } from '../../src/sim/time.ts'
import { type Costs, createMeter, findExceededLimits, isTooSlow } from './costs.ts'
import { buildSchedule } from './schedule.ts'

/**
 * The interval between cost measurements, in virtual minutes. It is long because each measurement needs a full garbage
 * collection.
 */
const MEASURE_EVERY_MINUTES = 10
/** The number of events to simulate before the trace is discarded. */
const BATCH_SIZE = 2000
/**
 * The virtual minutes to simulate before measuring. Without them, the first interval would include the JIT compiler's
 * work, which would hide a slowdown.
 */
const WARM_UP_MINUTES = 5
/** How many times a run may be timed. A busy machine inflates even CPU time, but only a real slowdown repeats. */
const MAX_TIMINGS = 3

export interface SoakResult extends Costs {
  /**
   * The run that was simulated. After a failure, it is cut off at the end of the minute in which the failure occurred.
   */
  readonly run: Run
  readonly events: number
  readonly failures: readonly string[]
}

export function soak(pattern: Pattern, variant: string, seed: number, minutes: number): SoakResult {
  const schedule = buildSchedule(pattern, variant, seed, minutes)
  simulateSchedule(pattern, schedule.slice(0, WARM_UP_MINUTES))
  let result = simulateSchedule(pattern, schedule)
  for (let timings = 1; timings < MAX_TIMINGS && isTooSlow(result); timings++)
    result = simulateSchedule(pattern, schedule, result)
  return result
}

function simulateSchedule(pattern: Pattern, schedule: readonly Run[], earlier?: Costs): SoakResult {
  const minutes = schedule.length
  const failures: string[] = []
  const meter = createMeter(earlier)
  let run = schedule.at(-1) as Run
  return withConsoleTrap(failures, () => {
    const simulation = createSimulation(run, pattern, resolveSettings(pattern, run.variant, run.parameters))
    for (let minute = 1; minute <= minutes && failures.length === 0; minute++) {
      run = schedule[minute - 1] as Run
      failures.push(...advanceTo(simulation, run.until), ...findViolations(simulation, pattern, run))
      // The whole trace has been discarded, so `simulation.start` is the total number of events so far.
      if (minute % MEASURE_EVERY_MINUTES === 0 || minute === minutes || failures.length > 0)
        meter.measure(simulation.start)
      failures.push(...findExceededLimits(meter.costs))
    }
    return { run, events: simulation.start, failures, ...meter.costs }
  })
}

/**
 * Simulates up to `until`. Returns the reason for stopping early, if a machine or monitor threw or a limit was reached.
 */
function advanceTo(simulation: Simulation, until: number): string[] {
  try {
    while (simulation.now < until) {
      simulation.advance(until, BATCH_SIZE)
      const limitEvent = simulation.trace.find((event) => event.type === 'limit')
      simulation.discardTrace()
      if (limitEvent)
        return [
          `stopped at ${limitEvent.t / US_PER_S} s: ${[limitEvent.limit, limitEvent.node, limitEvent.detail].filter(Boolean).join(', ')}`,
        ]
    }
    return []
  } catch (error) {
    return [`threw at ${simulation.now / US_PER_S} s: ${error}`]
  }
}

function findViolations(simulation: Simulation, pattern: Pattern, run: Run): string[] {
  const settings = resolveSettings(pattern, run.variant, run.parameters)
  const isPromised = (id: string) =>
    pattern.claims.some((claim) => claim.id === id && assumptionsHold(run, claim, settings))
  return simulation
    .verdicts()
    .filter(({ id, verdict }) => verdict === 'violated' && isPromised(id))
    .map(({ id, at = 0 }) => `${id} was violated at ${at / US_PER_S} s although its assumptions hold`)
}

/**
 * Runs `action` with the console intercepted. A console call is added to `failures`, unless a failure has already been
 * recorded.
 */
function withConsoleTrap<T>(failures: string[], action: () => T): T {
  const realConsole = globalThis.console
  const recordFailure = (...args: unknown[]) => {
    if (failures.length === 0) failures.push(`wrote to the console: ${args.join(' ')}`)
  }
  globalThis.console = new Proxy(realConsole, { get: () => recordFailure })
  try {
    return action()
  } finally {
    globalThis.console = realConsole
  }
}
