// Describes faults and repairs in whole sentences, for captions and for the steps of an explanation. The sentences
// mention nodes (`@n1`), and `nodes` are those of the run.
import { formatClockSeconds } from '../../../text/durations.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { mention, mentionAll, mentionLabel } from '../../../text/mentions.ts'
import type { Intervention } from '../../intervention.ts'
import type { NodeSpec } from '../../model.ts'
import { renameNodes } from '../renameNodes.ts'
import { type FaultOrRepair, KIND_WORDING, wordingOfKind } from './kinds.ts'
import { findSideWithSpares } from './sides.ts'

/** One sentence that also says when the fault ends. */
export function describeFault(fault: Intervention, nodes: readonly NodeSpec[]): LocalizedText {
  if (!isFaultOrRepair(fault)) return KIND_WORDING[fault.kind].name
  const start = startSentence(fault, nodes)
  if (!('from' in fault) || fault.to === undefined) return start
  const end = formatClockSeconds(fault.to)
  return { en: `${start.en.slice(0, -1)}, until ${end.en}.`, fr: `${start.fr.slice(0, -1)}, jusqu’à ${end.fr}.` }
}

/** Returns null if this kind of fault has no caption. */
export function describeFaultStart(fault: Intervention, nodes: readonly NodeSpec[]): LocalizedText | null {
  return hasCaption(fault) ? startSentence(fault, nodes) : null
}

export const hasCaption = (line: Intervention): line is FaultOrRepair =>
  isFaultOrRepair(line) && wordingOfKind(line).hasCaption

/** Returns null if this kind of fault does not last, or is only ended by another line. */
export function describeFaultEnd(fault: Intervention, duration: LocalizedText): LocalizedText | null {
  return isFaultOrRepair(fault) ? (wordingOfKind(fault).end?.(renameNodes(fault, mention), duration) ?? null) : null
}

/** The same for all faults on the same thing, which is only back to normal once the last has ended. */
export const endingOf = (fault: Intervention): string | undefined => describeFaultEnd(fault, { en: '', fr: '' })?.en

function startSentence(fault: FaultOrRepair, nodes: readonly NodeSpec[]): LocalizedText {
  const isolation = fault.kind === 'partition' && describeIsolation(fault.groups, nodes)
  // A partition lists its nodes, so they get no article.
  const named = renameNodes(fault, fault.kind === 'partition' ? mentionLabel : mention)
  return isolation || wordingOfKind(named).start(named)
}

/** Leaves a group unnamed if it is all the other nodes: the one with spare nodes, or else the largest. */
function describeIsolation(groups: readonly (readonly string[])[], nodes: readonly NodeSpec[]): LocalizedText | null {
  const [largest = [], next = []] = groups.toSorted((a, b) => b.length - a.length)
  const rest = findSideWithSpares(groups, nodes) ?? (largest.length > next.length ? largest : undefined)
  const listed = groups.flat()
  if (!rest || nodes.some(({ id, isAttached }) => !isAttached && !listed.includes(id))) return null
  const sides = groups.filter((group) => group !== rest).map((group) => mentionAll(group))
  const [en, fr] = [sides.map((side) => side.en), sides.map((side) => side.fr)]
  if (sides.length === 1)
    return {
      en: `A network partition separates ${en[0]} from the other nodes.`,
      fr: `Une partition réseau sépare ${fr[0]} des autres nœuds.`,
    }
  return {
    en: `A network partition forms ${groups.length} groups: ${en.join('; ')}; and the other nodes.`,
    fr: `Une partition réseau forme ${groups.length} groupes\u202f: ${fr.join('\u202f; ')}\u202f; et les autres nœuds.`,
  }
}

function isFaultOrRepair(intervention: Intervention): intervention is FaultOrRepair {
  return intervention.kind !== 'ask' && intervention.kind !== 'do'
}
