// The status: one sentence about the present. The first case that applies wins, so the worst comes first.

import { counting, say } from '../../../pattern-api/say.ts'
import type { Present, Ruling, StatusRules } from '../../../pattern-api/status.ts'
import { absorbing, ONLY_TIMEOUTS } from '../../../pattern-parts/status/absorbed.ts'
import { findNoReply } from '../../../pattern-parts/status/obstacles.ts'
import { describeStrain, findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted } from '../../../text/sentences.ts'
import type { StarterPatternSettings } from '../parameters.ts'

/** The writes that are only in the store's memory, and those that a crash has erased from it. */
interface Writes {
  readonly unsynced: number
  readonly lost: number
}

const writesFold: TraceFold<Writes> = {
  start: { unsynced: 0, lost: 0 },
  next(writes, event) {
    if (event.type === 'disk.written') return { ...writes, unsynced: writes.unsynced + 1 }
    if (event.type === 'disk.synced') return { ...writes, unsynced: 0 }
    const isCrash = event.type === 'node.crashed' && event.node === 'store'
    return isCrash ? { unsynced: 0, lost: writes.lost + writes.unsynced } : writes
  },
}

export function statusRules({ syncFirst }: StarterPatternSettings): StatusRules<Writes> {
  return {
    fold: writesFold,
    examines: STRAINS,
    // Each reason follows the name of its fault and "but".
    absorbs: absorbing({
      duplicate: { en: 'a copy only repeats the same request', fr: 'une copie ne fait que répéter la même requête' },
      drift: ONLY_TIMEOUTS,
      traffic: { en: '@store answers each request immediately', fr: '@store répond aussitôt à chaque requête' },
    }),
    // A store that syncs first has not acknowledged the writes that it loses.
    findLoss: ({ folded: { lost } }) => (lost > 0 && !syncFirst ? describeLostWrites(lost) : undefined),
    status: statusOf,
  }
}

function describeLostWrites(count: number): LocalizedText {
  return counted(
    count,
    ['# acknowledged write was lost', '# acknowledged writes were lost'],
    ['# écriture confirmée a été perdue', '# écritures confirmées ont été perdues'],
  )
}

function statusOf(present: Present): Ruling {
  const obstacle = findNoReply(present, 'client', 'store')
  if (obstacle)
    return say(
      'stopped',
      `${obstacle.en}, and there is no other copy of the value, so every request times out.`,
      `${obstacle.fr}, et la valeur n’a pas d’autre copie, donc chaque requête expire.`,
    )
  // Under loss or delay, name only the cause. The requests that follow give the effect and the level.
  const strain = findStrain(present, ['client', 'store'])
  if (strain) return counting(describeStrain(strain))
  if (present.nodes.store?.state === 'unsynced')
    return say(
      'working',
      '@store has acknowledged a write that is not on disk yet, so a crash would lose it.',
      '@store a confirmé une écriture qui n’est pas encore sur le disque\u00a0: un crash la ferait disparaître.',
    )
  return say('working', '@store responds, and has synced its disk.', '@store répond, et son disque est synchronisé.')
}
