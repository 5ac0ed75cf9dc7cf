// Small designs whose reads pass through up to three caches.
import type { WrittenDesign } from '../../src/designer/document/schema.ts'
import { pick, type Random } from '../../src/sim/random.ts'

export interface Caches {
  /** The TTLs, from the client to the database (ms). A cache without one is left out. */
  readonly edgeMs?: number | undefined
  readonly outerMs?: number | undefined
  readonly innerMs?: number | undefined
  readonly staleIfErrorMs?: number | undefined
  /** That of the service behind the CDN. */
  readonly errorPercent?: number | undefined
  readonly lagMs?: number | undefined
  readonly staleMs: number
  /** With many keys, few reads follow a write of their own. */
  readonly keys: number
  /** The database that gets the writes. Only `db` is read through the caches. */
  readonly written: 'db' | 'log'
}

export function drawCaches(random: Random): Caches {
  const ttl = () => pick(random, [undefined, 100, 300, 1000])
  return {
    edgeMs: ttl(),
    outerMs: ttl(),
    innerMs: ttl(),
    staleIfErrorMs: pick(random, [undefined, 60_000]),
    lagMs: pick(random, [undefined, undefined, 100, 400]),
    staleMs: pick(random, [0, 100, 400, 1000, 1400, 4000]),
    keys: pick(random, [2, 10_000, 10_000]),
    written: pick(random, ['db', 'db', 'db', 'log']),
    errorPercent: pick(random, [undefined, undefined, 1]),
  }
}

export function cachedDesign(caches: Caches, objectives: readonly object[] = []): WrittenDesign {
  const { edgeMs, outerMs, innerMs, staleIfErrorMs, errorPercent, lagMs, staleMs, keys, written } = caches
  const write = [{ call: written }]
  const components = [
    { id: 'users', kind: 'client', rate: 10, keys, routes: { read: 4, write: 1 } },
    edgeMs && { id: 'edge', kind: 'cdn', ttlMs: edgeMs, staleIfErrorMs },
    {
      id: 'api',
      kind: 'service',
      errorPercent,
      routes: { read: [{ call: 'stock', cache: outerMs && 'outer' }], write },
    },
    outerMs && { id: 'outer', kind: 'cache', ttlMs: outerMs },
    { id: 'stock', kind: 'service', routes: { read: [{ call: 'db', cache: innerMs && 'inner' }] } },
    innerMs && { id: 'inner', kind: 'cache', ttlMs: innerMs },
    { id: 'db', kind: 'database', ...(lagMs && { replicas: 2, lagMs }) },
    written === 'log' && { id: 'log', kind: 'database' },
  ]
  return {
    faultlineDesign: 1,
    components: components.filter(Boolean),
    connections: [
      { from: 'users', to: edgeMs ? 'edge' : 'api', timeoutMs: 500 },
      ...(edgeMs ? [{ from: 'edge', to: 'api', timeoutMs: 400 }] : []),
    ],
    objectives: [{ kind: 'fresh-reads', staleMs }, ...objectives],
  } as WrittenDesign
}
