// Adds up what every recovery has lost, since the history keeps only the latest.
import { type Damage, withDamage } from '../../../pattern-parts/status/damageFold.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { type Writes, writesFold } from '../picture/writes.ts'
import type { WalTrace } from '../protocol/trace.ts'

export interface Losses extends Writes, Damage {
  /** The acknowledgements of the lost writes. A database that refuses to open misses the same ones at every restart. */
  readonly lost: ReadonlySet<number>
  /** The most that one recovery has produced. */
  readonly wrongValues: number
}

const fold = withDamage(writesFold)

export const lossesFold: TraceFold<Losses, WalTrace> = {
  start: { ...fold.start, lost: new Set(), wrongValues: 0 },
  next(before, event, id) {
    const after = fold.next(before, event, id)
    if (after === before) return before
    const { restart } = after.history
    if (!restart || restart === before.history.restart) return { ...before, ...after }
    const wrongValues = Math.max(before.wrongValues, restart.wrongValues.length)
    return { ...after, lost: new Set([...before.lost, ...restart.lost]), wrongValues }
  },
}
