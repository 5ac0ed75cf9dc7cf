// What a cell says, and in which order: the surprise, then lost or repeated data, then the worst of the other harms.
import { coversAllRoutes, isSameRoute, lostPercent } from '../damage/outage.ts'
import { countsRoute, isAboutData, isRate, outageOf } from '../damage/severity.ts'
import { type Warned, type Warning, warningsOf } from '../warnings/warnings.ts'
import { type Case, causedViolations, type ObjectiveViolation } from '../weakPoints.ts'

export type Outcome = Warned & Pick<Case, 'verdicts' | 'violations' | 'collapse' | 'outage' | 'bystander'>

/** A missed objective, with the route that tells its missed requests, if one does. */
export interface Finding {
  readonly violation: ObjectiveViolation
  readonly outage: Outcome['outage']
}

/** An objective that is not a rate ranks like the loss of this share of the requests. */
export const OTHER_HARM = 25
/** Lost or repeated data has to be repaired, so it ranks above any outage that ends. */
export const DATA_HARM = 400

/** It stays below 1, so it only orders the cases that share a kind of harm. */
export const fraction = (count: number): number => count / (count + 1)

/** Missed requests count as the share that their route loses. */
export function harmOfFinding({ violation: { severity }, outage }: Finding): number {
  if (!isRate(severity)) return (isAboutData(severity) ? DATA_HARM : OTHER_HARM) + fraction(severity.value)
  return outage && outage.successPercent !== null ? lostPercent(outage) : 100 - severity.value
}

/** Worst first: all that concern data, and the worst of the others. */
export function worstFindings(violations: readonly ObjectiveViolation[], worst: Outcome['outage']): Finding[] {
  const findings = violations.map((violation) => ({ violation, outage: outageOf(violation.severity, worst) && worst }))
  // The worst route speaks for all the missed requests, unless its own objective tolerates its outage.
  const sorted = findings
    .filter(({ violation, outage }) => !isRate(violation.severity) || outage || !findings.some((one) => one.outage))
    .sort((a, b) => harmOfFinding(b) - harmOfFinding(a))
  return sorted.slice(0, sorted.filter(({ violation }) => isAboutData(violation.severity)).length + 1)
}

/** Only what the fault caused. */
export function findingsOf(tried: Outcome): Finding[] {
  const { outage, bystander } = tried
  const caused = causedViolations(tried)
  const findings = worstFindings(caused, outage).map((one) => ({ ...one, outage: one.violation.outage ?? one.outage }))
  const surprise = caused.find(({ severity }) => outageOf(severity, bystander))
  if (!bystander || !surprise) return findings
  const addsSomething = (one: Finding) =>
    one.outage ? coversAllRoutes(one.outage) || !isSameRoute(one.outage, bystander) : one.violation !== surprise
  return [{ violation: surprise, outage: bystander }, ...findings.filter(addsSomething)]
}

export const shownViolations = (tried: Outcome): ObjectiveViolation[] => [
  ...new Set(findingsOf(tried).map(({ violation }) => violation)),
]

/** Those of the findings, and that of the worst route, unless the fault adds nothing to it or only other routes miss their objective. */
export function shownOutages(tried: Outcome): NonNullable<Outcome['outage']>[] {
  const { outage, bystander, violations, sameWithoutFault } = tried
  const isUsual = violations.some(
    ({ objective, severity }) => sameWithoutFault.includes(objective) && outageOf(severity, outage),
  )
  const isRepeated = outage && bystander && !coversAllRoutes(outage) && isSameRoute(outage, bystander)
  const rates = causedViolations(tried).filter(({ severity }) => isRate(severity))
  const isBesideThePoint =
    outage &&
    !coversAllRoutes(outage) &&
    rates.length > 0 &&
    !rates.some(({ severity }) => countsRoute(severity.requests, outage))
  const found = findingsOf(tried).map((finding) => finding.outage)
  const shown = new Set([bystander, ...found, isUsual || isRepeated || isBesideThePoint ? null : outage])
  return [...shown].filter((one) => one !== null)
}

/** Leaves out the dead letters that a finding already counts. */
export function shownWarnings(tried: Outcome): Warning[] {
  const isCounted = ({ kind, count }: Warning) =>
    kind === 'droppedMessages' &&
    shownViolations(tried).some(({ severity }) => severity.unit === 'dead-letters' && severity.value === count)
  return warningsOf(tried).filter((warning) => !isCounted(warning))
}

/** The warnings come before the other lines about a case, except for the bystander's, which is the first. */
export function withWarnings<Line>({ bystander }: Outcome, lines: readonly Line[], warnings: readonly Line[]): Line[] {
  return lines.toSpliced(bystander ? 1 : 0, 0, ...warnings)
}
