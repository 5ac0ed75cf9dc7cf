// Finds the safeguard that saved a run, or shows that the run was only lucky.
import { assumptionsHoldIn } from '../pattern-api/claimLookups.ts'
import type { Pattern } from '../pattern-api/definePattern.ts'
import type { Parameter } from '../pattern-api/parameter.ts'
import { appliesToVariant, resolveSettings } from '../pattern-api/settings.ts'
import { twinOf } from '../runs/comparison.ts'
import { checkRun } from '../runs/reading/checkRun.ts'
import { createReplayer } from '../runs/why/replay.ts'
import { withoutFaults } from '../search/target.ts'
import { claimAppliesTo } from '../sim/assumptions.ts'
import type { Claim } from '../sim/claim.ts'
import type { ParameterValue, Run } from '../sim/run.ts'
import { EVENTS_MAX, searchBriefly } from './counterexample.ts'
import { healthyRunOf } from './faults.ts'

export interface Safeguard {
  readonly parameter: Parameter
  /** The value that turns it off. */
  readonly value: ParameterValue
  /** The run with that value, and the claim that it violates at `at` (µs). */
  readonly run: Run
  readonly claim: Claim
  readonly at: number
}

/**
 * Returns a safeguard that saves a guaranteed claim: the run violates that claim with the safeguard off, and no longer
 * does once its faults are removed too.
 */
export function findSafeguard(run: Run, pattern: Pattern): Safeguard | undefined {
  const { replay } = createReplayer(pattern, pattern.claims[0]?.id ?? '', EVENTS_MAX)
  const violationsOf = (version: Run) =>
    replay(version, { goesOn: true })?.verdicts.filter(({ verdict }) => verdict === 'violated')
  const guaranteed = claimsOf(run, pattern).filter((claim) => assumptionsHoldIn(run, pattern, claim))
  if (guaranteed.length === 0) return undefined
  for (const [parameter, value] of listOtherValues(run, pattern)) {
    const exposed = twinOf(run, { parameters: { [parameter.id]: value } }, pattern)
    if (checkRun(exposed, pattern).length > 0) continue
    const atRisk = guaranteed.filter((claim) => !assumptionsHoldIn(exposed, pattern, claim))
    const violations = (atRisk.length > 0 && violationsOf(exposed)) || []
    const withoutAnyFault = violations.length > 0 && violationsOf(healthyRunOf(exposed, pattern))
    if (!withoutAnyFault) continue
    for (const { id, at = 0 } of violations) {
      const claim = atRisk.find((candidate) => candidate.id === id)
      if (claim && !withoutAnyFault.some((other) => other.id === id))
        return { parameter, value, run: exposed, claim, at }
    }
  }
  return undefined
}

export const claimsOf = ({ variant }: Run, { claims }: Pattern) =>
  claims.filter((claim) => claimAppliesTo(claim, variant))

/** The other values of each safeguard: its default, and those that turn it on or off. */
function listOtherValues(run: Run, pattern: Pattern): (readonly [Parameter, ParameterValue])[] {
  const settings = resolveSettings(pattern, run.variant, run.parameters)
  const valuesOf = (parameter: Parameter): readonly ParameterValue[] => {
    if (parameter.kind === 'switch') return [false, true]
    return parameter.kind === 'choice'
      ? parameter.choices.map(({ value }) => value)
      : [parameter.min, parameter.default]
  }
  return pattern.parameters
    .filter((parameter) => parameter.safeguard && appliesToVariant(parameter, run.variant))
    .flatMap((parameter) => valuesOf(parameter).map((value) => [parameter, value] as const))
    .filter(([{ id }, value]) => value !== settings[id])
}

/** Returns a claim whose safeguard is off, and that the search violates. */
export async function findLuck(run: Run, pattern: Pattern): Promise<Claim | undefined> {
  const isGuaranteed = (version: Run, claim: Claim) =>
    assumptionsHoldIn({ ...version, interventions: [] }, pattern, claim)
  const twins = listOtherValues(run, pattern).map(([{ id }, value]) =>
    twinOf(run, { parameters: { [id]: value } }, pattern),
  )
  const claim = claimsOf(run, pattern).find(
    (candidate) => !isGuaranteed(run, candidate) && twins.some((twin) => isGuaranteed(twin, candidate)),
  )
  if (!claim) return undefined
  const counterexample = await searchBriefly(withoutFaults(run, pattern, claim), pattern, claim, {
    skipsShrinking: true,
  })
  return counterexample ? claim : undefined
}
