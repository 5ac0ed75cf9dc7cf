// The settings in which two compared runs differ, with their titles and values for display.

import type { Pattern } from '../../../pattern-api/definePattern.ts'
import type { Parameter } from '../../../pattern-api/parameter.ts'
import { resolveSettings } from '../../../pattern-api/settings.ts'
import type { Comparison } from '../../../runs/comparison.ts'
import { patternFor } from '../../../runs/subjects/designOfRun.ts'
import type { ParameterValue, Run } from '../../../sim/run.ts'
import type { Messages } from '../../ui/i18n/allTexts.ts'
import { formatParameterValue, shortTitle } from './formatParameter.ts'

/** A setting in which two runs can differ: a parameter or the variant. */
export type SettingField = { readonly kind: 'variant' } | { readonly kind: 'parameter'; readonly parameter: Parameter }

/** The runs can also differ in their design or, in an exercise, in whether the learner's program plays. */
export type ComparedField = SettingField | { readonly kind: 'program' } | { readonly kind: 'design' }

export function comparedFieldsOf(
  { variant, parameters, builtIn, design }: Comparison,
  pattern: Pattern,
): readonly ComparedField[] {
  const compared = pattern.parameters.filter(({ id }) => parameters[id] !== undefined)
  const fields = compared.map((parameter): ComparedField => ({ kind: 'parameter', parameter }))
  if (builtIn) fields.unshift({ kind: 'program' })
  if (design) fields.unshift({ kind: 'design' })
  return variant === undefined ? fields : [{ kind: 'variant' }, ...fields]
}

/** Returns the parameter's id, or else the kind of field. */
export function fieldId(field: ComparedField): string {
  return field.kind === 'parameter' ? field.parameter.id : field.kind
}

export function comparedFieldTitle(field: SettingField, m: Messages): string {
  return field.kind === 'variant' ? m.parameters.variant : field.parameter.title[m.language]
}

export function fieldValue(run: Run, field: SettingField, pattern: Pattern): ParameterValue {
  if (field.kind === 'variant') return run.variant
  return resolveSettings(pattern, run.variant, run.parameters)[field.parameter.id] ?? field.parameter.default
}

/** Returns a label for the field's value in `run`, such as "Circuit breaker: off" or "Raft". */
function fieldLabel(run: Run, field: ComparedField, pattern: Pattern, m: Messages): string {
  if (field.kind === 'program') return run.program === undefined ? m.compare.builtIn : m.compare.program
  if (field.kind === 'design') return patternFor(run, pattern).card.title[m.language]
  const value = fieldValue(run, field, pattern)
  if (field.kind === 'variant') return pattern.variants.find(({ id }) => id === value)?.title[m.language] ?? run.variant
  return m.branches.parameter(shortTitle(comparedFieldTitle(field, m)), formatParameterValue(field.parameter, value, m))
}

/** Lists the compared fields with their values in `run`. */
export function describeSettings(run: Run, fields: readonly ComparedField[], pattern: Pattern, m: Messages): string {
  return fields.map((field) => fieldLabel(run, field, pattern, m)).join(', ')
}

export interface SideNames {
  readonly open: string
  readonly twin: string
}

/** Names two runs by what differs between them. If that gives the same name twice, the twin's is numbered. */
export function nameSides(run: Run, twinRun: Run, comparison: Comparison, pattern: Pattern, m: Messages): SideNames {
  const fields = comparedFieldsOf(comparison, pattern)
  const nameOf = (side: Run) => describeSettings(side, fields, pattern, m) || pattern.card.title[m.language]
  const isAttempt = run.challenge !== undefined && comparison.design !== undefined
  const [open, twin] = [isAttempt ? m.compare.attempt : nameOf(run), nameOf(twinRun)]
  return { open, twin: twin === open ? `${twin} (2)` : twin }
}

/** Describes the twin's settings as a phrase: "without “Circuit breaker”", "with “Nodes: 7”". */
export function describeTwin(twin: Run, fields: readonly ComparedField[], pattern: Pattern, m: Messages): string {
  const parts = fields.map((field) => {
    if (field.kind === 'program') return m.compare.withBuiltIn
    if (field.kind === 'design') return m.compare.withOtherDesign
    if (field.kind === 'variant' || field.parameter.kind !== 'switch')
      return m.compare.withLabel(fieldLabel(twin, field, pattern, m))
    const title = shortTitle(comparedFieldTitle(field, m))
    return fieldValue(twin, field, pattern) === true ? m.compare.withLabel(title) : m.compare.without(title)
  })
  return m.format.list(parts)
}
