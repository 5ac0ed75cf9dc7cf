// The reads whose responses a cache or a CDN keeps, and how stale their entries can become.
import { greatest } from 'd3-array'
import type { Cache, Cdn, Component, Database, Design } from '../design.ts'
import { type Arrival, allArrivals, arrivalOf, arrivalsFrom, nextArrivals, stepsFor } from './arrivals.ts'
import { findComponent } from './wiring.ts'

export interface CachedRead {
  readonly cache: Cache | Cdn
  /** The call that a miss makes. */
  readonly call: Arrival
  /** The databases that this call can read, directly or not. */
  readonly databases: readonly Database[]
}

/** A cached read of a database that gets writes. */
export interface ChangingRead extends CachedRead {
  /** The most caches through which its data can pass, including its own. */
  readonly depth: number
  /** The longest lag of the standbys that it reads. */
  readonly lagMs: number
  /** How long the caches of a chain, from its own on, can keep the same data in turn. */
  readonly keptMs: number
  /** Of the ways from its cache to a database, the one that can be furthest behind without any fault. */
  readonly stalest: Chain
}

/** The caches through which the same data passes, outermost first, and the lag of the standby from which it comes. */
export interface Chain {
  readonly caches: readonly (Cache | Cdn)[]
  readonly lagMs: number
  /** A CDN among them that serves expired entries without any fault, because a component behind it has errors. */
  readonly expired?: { readonly cdn: string; readonly failing: string; readonly forMs: number }
}

export const stalenessOfChain = ({ caches, lagMs, expired }: Chain): number =>
  caches.reduce((sum, { ttlMs }) => sum + ttlMs, lagMs + (expired?.forMs ?? 0))

export const stalestOf = (chains: readonly Chain[]): Chain | undefined => greatest(chains, stalenessOfChain)

export function cachedReadsOf(design: Design): CachedRead[] {
  return allArrivals(design).flatMap((served) => cachedReadsFor(design, served))
}

function cachedReadsFor(design: Design, served: Arrival): CachedRead[] {
  const readThrough = (cache: string, call: Arrival): CachedRead => ({
    cache: findComponent(design, cache) as Cache | Cdn,
    call,
    databases: databasesIn(
      design,
      awaitedBy(design, call).filter(({ write }) => !write),
    ),
  })
  const reads =
    findComponent(design, served.at)?.kind === 'cdn'
      ? nextArrivals(design, served).map((call) => readThrough(served.at, call))
      : stepsFor(design, served).flatMap(({ step }) =>
          'call' in step && step.cache !== undefined ? readThrough(step.cache, arrivalOf(step, served)) : [],
        )
  return reads.filter(({ call }) => !call.write)
}

const awaitedBy = (design: Design, call: Arrival): Arrival[] => arrivalsFrom(design, [call], { stopsAtQueues: true })

function databasesIn({ components }: Design, arrivals: readonly Arrival[]): Database[] {
  return components.filter((one) => one.kind === 'database').filter(({ id }) => arrivals.some(({ at }) => at === id))
}

const hasErrors = (component: Component | undefined): boolean =>
  component !== undefined && 'errorPercent' in component && component.errorPercent > 0

/** How far a database's standbys are behind its primary. */
export const lagOf = ({ replicas, lagMs = 0 }: Database): number => (replicas > 1 ? lagMs : 0)

/** Returns the databases that get both reads and writes. */
export function changingDatabasesOf(design: Design): Database[] {
  const arrivals = allArrivals(design)
  const gets = ({ id }: Database, isWrite: boolean) => arrivals.some(({ at, write }) => at === id && write === isWrite)
  return databasesIn(design, arrivals).filter((database) => gets(database, true) && gets(database, false))
}

export function changingReadsOf(design: Design): ChangingRead[] {
  const arrivals = allArrivals(design)
  const written = changingDatabasesOf(design)
  const known = new Map<string, ChangingRead[]>()

  function readsFor(served: Arrival): ChangingRead[] {
    const key = `${served.at} ${served.route} ${served.write}`
    const reads = known.get(key) ?? cachedReadsFor(design, served).flatMap(withChain)
    known.set(key, reads)
    return reads
  }

  function withChain(read: CachedRead): ChangingRead[] {
    const { cache, call } = read
    const databases = read.databases.filter((database) => written.includes(database))
    if (databases.length === 0) return []
    const inner = awaitedBy(design, call).flatMap(readsFor)
    const forMs = cache.kind === 'cdn' ? (cache.staleIfErrorMs ?? 0) : 0
    const failing =
      forMs > 0 ? awaitedBy(design, call).find(({ at }) => hasErrors(findComponent(design, at))) : undefined
    const expired = failing && { expired: { cdn: cache.id, failing: failing.at, forMs } }
    const ownMs = cache.ttlMs + forMs
    const depth = 1 + Math.max(0, ...inner.map((one) => one.depth))
    const keptMs = ownMs + Math.max(0, ...inner.map((one) => one.keptMs))
    const lagMs = Math.max(...databases.map(lagOf))
    const behind = stalestOf([{ caches: [], lagMs }, ...inner.map((one) => one.stalest)]) as Chain
    const stalest = { ...behind, ...expired, caches: [cache, ...behind.caches] }
    return [{ ...read, databases, depth, keptMs, lagMs, stalest }]
  }

  return arrivals.flatMap(readsFor)
}

/** How far behind its database an entry can fall. It leaves out the time that calls take, and a standby that is cut off. */
export function worstStalenessMs(design: Design): number {
  return Math.max(0, ...changingReadsOf(design).map(({ keptMs, lagMs }) => keptMs + lagMs))
}
