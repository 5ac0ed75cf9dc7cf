// Describes faults and repairs in whole sentences, for captions and for the steps of an explanation.
import { formatClockSeconds, formatDuration } from '../../../text/durations.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { mention, mentionLabel } from '../../../text/mentions.ts'
import type { Intervention } from '../../intervention.ts'
import { renameNodes } from '../renameNodes.ts'
import { type FaultOrRepair, KIND_WORDING, wordingOfKind } from './kinds.ts'

/** One sentence that also says when the fault ends. Its nodes are mentions (`@n1`). */
export function describeFault(intervention: Intervention): LocalizedText {
  if (!isFaultOrRepair(intervention)) return KIND_WORDING[intervention.kind].name
  const fault = withMentions(intervention)
  const start = wordingOfKind(fault).start(fault, formatDuration(0))
  if (!('from' in fault) || fault.to === undefined) return start
  const end = formatClockSeconds(fault.to)
  return { en: `${start.en.slice(0, -1)}, until ${end.en}.`, fr: `${start.fr.slice(0, -1)}, jusqu’à ${end.fr}.` }
}

/** Returns null if this kind of fault has no caption. `partitionDuration` is used only for `heal`. */
export function describeFaultStart(fault: Intervention, partitionDuration: LocalizedText): LocalizedText | null {
  if (!isFaultOrRepair(fault)) return null
  const { hasCaption, start } = wordingOfKind(fault)
  return hasCaption ? start(fault, partitionDuration) : null
}

/** Returns null if the end of this kind of fault has no caption. */
export function describeFaultEnd(fault: Intervention, duration: LocalizedText): LocalizedText | null {
  return isFaultOrRepair(fault) ? (wordingOfKind(fault).end?.(fault, duration) ?? null) : null
}

/** Replaces the ids of the nodes with mentions. A partition lists its nodes, so they get no article. */
export function withMentions<Fault extends Intervention>(fault: Fault): Fault {
  return renameNodes(fault, fault.kind === 'partition' ? mentionLabel : mention)
}

function isFaultOrRepair(intervention: Intervention): intervention is FaultOrRepair {
  return intervention.kind !== 'ask' && intervention.kind !== 'do'
}
