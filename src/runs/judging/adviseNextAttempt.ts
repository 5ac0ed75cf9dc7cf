// Says what to change after a failed attempt. It only suggests what the challenge's limits allow.
import type { Challenge } from '../../pattern-api/challenge.ts'
import type { Intervention } from '../../sim/intervention.ts'
import { isFault } from '../../sim/interventionCategory.ts'
import type { Topology } from '../../sim/model.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { joinWithOr } from '../../text/sentences.ts'

const OTHER_KIND = { en: 'another kind of fault', fr: 'un autre type de panne' }
const STRONGER = { en: 'a stronger fault', fr: 'une panne plus forte' }
const OTHER_TARGET = { en: 'another target', fr: 'une autre cible' }
const OTHER_MOMENT = { en: 'another moment', fr: 'un autre moment' }

export function adviseNextAttempt(
  { limits: { kinds, spared = [] } }: Challenge,
  added: readonly Intervention[],
  { nodes }: Topology,
): LocalizedText {
  const hasOtherKind = kinds.some((kind) => isFault({ kind }) && !added.some((tried) => tried.kind === kind))
  const hasOtherTarget = added.some((tried) => {
    if ('node' in tried) return nodes.some(({ id }) => id !== tried.node && !spared.includes(id))
    if ('link' in tried || 'groups' in tried) return nodes.length > 2
    return 'message' in tried
  })
  const changes = [
    ...(hasOtherKind ? [OTHER_KIND] : []),
    ...(added.some(canBeStronger) ? [STRONGER] : []),
    ...(hasOtherTarget ? [OTHER_TARGET] : []),
    OTHER_MOMENT,
  ]
  const { en, fr } = joinWithOr(changes)
  return { en: `Try ${en}.`, fr: `Essayez ${fr}.` }
}

function canBeStronger(fault: Intervention): boolean {
  return 'percent' in fault ? fault.percent < 100 : 'factor' in fault || 'byUs' in fault || 'rate' in fault
}
