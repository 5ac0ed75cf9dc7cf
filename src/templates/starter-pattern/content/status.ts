// The status: one sentence about the present. The first case that applies wins, so the worst comes first.
import type { Present, Status, StatusRules } from '../../../pattern-api/status.ts'
import { strainStatus } from '../../../pattern-parts/status/formulas.ts'
import { findObstacle } from '../../../pattern-parts/status/obstacles.ts'
import { say } from '../../../pattern-parts/status/say.ts'
import { findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'
import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import type { StarterPatternSettings } from '../parameters.ts'

export function statusRules(settings: StarterPatternSettings): StatusRules {
  return { examines: STRAINS, status: (present) => statusOf(present, settings) }
}

function statusOf(present: Present, settings: StarterPatternSettings): Status {
  const obstacle = findObstacle(present, 'client', 'store')
  if (obstacle)
    return say(
      'stopped',
      `${obstacle.en}, and there is no other copy of the value, so every request times out.`,
      `${obstacle.fr}, et la valeur n’a pas d’autre copie, donc chaque requête expire.`,
    )
  const strain = findStrain(present, ['client', 'store'])
  const isNearTimeout = 2 * (maxLatencyMs(settings) + (strain?.delayMs ?? 0)) >= settings.callTimeout
  if (strain) return strainStatus(strain, isNearTimeout)
  if (isNearTimeout)
    return say(
      null,
      'A round trip can outlast the timeout, so requests may fail.',
      'Un aller-retour peut dépasser le timeout, donc des requêtes risquent d’échouer.',
    )
  if (present.nodes.store?.state === 'unsynced')
    return say(
      'working',
      '@store has acknowledged a write that is not on disk yet, so a crash would lose it.',
      '@store a confirmé une écriture qui n’est pas encore sur le disque\u00a0: un crash la ferait disparaître.',
    )
  return say('working', '@store responds, and has synced its disk.', '@store répond, et son disque est synchronisé.')
}
