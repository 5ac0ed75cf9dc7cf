// Puts the worst cases first, for the page and the command alike.
import { nameComponents } from '../../designer/causes/componentNames.ts'
import type { Design, FaultKind } from '../../designer/design.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import type { Fault } from './faults.ts'
import { describeWorst } from './tableTexts.ts'
import { CLEAR_POINTS } from './violations.ts'
import type { Case, FaultCase, ObjectiveViolation, SystemCase } from './weakPoints.ts'

type Outcome = Pick<Case, 'verdicts' | 'violations' | 'collapse' | 'outageMs'>
export type RankedCase = Outcome & Pick<FaultCase, 'component' | 'fault' | 'mustSurvive'>
export type RankedSystemCase = Outcome & Pick<SystemCase, 'zone' | 'mustSurvive'>

const COLUMNS: readonly FaultKind[] = ['kill', 'crash', 'slow', 'all-slow', 'cut-off']
/** An objective that is not a rate ranks like the loss of this share of the requests. */
const OTHER_HARM = 25
const COLLAPSE_HARM = 200
/** An outage that the design ends by itself counts for this share of one that lasts as long as its fault. */
const HEALED_SHARE = 0.5

function harmOfViolation({ severity: { unit, value } }: ObjectiveViolation): number {
  // The fraction stays below 1, so it only orders the cases that share a unit.
  return unit === 'success-percent' ? 100 - value : OTHER_HARM + value / (value + 1)
}

/** The one that a cell shows. */
export function worstViolation({ violations }: Pick<Case, 'violations'>): ObjectiveViolation | undefined {
  return violations.toSorted((a, b) => harmOfViolation(b) - harmOfViolation(a))[0]
}

/** The share of requests that the worst window loses, plus any other harm. A collapse outweighs a passing failure. */
export function harmOf({ violations, collapse, outageMs }: Outcome): number {
  const rates = violations.filter(({ severity }) => severity.unit === 'success-percent')
  const others = violations.filter((violation) => !rates.includes(violation))
  return (
    Math.max(0, ...rates.map(harmOfViolation)) * (outageMs === null ? 1 : HEALED_SHARE) +
    Math.max(0, ...others.map(harmOfViolation)) +
    (collapse ? COLLAPSE_HARM : 0)
  )
}

/** Returns the cases worth showing, worst first. The components whose faults are all accepted come last. */
export function rank<Ranked extends RankedCase>(cases: readonly Ranked[]): Ranked[] {
  const required = new Set(cases.filter(({ mustSurvive }) => mustSurvive).map(({ component }) => component))
  return cases
    .filter((one) => !cases.some((other) => repeats(one, other)))
    .sort(
      (a, b) =>
        Number(required.has(b.component)) - Number(required.has(a.component)) ||
        harmOf(b) - harmOf(a) ||
        Number(b.mustSurvive) - Number(a.mustSurvive),
    )
}

/** To its callers, a replica that is cut off usually looks like a silent one. */
function repeats(cut: RankedCase, silent: RankedCase): boolean {
  return (
    cut.fault === 'cut-off' &&
    silent.fault === 'crash' &&
    cut.component === silent.component &&
    (silent.mustSurvive || !cut.mustSurvive) &&
    JSON.stringify(cut.verdicts) === JSON.stringify(silent.verdicts) &&
    Math.abs(harmOf(cut) - harmOf(silent)) <= CLEAR_POINTS
  )
}

export function layOut(cases: readonly RankedCase[]): { rows: string[]; columns: FaultKind[] } {
  const ranked = rank(cases)
  return {
    rows: [...new Set(ranked.map(({ component }) => component))],
    columns: COLUMNS.filter((kind) => ranked.some(({ fault }) => fault === kind)),
  }
}

/** Names the worst weak point, and says what its fault does. A rolling restart only counts if it must be survived. */
export function summarize(
  design: Design,
  cases: readonly RankedCase[],
  system: readonly RankedSystemCase[],
): { title: LocalizedText; text: LocalizedText } | null {
  const candidates: (Outcome & { readonly cause: Fault })[] = [
    ...rank(cases)
      .filter(({ violations }) => violations.length > 0)
      .slice(0, 1)
      .map((one) => ({ ...one, cause: { component: one.component, kind: one.fault } })),
    ...system
      .filter(({ zone, mustSurvive }) => zone || mustSurvive)
      .map(({ zone, ...one }) => ({
        ...one,
        cause: zone ? ({ kind: 'zone', zone } as const) : ({ kind: 'rolling-restart' } as const),
      })),
  ]
  const [worst] = candidates.sort((a, b) => harmOf(b) - harmOf(a))
  const violation = worst && worstViolation(worst)
  if (!worst || !violation) return null
  const { title, text } = describeWorst(design, worst.cause, violation.severity, worst)
  return { title: nameComponents(title, design), text: nameComponents(text, design) }
}
