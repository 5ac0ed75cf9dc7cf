// Lists what the user has changed since a run was opened, each change with the edit that takes it back.
import type { Pattern } from '../pattern-api/definePattern.ts'
import { appliesToVariant, resolveSettings } from '../pattern-api/settings.ts'
import { twinOf } from '../runs/comparison.ts'
import { isSameUpToEnd } from '../runs/scripts/situationOf.ts'
import { type Intervention, startTime } from '../sim/intervention.ts'
import { groupDiskLosses, type LineGroup } from '../sim/interventions/diskLoss.ts'
import type { ParameterValue, Run, Settings } from '../sim/run.ts'
import { type Edit, newInterventions, removeLines, setParameter, setVariant } from './edits.ts'

export type Change = { readonly revert: Edit } & (
  | { readonly kind: 'variant' | 'seed' }
  | { readonly kind: 'parameter'; readonly id: string; readonly value: ParameterValue }
  | { readonly kind: 'added'; readonly line: Intervention }
  /** The lines of the original script that are gone. */
  | { readonly kind: 'removed'; readonly lines: readonly Intervention[] }
)

export function listChanges(opened: Run, run: Run, pattern: Pattern): Change[] {
  const changes = [...listSettings(opened, run, pattern), ...listLines(opened, run)]
  // Without its last change, the run also gets its length back, and so is the original again.
  const restoringLength =
    (revert: Edit): Edit =>
    (current) => {
      const reverted = revert(current)
      return isSameUpToEnd(reverted, opened, pattern) ? { ...reverted, until: opened.until } : reverted
    }
  return changes.map((change) => ({ ...change, revert: restoringLength(change.revert) }))
}

/** The settings that the user started from. What a change of variant does to them is not a change of its own. */
export function originalSettingsOf(opened: Run, { variant }: Run, pattern: Pattern): Settings {
  return resolveSettings(pattern, variant, setVariant(pattern, variant)(opened).parameters)
}

function listSettings(opened: Run, run: Run, pattern: Pattern): Change[] {
  const original = originalSettingsOf(opened, run, pattern)
  const restoreVariant: Edit = (current) => {
    const { parameters } = twinOf(current, { variant: opened.variant, parameters: {} }, pattern)
    return { ...current, variant: opened.variant, parameters: { ...opened.parameters, ...parameters } }
  }
  const changes: Change[] = run.variant === opened.variant ? [] : [{ kind: 'variant', revert: restoreVariant }]
  const settings = resolveSettings(pattern, run.variant, run.parameters)
  // A story's step can hold a setting that only its other steps use.
  for (const { id } of pattern.parameters.filter((parameter) => appliesToVariant(parameter, run.variant))) {
    const [before, value] = [original[id], settings[id]]
    if (before !== undefined && value !== undefined && before !== value)
      changes.push({ kind: 'parameter', id, value, revert: setParameter(pattern, id, before) })
  }
  if (run.seed !== opened.seed) changes.push({ kind: 'seed', revert: (current) => ({ ...current, seed: opened.seed }) })
  return changes
}

/** Groups the lines that one gesture adds. In a challenge, a gesture adds only one. */
export function groupLines(lines: readonly Intervention[], { challenge }: Run): LineGroup[] {
  return challenge === undefined ? groupDiskLosses(lines) : lines.map((main) => ({ main, lines: [main] }))
}

function listLines(opened: Run, run: Run): Change[] {
  const own = newInterventions(opened, run)
  const added = groupLines(
    own.toSorted((a, b) => startTime(a) - startTime(b)),
    run,
  ).map(({ main, lines }): Change => ({ kind: 'added', line: main, revert: removeLines(lines) }))
  const lines = newInterventions(run, opened)
  const revert: Edit = (current) => ({ ...current, interventions: [...opened.interventions, ...own] })
  return lines.length > 0 ? [...added, { kind: 'removed', lines, revert }] : added
}
