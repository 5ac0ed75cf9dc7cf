// A cache holds one entry per route and key. Its replicas are shards, and each restarts empty.
// Simplified: a fill takes no worker and no time, and a write invalidates nothing.

import type { NodeInput } from '../../sim/model.ts'
import type { Received } from '../../sim/node.ts'
import type { Cache, Cdn, Component, Design } from '../design.ts'
import { allVisits } from '../document/traffic.ts'
import type { Fill, Request } from '../messages.ts'
import { nodeIdsOf } from '../nodeIds.ts'
import { shardOf } from '../policies/replicaChoice.ts'
import { type CacheEntries, createEntries, readEntry, writeEntry } from './cacheEntries.ts'
import type { Behaviour } from './program.ts'
import { respond, serverHandlers } from './server.ts'
import type { NodeState } from './turn.ts'

export interface CacheData {
  /** The routes that can be looked up in this cache. */
  readonly routes: readonly string[]
  readonly entries: CacheEntries
}

export function cacheNodeOf(cache: Component, key: number): string {
  const nodes = nodeIdsOf(cache)
  return nodes[shardOf(key, nodes.length)] as string
}

/** The number of keys that the clients use. They all draw from the same keys, starting at 0. */
export function keyCountOf({ components }: Design): number {
  return Math.max(1, ...components.map((component) => (component.kind === 'client' ? component.keys : 0)))
}

/** Every replica of a CDN can hold any key. */
const shardsOf = ({ kind, replicas }: Cache | Cdn): number => (kind === 'cache' ? replicas : 1)

export function startCache(component: Cache | Cdn, { id, restarted, random }: NodeInput, design: Design): CacheData {
  const { capacity, ttlMs } = component
  const shards = shardsOf(component)
  const routes = routesCachedIn(component.id, design)
  const keysInShard = Math.ceil((keyCountOf(design) - (nodeIdsOf(component).indexOf(id) % shards)) / shards)
  const warm = component.warm && !restarted
  const possible = keysInShard * routes.length
  return { routes, entries: createEntries({ capacity, ttlMs, possible, warm, warmPhase: random / 0x1_0000_0000 }) }
}

function routesCachedIn(cacheId: string, design: Design): readonly string[] {
  const visits = allVisits(design).filter(({ to }) => to === cacheId)
  return [...new Set(visits.map(({ route }) => route))]
}

/**
 * Numbers the entries of a shard without gaps, by key and then by route. Returns null for a route that is not cached
 * here, which only a request sent by hand can have.
 */
export function entryOf(
  { component, data }: NodeState<Cache | Cdn, CacheData>,
  { route, key }: Fill | Request,
): number | null {
  const routeIndex = data.routes.indexOf(route)
  return routeIndex < 0 ? null : Math.floor(key / shardsOf(component)) * data.routes.length + routeIndex
}

export const cache: Behaviour<Cache, CacheData> = {
  start: startCache,
  on: {
    ...serverHandlers<Cache, CacheData>((turn, job) => {
      const { state } = turn
      const { routes, entries } = state.data
      const id = entryOf(state, job.message)
      const afterHit = id !== null && readEntry(entries, id, turn.elapsed)
      if (afterHit) state.data = { routes, entries: afterHit }
      respond(turn, job, afterHit ? 'hit' : 'miss')
    }),
    fill({ state, elapsed }, { message }: Received<Fill>) {
      const { routes, entries } = state.data
      const id = entryOf(state, message)
      if (id !== null) state.data = { routes, entries: writeEntry(entries, id, elapsed) }
    },
  },
  show: ({ data }) => ({ entries: data.entries.size }),
}
