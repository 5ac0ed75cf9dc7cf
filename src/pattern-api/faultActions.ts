// Finds the operator actions that a pattern's roles declare to be faults.
import type { Intervention } from '../sim/intervention.ts'
import { categoryOf, isFault } from '../sim/interventionCategory.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import type { Pattern } from './definePattern.ts'

/** Returns undefined for any line that is not such an action. */
export function describeFaultAction(line: Intervention, { roles }: Pattern): LocalizedText | undefined {
  if (line.kind !== 'do') return undefined
  return Object.values(roles).flatMap(({ faultActions }) => faultActions?.[line.action]?.(line.node) ?? [])[0]
}

export function isFaultIn(pattern: Pattern, line: Intervention): boolean {
  return isFault(line) || describeFaultAction(line, pattern) !== undefined
}

export function isFaultOrRepairIn(pattern: Pattern, line: Intervention): boolean {
  return isFaultIn(pattern, line) || categoryOf(line) === 'repair'
}
