// Summarises an edit by comparing the interventions before and after it, so that it works for every way of editing.
import type { Intervention } from '../../../../sim/intervention.ts'
import { printIntervention } from '../../../../sim/interventions/syntax/print.ts'
import type { LocalizedText } from '../../../../text/localizedText.ts'

export interface EditSummary {
  readonly kind: 'added' | 'changed' | 'removed' | 'undone' | 'redone'
  readonly lines: readonly string[]
  /** The situation that the edit has opened, or its undoing has closed. Its title stands for the lines. */
  readonly situation?: LocalizedText
  /** True if a new fault has cancelled the rest of the script. */
  readonly stopsScript?: true
}

/**
 * Summarises the difference between two lists of interventions, as script lines. Returns null if both have the same
 * lines, for example when only parameters or the order changed.
 */
export function summarizeEdit(
  before: readonly Intervention[],
  after: readonly Intervention[],
  event: 'edited' | 'tookOver' | 'undone' | 'redone',
): EditSummary | null {
  const oldLines = before.map(printIntervention)
  const newLines = after.map(printIntervention)
  const removed = subtract(oldLines, newLines)
  const added = subtract(newLines, oldLines)
  if (removed.length === 0 && added.length === 0) return null
  // For an undo, report the lines that it removed. If it only restored lines, report those.
  if (event === 'undone') return { kind: event, lines: removed.length > 0 ? removed : added }
  const lines = added.length > 0 ? added : removed
  if (event === 'tookOver') return { kind: 'added', lines, stopsScript: true }
  if (event === 'redone') return { kind: event, lines }
  if (added.length === 0 || removed.length === 0) return { kind: added.length > 0 ? 'added' : 'removed', lines }
  return { kind: 'changed', lines }
}

/** Multiset difference: each entry of `others` removes at most one matching line. */
function subtract(lines: readonly string[], others: readonly string[]): string[] {
  const remaining = [...others]
  return lines.filter((line) => {
    const index = remaining.indexOf(line)
    if (index >= 0) remaining.splice(index, 1)
    return index < 0
  })
}
