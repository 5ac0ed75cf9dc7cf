// What a safeguard protects, and where a user can see the harm of doing without it.
import { claimAppliesTo } from '../sim/assumptions.ts'
import type { Claim } from '../sim/claim.ts'
import type { ParameterValue, Run } from '../sim/run.ts'
import { US_PER_MS } from '../sim/time.ts'
import { assumptionsHoldIn } from './claimLookups.ts'
import type { Pattern, Situation } from './definePattern.ts'
import type { Parameter } from './parameter.ts'
import { resolveSettings } from './settings.ts'

/** A situation that shows the harm, or else a claim that the search can violate. */
type Harm = { readonly situation: Situation } | { readonly claim: Claim }

/** A safeguard that is not a switch protects at its default. */
export function safeValueOf(safeguard: Parameter): ParameterValue {
  return safeguard.kind === 'switch' ? !safeguard.isUnsafeWhenOn : safeguard.default
}

/** When a situation has shown its harm (µs): at its last violation, since the first may have another cause, or else at its end. */
export function findHarmTime(situation: Situation, violations: readonly { readonly t: number }[]): number {
  const last = situation.harmOutlastsViolations ? undefined : violations.at(-1)
  return last?.t ?? situation.untilMs * US_PER_MS
}

/** Returns undefined if the run's value of this safeguard does no harm. A situation of the run's variant comes first. */
export function findHarm(safeguard: Parameter, run: Run, pattern: Pattern): Harm | undefined {
  const valueIn = ({ variant, parameters }: Run | Situation) =>
    resolveSettings(pattern, variant, parameters)[safeguard.id] ?? safeguard.default
  const situations = pattern.situations.filter(
    (situation) => situation.demonstrates?.includes(safeguard.id) && valueIn(situation) === valueIn(run),
  )
  const situation = situations.find(({ variant }) => variant === run.variant) ?? situations[0]
  if (situation) return { situation }
  const [claim] = findUnprotectedClaims(safeguard, run, pattern)
  return claim && { claim }
}

/** Returns the claims that are guaranteed with the safeguard, and not with the run's value of it. */
export function findUnprotectedClaims(safeguard: Parameter, run: Run, pattern: Pattern): Claim[] {
  const current = resolveSettings(pattern, run.variant, run.parameters)[safeguard.id] ?? safeguard.default
  // The run's other settings and its faults may already have cost it the guarantee.
  const isGuaranteed = (claim: Claim, value: ParameterValue) =>
    assumptionsHoldIn({ ...run, parameters: { [safeguard.id]: value }, interventions: [] }, pattern, claim)
  return pattern.claims.filter(
    (claim) =>
      claimAppliesTo(claim, run.variant) &&
      isGuaranteed(claim, safeValueOf(safeguard)) &&
      !isGuaranteed(claim, current),
  )
}
