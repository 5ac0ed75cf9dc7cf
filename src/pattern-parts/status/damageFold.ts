// Adds to a fold the damage that no snapshot shows: disks that were wiped or corrupted, and claims that were violated.

import type { TraceFold } from '../../sim/replay/traceFold.ts'
import type { TraceEvent, TraceTypes } from '../../sim/trace.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { counted } from '../../text/sentences.ts'
import { withKey } from '../node/records.ts'

interface DamagedDisk {
  readonly isWiped: boolean
  /** The records that the node has not written again before its restart. */
  readonly keys: readonly string[]
  /** When the node's next restart read it (µs). */
  readonly readAt?: number
}

export interface Damage {
  /** By node. */
  readonly damagedDisks: Readonly<Record<string, DamagedDisk>>
  readonly violated: readonly string[]
}

function damageBy({ damagedDisks, violated }: Damage, event: TraceEvent<TraceTypes>): Partial<Damage> | undefined {
  if (event.type === 'claim.violated') return { violated: [...violated, event.claim] }
  if (event.type === 'disk.lost' || event.type === 'disk.corrupted') {
    const keys = [...new Set([...(damagedDisks[event.node]?.keys ?? []), ...event.keys])]
    return { damagedDisks: withKey(damagedDisks, event.node, { isWiped: event.type === 'disk.lost', keys }) }
  }
  if (event.type !== 'node.restarted' && event.type !== 'disk.synced') return undefined
  const disk = damagedDisks[event.node]
  if (!disk || disk.readAt !== undefined) return undefined
  const change =
    event.type === 'disk.synced' ? { keys: disk.keys.filter((key) => !event.keys.includes(key)) } : { readAt: event.t }
  return { damagedDisks: withKey(damagedDisks, event.node, { ...disk, ...change }) }
}

export function withDamage<State extends object, T extends TraceTypes>(
  fold: TraceFold<State, T>,
): TraceFold<State & Damage, T> {
  return {
    start: { ...fold.start, damagedDisks: {}, violated: [] },
    next(before, event, id) {
      const [after, damage] = [fold.next(before, event, id), damageBy(before, event)]
      return after === before && !damage ? before : { ...before, ...after, ...damage }
    },
  }
}

export const NOT_READ_YET: LocalizedText = { en: 'only a restart would read it', fr: 'seul un redémarrage le relirait' }

/** Why a damaged disk does no harm: the node has not read it yet, or else the reason in `afterRestart`. */
export function explainDamagedDisk(
  { damagedDisks }: Damage,
  node: string,
  afterRestart: LocalizedText | undefined,
): LocalizedText | undefined {
  const disk = damagedDisks[node]
  if (!disk) return { en: 'it was still empty', fr: 'il était encore vide' }
  return disk.readAt === undefined ? NOT_READ_YET : afterRestart
}

export const describeLostWrites = (count: number): LocalizedText =>
  counted(
    count,
    ['# acknowledged write was lost', '# acknowledged writes were lost'],
    ['# écriture acquittée a été perdue', '# écritures acquittées ont été perdues'],
  )

/** For a loss that a claim has found, since a claim stops at its first violation and counts nothing. */
export const LOST_DATA: LocalizedText = {
  en: 'acknowledged data was lost',
  fr: 'des données acquittées ont été perdues',
}
