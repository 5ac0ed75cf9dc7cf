// Turns the fields of the form that adjusts a fault into an edit of the run, or into the error to show.
import { findChallenge } from '../../../../pattern-api/challenge.ts'
import type { Pattern } from '../../../../pattern-api/definePattern.ts'
import { challengeRun } from '../../../../pattern-api/initialRuns.ts'
import { subtractInterventions } from '../../../../runs/judging/challengeRules.ts'
import { groupLines } from '../../../../session/changes.ts'
import { validateEdit } from '../../../../session/edits.ts'
import { type Intervention, type LinkSelector, startTime, withStartTime } from '../../../../sim/intervention.ts'
import { TIME } from '../../../../sim/interventions/ranges.ts'
import type { Run } from '../../../../sim/run.ts'
import { US_PER_MS, US_PER_S } from '../../../../sim/time.ts'
import { parseNumber } from '../../../../text/interfaceFormats.ts'
import { withoutUnit } from '../../../ui/commands/numberRange.ts'
import type { Messages } from '../../../ui/i18n/allTexts.ts'
import { simplifyError } from '../../../ui/notices/reportProblems.ts'
import { amountOf, type Quantity } from './amounts.ts'
import { adjustTexts } from './texts.ts'

export type NumberFieldName = 'amount' | 'start' | 'duration'

/** The form's fields, as typed. A fault without an end has an empty duration. */
export interface FaultDraft extends Readonly<Record<NumberFieldName, string>> {
  readonly link: LinkSelector | null
}

export interface DraftError {
  readonly why: string
  /** Absent if no single field is at fault. */
  readonly field?: NumberFieldName
}

interface Context {
  readonly run: Run
  readonly pattern: Pattern
  readonly m: Messages
}

/** In a challenge, only the learner's own lines may change. */
export function adjustableLines(run: Run, pattern: Pattern): readonly Intervention[] {
  const challenge = findChallenge(pattern, run.challenge)
  return subtractInterventions(run.interventions, challenge ? challengeRun(pattern, challenge).interventions : [])
}

export function draftOf(line: Intervention, { format }: Messages): FaultDraft {
  const amount = amountOf(line)
  return {
    amount: amount ? format.field(amount.value / amount.scale) : '',
    start: format.field(startTime(line) / US_PER_S),
    duration: 'from' in line && line.to !== undefined ? format.field((line.to - line.from) / US_PER_S) : '',
    link: 'link' in line ? line.link : null,
  }
}

/** Returns the run with its `line` changed, and the line's new start (µs). No other line is ever lost. */
export function adjustFault(
  line: Intervention,
  draft: FaultDraft,
  context: Context,
): { readonly run: Run; readonly startUs: number } | DraftError {
  const { run, pattern, m } = context
  const adjusted = readDraft(line, draft, context)
  if ('why' in adjusted) return adjusted
  const startUs = startTime(adjusted)
  // The crash and the restart that come with the loss of a disk move with it.
  const followers = groupLines(run.interventions, run).find(({ main }) => main === line)?.lines ?? []
  const interventions = run.interventions.map((other) => {
    if (other === line) return adjusted
    return followers.includes(other) ? withStartTime(other, startTime(other) + startUs - startTime(line)) : other
  })
  const validation = validateEdit(run, { ...run, interventions }, pattern)
  if ('problems' in validation)
    return { why: validation.problems.map(({ why }) => simplifyError(why)[m.language])[0] ?? '' }
  if (validation.dropped.length > 0) return { field: 'start', why: adjustTexts[m.language].breaksOrder }
  return { run: validation.run, startUs }
}

function readDraft(line: Intervention, draft: FaultDraft, { run, m }: Context): Intervention | DraftError {
  const read = (field: NumberFieldName, quantity: Quantity): number | DraftError => {
    const value = readQuantity(draft[field], quantity, m)
    return typeof value === 'string' ? { field, why: value } : value
  }
  const seconds = (low: number, high: number): Quantity => ({ unit: 's', scale: US_PER_S, range: { low, high } })
  let adjusted = line

  const amount = amountOf(line)
  if (amount) {
    const value = read('amount', amount)
    if (typeof value !== 'number') return value
    adjusted = { ...adjusted, [amount.key]: value }
  }
  if ('link' in adjusted && draft.link) adjusted = { ...adjusted, link: draft.link }

  const start = read('start', seconds(0, run.until))
  if (typeof start !== 'number') return start
  if (start !== startTime(line)) adjusted = withStartTime(adjusted, start)
  if (!('from' in adjusted)) return adjusted

  const { to: _, ...endless } = adjusted
  if (draft.duration.trim() === '') return endless
  const duration = read('duration', seconds(US_PER_MS, TIME.high))
  return typeof duration === 'number' ? { ...endless, to: start + duration } : duration
}

/** Returns the stored value, or an error message. People may type "+2 s", "×4" or "0,5". */
function readQuantity(
  typed: string,
  { unit, range, scale }: Quantity,
  { parameters, format }: Messages,
): number | string {
  const number = parseNumber(withoutUnit(typed.replace(/^\s*[+x×]|[x×]\s*$/gi, ''), unit))
  if (Number.isNaN(number)) return parameters.notNumber
  // Times are whole microseconds.
  const value = scale === 1 ? number : Math.round(number * scale)
  const isInRange = value >= range.low && value <= range.high
  return isInRange ? value : parameters.outOfRange(format.number(range.low / scale), format.number(range.high / scale))
}
