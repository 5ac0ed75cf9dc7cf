// The number of keys on each shard, which shows the balance and the progress of a rebalancing.

import type { Chart } from '../../../pattern-api/chart.ts'
import { ids } from '../../../pattern-parts/topologies.ts'
import { shardName } from '../content/topology.ts'
import type { ShardingSettings } from '../parameters.ts'
import { shardFields } from '../protocol/shard.ts'

const TONES = ['calm', 'good', 'warning', 'leading', 'trying', 'waiting', 'bad', 'neutral'] as const

export function keysByShard({ shards }: ShardingSettings): Chart<null> {
  return {
    id: 'keys',
    title: { en: 'Keys per shard', fr: 'Clés par shard' },
    kind: 'level',
    series: ids('shard', shards + 1).map((id, at) => ({
      id,
      title: shardName(at),
      tone: TONES[at] ?? 'neutral',
    })),
    start: null,
    next: (_, event, record) => {
      const { keys } = shardFields.changedBy(event)
      if (event.type === 'node.context' && keys !== undefined) record(event.node, keys)
      if (event.type === 'node.away' || event.type === 'node.crashed') record(event.node, null)
      return null
    },
  }
}
