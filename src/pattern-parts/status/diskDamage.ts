// The disks that were wiped or corrupted. A node only misses their records once it restarts.
import type { TraceFold } from '../../sim/replay/traceFold.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { withKey } from '../node/records.ts'

/** By node: the records that it has not written again in time, and whether it has restarted without them. */
export type DiskDamage = Readonly<Record<string, { readonly keys: readonly string[]; readonly hasRestarted: boolean }>>

export const diskDamageFold: TraceFold<DiskDamage> = {
  start: {},
  next(disks, event) {
    if (event.type === 'disk.lost' || event.type === 'disk.corrupted') {
      const keys = [...new Set([...(disks[event.node]?.keys ?? []), ...event.keys])]
      return withKey(disks, event.node, { keys, hasRestarted: false })
    }
    if (event.type !== 'disk.synced' && event.type !== 'node.restarted') return disks
    const damage = disks[event.node]
    if (!damage || damage.hasRestarted) return disks
    if (event.type !== 'disk.synced') return withKey(disks, event.node, { ...damage, hasRestarted: true })
    return withKey(disks, event.node, { ...damage, keys: damage.keys.filter((key) => !event.keys.includes(key)) })
  },
}

/** Why a damaged disk does no harm yet. */
export const describeIntactMemory = (node: string): LocalizedText => ({
  en: `@${node} works from memory, and only reads its disk when it restarts`,
  fr: `@${node} travaille en mémoire, et ne lit son disque qu’au redémarrage`,
})
