// The kinds of intervention that each tool can add.
import type { InterventionKind } from '../../../sim/intervention.ts'
import { choicesOf, type Tool } from './tools.ts'

const DISK_KINDS: Readonly<Record<string, InterventionKind>> = {
  corrupt: 'diskCorrupt',
  full: 'diskFull',
  slow: 'diskSlow',
}

/** Returns the kinds for the tool's option or, if it has no `choice`, for all its options. */
export function interventionKindsOf({ kind, choice }: Tool): readonly InterventionKind[] {
  if (choice === undefined && choicesOf(kind).length > 0)
    return choicesOf(kind).flatMap((option) => interventionKindsOf({ kind, choice: option }))
  switch (kind) {
    case 'select':
      return []
    case 'slow':
      return [choice === 'once' ? 'slowCall' : 'slow']
    case 'drop':
      return ['drop', 'dropMessage']
    case 'delay':
      return choice === 'reorder' ? ['reorder'] : ['delay', 'delayMessage']
    case 'skew':
      return [choice === 'ahead' || choice === 'behind' ? 'skew' : 'drift']
    case 'disk':
      return [DISK_KINDS[choice ?? ''] ?? 'diskLose']
    default:
      return [kind]
  }
}
