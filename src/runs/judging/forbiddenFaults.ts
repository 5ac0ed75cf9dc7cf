// Decides which faults a challenge forbids. The judge and every control that injects a fault rely on this one rule.
import type { Challenge } from '../../pattern-api/challenge.ts'
import type { InterventionKind } from '../../sim/intervention.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { type NamedNodes, nodeNamer } from '../../text/nodeNames.ts'

/** An intervention, or as much of one as is known before the user has chosen its time or its target. */
export interface PlannedIntervention {
  readonly kind: InterventionKind
  readonly node?: string
}

const ONLY_SETTINGS: LocalizedText = {
  en: 'In this task, only the settings may change.',
  fr: 'Dans cette tâche, seuls les réglages peuvent changer.',
}

/** Returns the reason why the challenge forbids an intervention, or null if it allows it. */
export function whyForbidden(
  { limits: { kinds, spared = [], settings } }: Challenge,
  { kind, node }: PlannedIntervention,
  topology: NamedNodes,
): LocalizedText | null {
  if (settings) return ONLY_SETTINGS
  if (kind === 'restart' || kind === 'heal') return null
  if (!kinds.includes(kind)) return describeForbiddenKind(kind)
  if (node === undefined || !spared.includes(node)) return null
  return {
    en: `The node “${nodeNamer(topology, 'en')(node)}” is protected in this challenge.`,
    fr: `Le nœud « ${nodeNamer(topology, 'fr')(node)} » est protégé dans ce défi.`,
  }
}

function describeForbiddenKind(kind: InterventionKind): LocalizedText {
  if (kind === 'ask')
    return { en: 'The challenge forbids extra requests.', fr: 'Le défi interdit d’ajouter des requêtes.' }
  if (kind === 'do')
    return { en: 'The challenge forbids operator actions.', fr: 'Le défi interdit les actions d’exploitation.' }
  return { en: 'The challenge forbids this fault.', fr: 'Le défi interdit cette panne.' }
}
