// Adds to a fold the damage that no snapshot shows: disks that were wiped or corrupted, and claims that were violated.
import type { TraceFold } from '../../sim/replay/traceFold.ts'
import type { TraceEvent, TraceTypes } from '../../sim/trace.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { counted } from '../../text/sentences.ts'

interface DamagedDisk {
  readonly isWiped: boolean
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
  if (event.type === 'disk.lost' || event.type === 'disk.corrupted')
    return { damagedDisks: { ...damagedDisks, [event.node]: { isWiped: event.type === 'disk.lost' } } }
  if (event.type !== 'node.restarted') return undefined
  const disk = damagedDisks[event.node]
  return disk && { damagedDisks: { ...damagedDisks, [event.node]: { readAt: event.t, ...disk } } }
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

/** Why a damaged disk does no harm: the node has not read it yet, or else the reason in `afterRestart`. */
export function explainDamagedDisk(
  { damagedDisks }: Damage,
  node: string,
  afterRestart: LocalizedText | undefined,
): LocalizedText | undefined {
  const disk = damagedDisks[node]
  if (!disk) return { en: 'it was still empty', fr: 'il était encore vide' }
  if (disk.readAt !== undefined) return afterRestart
  return { en: 'only a restart would read it', fr: 'seul un redémarrage le relirait' }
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
