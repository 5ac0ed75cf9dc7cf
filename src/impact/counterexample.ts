// A short search for a run that violates a claim. The page's search tries the same runs in the same order.
import { findUnmetAssumptions } from '../pattern-api/claimLookups.ts'
import type { Pattern } from '../pattern-api/definePattern.ts'
import { createReplayer } from '../runs/why/replay.ts'
import { runAttempt, type Violation } from '../search/attempt.ts'
import { toPresentableRun } from '../search/result.ts'
import { search } from '../search/search.ts'
import { withoutFaults } from '../search/target.ts'
import type { Claim } from '../sim/claim.ts'
import type { Run } from '../sim/run.ts'

/** The events that each kind of step may take to test. */
export const EVENTS_MAX = 400_000
const SEARCH_RUNS_MAX = 120

/** A run that violates a claim at `at` (µs). */
export interface Counterexample {
  readonly run: Run
  readonly claim: string
  readonly at: number
}

/** Returns a shrunk run with the settings of `run`, which does not guarantee the claim, or null if none is found. */
export async function findCounterexample(run: Run, pattern: Pattern, claim: Claim): Promise<Counterexample | null> {
  // The search only adds faults that the claim tolerates, so it needs those that break its assumptions.
  const start = findUnmetAssumptions(run, pattern, claim) === 'faults' ? run : withoutFaults(run, pattern, claim)
  const violation = await searchBriefly(start, pattern, claim, { skipsShrinking: false })
  if (!violation) return null
  const { notes: _, ...found } = toPresentableRun(violation, pattern, '')
  return { run: found, claim: claim.id, at: violation.at }
}

/** Adds faults to `start`, within a budget of events. */
export async function searchBriefly(
  start: Run,
  pattern: Pattern,
  claim: Claim,
  options: { readonly skipsShrinking: boolean },
): Promise<Violation | null> {
  const trial = createReplayer(pattern, claim.id, EVENTS_MAX).replay(start)
  if (!trial) return null
  const budget = Math.min(SEARCH_RUNS_MAX, Math.ceil(EVENTS_MAX / trial.trace.length))
  const target = { run: start, claim: claim.id, allFaults: false }
  return (await search(target, { budget, simulate: runAttempt, ...options })).counterexample
}
