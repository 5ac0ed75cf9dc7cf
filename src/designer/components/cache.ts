// A cache holds one entry per route, key and origin, the component that the entry was read from. Its replicas are
// shards, and each restarts empty.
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

/** The entries of one route that come from one origin. The origin is only named if the route has several. */
type Section = Pick<Fill, 'route' | 'origin'>

export interface CacheData {
  readonly sections: readonly Section[]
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
  const sections = sectionsOf(component.id, design)
  const keysInShard = Math.ceil((keyCountOf(design) - (nodeIdsOf(component).indexOf(id) % shards)) / shards)
  const warm = component.warm && !restarted
  const possible = keysInShard * sections.length
  return { sections, entries: createEntries({ capacity, ttlMs, possible, warm, warmPhase: random / 0x1_0000_0000 }) }
}

function sectionsOf(cacheId: string, design: Design): readonly Section[] {
  const visits = allVisits(design).filter(({ to }) => to === cacheId)
  return [...new Set(visits.map(({ route }) => route))].flatMap((route): Section[] => {
    const origins = new Set(visits.flatMap((visit) => (visit.route === route && visit.origin) || []))
    return origins.size > 1 ? [...origins].map((origin) => ({ route, origin })) : [{ route }]
  })
}

/**
 * True if a route reads several components through one cache. Messages are part of a trace's hash, so only the lookups
 * and fills of such a design name their origin.
 */
export function hasSharedCache(design: Design): boolean {
  return design.components.some(
    ({ id, kind }) => kind === 'cache' && sectionsOf(id, design).some(({ origin }) => origin !== undefined),
  )
}

/**
 * Numbers the entries of a shard without gaps, by key and then by section. Returns null for what is not cached here,
 * which only a request sent by hand can ask for.
 */
export function entryOf(
  { component, data: { sections } }: NodeState<Cache | Cdn, CacheData>,
  { route, key, origin }: Fill | Request,
): number | null {
  const index = sections.findIndex((section) => section.route === route && (section.origin ?? origin) === origin)
  return index < 0 ? null : Math.floor(key / shardsOf(component)) * sections.length + index
}

export const cache: Behaviour<Cache, CacheData> = {
  start: startCache,
  on: {
    ...serverHandlers<Cache, CacheData>((turn, job) => {
      const { state } = turn
      const { sections, entries } = state.data
      const id = entryOf(state, job.message)
      const afterHit = id !== null && readEntry(entries, id, turn.elapsed)
      if (afterHit) state.data = { sections, entries: afterHit }
      respond(turn, job, afterHit ? 'hit' : 'miss')
    }),
    fill({ state, elapsed }, { message }: Received<Fill>) {
      const { sections, entries } = state.data
      const id = entryOf(state, message)
      if (id !== null) state.data = { sections, entries: writeEntry(entries, id, elapsed) }
    },
  },
  show: ({ data }) => ({ entries: data.entries.size }),
}
