// Simulates variations of a run, within a budget. The budget counts events, so the result is the same on every machine.
import type { Pattern } from '../../pattern-api/definePattern.ts'
import { resolveSettings } from '../../pattern-api/settings.ts'
import type { Run } from '../../sim/run.ts'
import { type ClaimVerdict, createSimulation } from '../../sim/simulation.ts'
import type { TraceEvent } from '../../sim/trace.ts'

/** The events that one search may simulate, in all of its runs together. */
const EVENTS_MAX = 1_500_000
const EVENTS_PER_STEP = 500

export interface Replayed {
  readonly trace: readonly TraceEvent[]
  readonly verdicts: readonly ClaimVerdict[]
  /** The verdict on the claim that is being explained. */
  readonly verdict: ClaimVerdict
}

export interface Replayer {
  /**
   * Simulates the run to its end, or until the claim is violated. Returns null if the budget or one of the simulation's
   * limits stops it first, in which case the run has shown nothing.
   */
  replay(run: Run, options?: { readonly goesOn: boolean }): Replayed | null
  /** False once `replay` has returned null. */
  isComplete(): boolean
}

export function createReplayer(pattern: Pattern, claim: string, eventsMax = EVENTS_MAX): Replayer {
  let eventsLeft = eventsMax
  let isComplete = true

  function replay(run: Run, { goesOn } = { goesOn: false }): Replayed | null {
    const simulation = createSimulation(run, pattern, resolveSettings(pattern, run.variant, run.parameters))
    const { trace, verdicts } = simulation
    const verdict = () => verdicts().find(({ id }) => id === claim) as ClaimVerdict
    let isOver = false
    while (!isOver && trace.length < eventsLeft)
      isOver = simulation.advance(run.until, EVENTS_PER_STEP).done || (!goesOn && verdict().verdict === 'violated')
    eventsLeft -= trace.length
    const hasEnded = isOver && trace.at(-1)?.type !== 'limit'
    if (hasEnded || (!goesOn && verdict().verdict === 'violated'))
      return { trace, verdicts: verdicts(), verdict: verdict() }
    isComplete = false
    return null
  }

  return { replay, isComplete: () => isComplete }
}
