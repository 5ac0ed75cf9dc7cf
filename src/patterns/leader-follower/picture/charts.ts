import type { Chart } from '../../../pattern-api/chart.ts'
import { chartFromFold } from '../../../pattern-parts/views/folds.ts'
import { logLength } from '../claims/disks.ts'
import { serversOf } from '../content/topology.ts'
import type { ReplicationSettings } from '../parameters.ts'
import { historyFold, replicaOf } from './history.ts'

const TONES = ['calm', 'trying', 'waiting', 'good'] as const

export function charts(settings: ReplicationSettings): readonly Chart[] {
  const followers = serversOf(settings).slice(1)
  return [
    chartFromFold(historyFold, {
      id: 'lacking',
      title: { en: 'Replication lag (log entries)', fr: 'Retard de réplication (en entrées)' },
      kind: 'level',
      series: followers.map(({ id, name }, index) => ({ id, title: name, tone: TONES[index] ?? 'calm' })),
      measure: (_, record, before, after) => {
        const length = logLength(after.disks, after.leader)
        if (before.servers === after.servers && length === logLength(before.disks, before.leader)) return
        for (const { id } of followers) record(id, Math.max(0, length - replicaOf(after, id).applied))
      },
    }),
  ]
}
