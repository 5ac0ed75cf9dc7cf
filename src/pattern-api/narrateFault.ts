import type { Intervention } from '../sim/intervention.ts'
import { describeFault } from '../sim/interventions/wording/describeFault.ts'
import type { NodeSpec } from '../sim/model.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import { resolveMentions } from '../text/mentions.ts'
import type { Pattern } from './definePattern.ts'
import { describeFaultAction } from './faultActions.ts'

/** Tells any fault or repair in a sentence, with the names of the run's nodes. */
export function narrateFault(line: Intervention, pattern: Pattern, nodes: readonly NodeSpec[]): LocalizedText {
  return resolveMentions(describeFaultAction(line, pattern) ?? describeFault(line, nodes), { nodes })
}
