// Helper functions for claims, shared by the search, the command line and the page.
import { assumptionsHold } from '../sim/assumptions.ts'
import type { Claim } from '../sim/claim.ts'
import { startTime } from '../sim/intervention.ts'
import type { Run } from '../sim/run.ts'
import type { Pattern, Situation } from './definePattern.ts'
import { resolveSettings } from './settings.ts'

/** True if the run's settings and interventions are within the claim's assumptions. */
export function assumptionsHoldIn(run: Run, pattern: Pattern, claim: Claim): boolean {
  return assumptionsHold(run, claim, resolveSettings(pattern, run.variant, run.parameters))
}

/** What keeps a claim from being guaranteed. The faults are only blamed if the settings alone meet its assumptions. */
export type UnmetAssumptions = 'settings' | 'faults'

/** Returns undefined if the claim is guaranteed. */
export function findUnmetAssumptions(run: Run, pattern: Pattern, claim: Claim): UnmetAssumptions | undefined {
  if (assumptionsHoldIn(run, pattern, claim)) return undefined
  return assumptionsHoldIn({ ...run, interventions: [] }, pattern, claim) ? 'faults' : 'settings'
}

/** Removes the interventions that start after a violation at `atUs`, because they cannot have caused it. */
export function withoutLaterInterventions(run: Run, atUs: number): Run {
  return { ...run, interventions: run.interventions.filter((intervention) => startTime(intervention) <= atUs) }
}

/** True if a violation at `atUs` is a bug: the claim's assumptions hold in the whole run, or at least until then. */
export function isGuaranteedAt(run: Run, pattern: Pattern, claim: Claim, atUs: number): boolean {
  return [run, withoutLaterInterventions(run, atUs)].some((candidate) => assumptionsHoldIn(candidate, pattern, claim))
}

/** Returns the situation in which the claim is known to be violated. */
export function knownCounterexample({ situations }: Pattern, claim: Claim): Situation | undefined {
  return situations.find(({ id }) => id === claim.counterexample)
}
