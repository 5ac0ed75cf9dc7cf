// Counts the lost updates. Two commits that read the same version of an account write the same version number, and the
// site keeps only one of them.
import { withKey } from '../../../pattern-parts/node/records.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { LockingTrace } from '../protocol/trace.ts'

interface Updates {
  /** The highest version that was committed, by site. */
  readonly versions: Readonly<Record<string, number>>
  readonly lost: number
}

export const lostUpdatesFold: TraceFold<Updates, LockingTrace> = {
  start: { versions: {}, lost: 0 },
  next(updates, event) {
    if (event.type !== 'operation.completed' || typeof event.value !== 'object' || !event.value) return updates
    let { versions, lost } = updates
    for (const [site, { clock }] of Object.entries(event.value.writes)) {
      if (clock > (versions[site] ?? 0)) versions = withKey(versions, site, clock)
      else lost += 1
    }
    return { versions, lost }
  },
}
