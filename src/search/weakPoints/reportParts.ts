// What the report in a terminal and the Markdown report have in common, as plain text.
import { FAULT_NAMES } from '../../designer/kindNames.ts'
import { printTime } from '../../sim/interventions/syntax/print.ts'
import { US_PER_MS } from '../../sim/time.ts'
import { formatClockSeconds } from '../../text/durations.ts'
import type { Language } from '../../text/localizedText.ts'
import { FAULT_FROM_US, FAULT_TO_US, SLOWDOWN } from './faults.ts'
import { layOut, worstViolation } from './ranking.ts'
import { weakPointsTexts } from './reportTexts.ts'
import { describeSeverity } from './tableTexts.ts'
import { type Case, type FaultCase, idsWith, type Remedy, type WeakPoints } from './weakPoints.ts'

interface FaultTable {
  readonly caption: string
  readonly columns: readonly string[]
  /** A cell is null if its fault does not apply to the row. */
  readonly rows: readonly { readonly id: string; readonly cells: readonly (Record<'text' | 'link', string> | null)[] }[]
  readonly notes: readonly string[]
}

export function faultTableOf(faults: readonly FaultCase[], language: Language): FaultTable {
  const texts = weakPointsTexts[language]
  const { rows, columns } = layOut(faults)
  const cellAt = (id: string, kind: FaultCase['fault']) => {
    const found = faults.find(({ component, fault }) => component === id && fault === kind)
    if (!found) return null
    const cell = formatCell(found, language) + (found.collapse ? ' ∞' : '')
    return { text: found.mustSurvive ? cell : `(${cell})`, link: found.link }
  }
  return {
    caption: texts.table(printTime(FAULT_FROM_US), printTime(FAULT_TO_US), SLOWDOWN),
    columns: columns.map((kind) => FAULT_NAMES[kind][language]),
    rows: rows.map((id) => ({ id, cells: columns.map((kind) => cellAt(id, kind)) })),
    notes: [texts.legend, ...(faults.every(({ mustSurvive }) => mustSurvive) ? [] : [texts.parentheses])],
  }
}

/** Only a run that tested every objective gets a tick. */
export function formatCell(tried: Case, language: Language): string {
  const { notTested } = weakPointsTexts[language]
  const worst = worstViolation(tried)
  const untested = idsWith('untested', tried)
  if (worst) return `✗ ${describeSeverity(worst.severity).short[language]}`
  if (untested.length > 0) return `– ${notTested(untested.join(', '))}`
  return idsWith('held', tried).length > 0 ? '✓' : '–'
}

export function hasDetails({ violations, limit, collapse }: Case): boolean {
  return violations.length > 0 || limit !== null || collapse !== null
}

export function formatStepTime(atMs: number, language: Language): string {
  return formatClockSeconds(Math.round(atMs * US_PER_MS))[language]
}

export function describeRemedy({ text, effect }: Remedy, language: Language): string {
  return `${text[language]} ${effect[language]}`.trim()
}

export function formatConclusion({ verdict, withoutFaults, faults }: WeakPoints, language: Language): string {
  const texts = weakPointsTexts[language]
  const required = faults.filter(({ mustSurvive }) => mustSurvive)
  if (withoutFaults.violations.length > 0) return `✗ ${texts.fixBaselineFirst}`
  const failedCount = required.filter(({ violations }) => violations.length > 0).length
  if (verdict === 'violated') return `✗ ${texts.missed(failedCount, required.length)}`
  return verdict === 'held' ? `✓ ${texts.met(required.length)}` : `– ${texts.inconclusive}`
}
