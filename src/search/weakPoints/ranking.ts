// Puts the worst cases first, for the page and the command alike.
import { nameComponents } from '../../designer/causes/componentNames.ts'
import type { Design, FaultKind } from '../../designer/design.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import type { Fault } from './faults.ts'
import { lostPercent } from './outage.ts'
import { describeWorst } from './tableTexts.ts'
import { CLEAR_POINTS } from './violations.ts'
import type { Case, FaultCase, ObjectiveViolation, SystemCase } from './weakPoints.ts'

type Outcome = Pick<Case, 'verdicts' | 'violations' | 'collapse' | 'outage'>
export type RankedCase = Outcome & Pick<FaultCase, 'component' | 'isStandby' | 'fault' | 'mustSurvive'>
export type RankedSystemCase = Outcome & Pick<SystemCase, 'zone' | 'mustSurvive'>

const COLUMNS: readonly FaultKind[] = ['kill', 'crash', 'slow', 'all-slow', 'cut-off']
/** An objective that is not a rate ranks like the loss of this share of the requests. */
const OTHER_HARM = 25
const COLLAPSE_HARM = 200

const isRate = ({ severity }: ObjectiveViolation): boolean => severity.unit === 'success-percent'

/** Missed requests count as the share that the worst route loses. */
function harmOfViolation(violation: ObjectiveViolation, outage: Outcome['outage']): number {
  const { value } = violation.severity
  // The fraction stays below 1, so it only orders the cases that share a unit.
  if (!isRate(violation)) return OTHER_HARM + value / (value + 1)
  return outage && outage.successPercent !== null ? lostPercent(outage) : 100 - value
}

/** The one that a cell shows. */
export function worstViolation({
  violations,
  outage,
}: Pick<Case, 'violations' | 'outage'>): ObjectiveViolation | undefined {
  return violations.toSorted((a, b) => harmOfViolation(b, outage) - harmOfViolation(a, outage))[0]
}

/** A collapse outweighs a passing failure. */
function harmsOf({ violations, collapse, outage }: Outcome): Record<'requests' | 'other' | 'collapse', number> {
  const largest = (some: readonly ObjectiveViolation[]) =>
    Math.max(0, ...some.map((violation) => harmOfViolation(violation, outage)))
  return {
    requests: largest(violations.filter(isRate)),
    other: largest(violations.filter((violation) => !isRate(violation))),
    collapse: collapse ? COLLAPSE_HARM : 0,
  }
}

/** All that a case suffers, to compare it before and after a change. */
export function harmOf(outcome: Outcome): number {
  const { requests, other, collapse } = harmsOf(outcome)
  return requests + other + collapse
}

/** What a cell shows decides, so that two lesser harms do not add up to outrank a total outage. */
export function byHarm(a: Outcome, b: Outcome): number {
  const shown = (outcome: Outcome) => {
    const { requests, other, collapse } = harmsOf(outcome)
    return Math.max(requests, other) + collapse + (outcome.outage?.isTotal ? 1 : 0)
  }
  return shown(b) - shown(a) || harmOf(b) - harmOf(a)
}

/** The faults that the design must survive come first, and then the worst. */
export function byImportance(a: Outcome & { mustSurvive: boolean }, b: typeof a): number {
  return Number(b.mustSurvive) - Number(a.mustSurvive) || byHarm(a, b)
}

/** Returns the cases worth showing, in order of importance. */
export function rank<Ranked extends RankedCase>(cases: readonly Ranked[]): Ranked[] {
  return cases.filter((one) => !cases.some((other) => repeats(one, other))).sort(byImportance)
}

/** A database's standby has a row of its own. */
export type Row = Pick<RankedCase, 'component' | 'isStandby'>

export const isSameRow = (a: Row, b: Row): boolean => a.component === b.component && a.isStandby === b.isStandby

/** To its callers, a replica that is cut off usually looks like a silent one. */
function repeats(cut: RankedCase, silent: RankedCase): boolean {
  return (
    cut.fault === 'cut-off' &&
    silent.fault === 'crash' &&
    isSameRow(cut, silent) &&
    (silent.mustSurvive || !cut.mustSurvive) &&
    JSON.stringify(cut.verdicts) === JSON.stringify(silent.verdicts) &&
    Math.abs(harmOf(cut) - harmOf(silent)) <= CLEAR_POINTS
  )
}

export function layOut(cases: readonly RankedCase[]): { rows: Row[]; columns: FaultKind[] } {
  const ranked = rank(cases)
  return {
    rows: ranked.filter((one) => ranked.find((other) => isSameRow(one, other)) === one),
    columns: COLUMNS.filter((kind) => ranked.some(({ fault }) => fault === kind)),
  }
}

/** Names the worst of the faults that the design must survive and does not, and says what it does. */
export function summarize(
  design: Design,
  cases: readonly RankedCase[],
  system: readonly RankedSystemCase[],
): { title: LocalizedText; text: LocalizedText } | null {
  const candidates: (Outcome & { readonly mustSurvive: boolean; readonly cause: Fault })[] = [
    ...rank(cases).map((one) => ({
      ...one,
      cause: { component: one.component, kind: one.fault, isStandby: one.isStandby },
    })),
    ...system.map(({ zone, ...one }) => ({
      ...one,
      cause: zone ? ({ kind: 'zone', zone } as const) : ({ kind: 'rolling-restart' } as const),
    })),
  ]
  const [worst] = candidates.filter((one) => one.mustSurvive && one.violations.length > 0).sort(byImportance)
  const violation = worst && worstViolation(worst)
  if (!worst || !violation) return null
  const { title, text } = describeWorst(design, worst.cause, violation.severity, worst)
  return { title: nameComponents(title, design), text: nameComponents(text, design) }
}
