// The values that the story quotes and that the lesson’s figures are checked against.
import type { Instant } from '../../../../pattern-api/walkthrough.ts'
import { US_PER_MS } from '../../../../sim/time.ts'
import { COORDINATOR } from '../../protocol/cluster.ts'
import { coordinatorFields } from '../../protocol/coordinator.ts'
import { shardFields } from '../../protocol/shard.ts'

export const keysOf = ({ nodes }: Pick<Instant, 'nodes'>, shard: string) => shardFields.of(nodes[shard]).keys ?? 0

/** The number of keys that have moved. A shard only erases keys that it has migrated. */
export function moved({ trace }: Pick<Instant, 'trace'>): number {
  return new Set([...trace].flatMap((event) => (event.type === 'disk.erased' ? event.keys : []))).size
}

/** True once the spare shard has joined and the rebalancing is over. */
export function isRebalanced({ nodes }: Pick<Instant, 'nodes'>): boolean {
  const coordinator = nodes[COORDINATOR]
  const shards = Object.keys(nodes).filter((id) => id.startsWith('shard'))
  return coordinator?.state === 'idle' && coordinatorFields.of(coordinator).shards?.length === shards.length
}

/** The number of requests that failed or timed out between two times. */
export function failures({ trace }: Pick<Instant, 'trace'>, fromMs = 0, toMs = Number.POSITIVE_INFINITY): number {
  const failed = [...trace].filter((event) => event.type === 'operation.completed' && event.outcome !== 'ok')
  return failed.filter(({ t }) => t >= fromMs * US_PER_MS && t < toMs * US_PER_MS).length
}
