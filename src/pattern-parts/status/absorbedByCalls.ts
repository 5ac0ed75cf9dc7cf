// Why a fault does no harm in a system of callers and servers. See `absorbs` in pattern-api/status.ts.
import type { Present } from '../../pattern-api/status.ts'
import type { InterventionKind } from '../../sim/intervention.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { ONLY_TIMEOUTS, type Reasons, SECOND_RESPONSE } from './absorbed.ts'

/** The marks judge a clock whose rate is further than this from the true one. */
const MILD_DRIFT = 0.25

const UNUSED = { en: 'no request goes that way', fr: 'aucune requête ne passe par là' }
const NO_WRITES = { en: 'requests write nothing to it', fr: 'les requêtes n’y écrivent rien' }
const USUAL: Reasons = {
  duplicate: SECOND_RESPONSE,
  drift: { en: 'no request’s timeout depends on it', fr: 'aucun timeout de requête n’en dépend' },
  skew: { en: 'no node reads the time of day', fr: 'aucun nœud ne lit l’heure' },
  diskFull: NO_WRITES,
  diskSlow: NO_WRITES,
  traffic: { en: 'no server is overloaded', fr: 'aucun serveur n’est surchargé' },
}

/** For the faults that the rules have not found on any route. */
export const offRoute = (reason: LocalizedText = UNUSED): Reasons => ({
  slow: reason,
  delay: reason,
  drop: reason,
  fail: reason,
})

/** The `callers` set timeouts on requests, and the `writers` use their disk to serve them. */
export function absorbedByCalls(callers: readonly string[], writers: readonly string[] = [], own: Reasons = {}) {
  const reasons = { ...USUAL, ...own }
  return (
    kind: InterventionKind,
    node = '',
    { faults, isRunning }: Pick<Present, 'faults' | 'isRunning'>,
  ): LocalizedText | undefined => {
    if ((kind === 'diskFull' || kind === 'diskSlow') && writers.includes(node) && isRunning(node)) return undefined
    if (kind !== 'drift') return reasons[kind]
    if (Math.abs((faults.drift[node] ?? 1) - 1) > MILD_DRIFT) return undefined
    return callers.includes(node) ? ONLY_TIMEOUTS : reasons.drift
  }
}
