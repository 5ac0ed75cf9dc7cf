// The claims of a cache: stale entries are invalidated, none outlives its TTL, and each key has one load at a time.

import { utilization } from '../../../pattern-parts/algorithms/serviceTime.ts'
import { MAX_GRACE_MS, operationsSucceed } from '../../../pattern-parts/claims/operationsSucceed.ts'
import { withoutKey } from '../../../pattern-parts/node/records.ts'
import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import { ALL_BUT_DISK_LOSS, type Claim, exercisedBy, safetyMonitor } from '../../../sim/claim.ts'
import type { Intervention } from '../../../sim/intervention.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { CACHE_TIMEOUT_MS, type CacheSettings, LAZY_LOADING_VARIANTS } from '../parameters.ts'
import { pollIntervalMs } from '../protocol/cache.ts'
import type { CacheTrace } from '../protocol/trace.ts'
import { explainFailedRequest, explainSecondLoad } from './loadAccounts.ts'
import { explainMissedInvalidation, explainOutlivedTtl } from './staleAccounts.ts'
import { invalidatedWithin, outdatedAtMost } from './staleness.ts'

/** The longest that a load or a write with its invalidation can take: six messages, plus the database's work. */
function maxRequestMs(settings: CacheSettings): number {
  const { serviceTime, workers, queue } = settings
  return 6 * maxLatencyMs(settings) + 3 * serviceTime * (1 + queue / workers) + 10
}

/** Whether a delete may get lost, a writer may crash before sending it, or an update may be repeated without one. */
function mayLoseDelete(item: Intervention): boolean {
  if (item.kind === 'crash') return item.node.startsWith('app')
  if (item.kind === 'cut' || item.kind === 'drop') return item.link.a !== 'client' && item.link.b !== 'client'
  return item.kind === 'partition' || item.kind === 'dropMessage' || item.kind === 'duplicate'
}

/** The loads in progress, by call: the key, the trace event of the query, and the app. */
type Loads = Readonly<Record<string, { readonly key: string; readonly id: number; readonly by: string }>>

const singleLoadMonitor = safetyMonitor<Loads, CacheTrace>({}, (loads, event, id, violate) => {
  if (event.type === 'node.crashed')
    return Object.fromEntries(Object.entries(loads).filter(([, { by }]) => event.node !== 'db' && event.node !== by))
  if (event.type !== 'message.sent' && event.type !== 'message.delivered' && event.type !== 'message.dropped')
    return loads
  const { message } = event
  const { type } = message
  if (event.type === 'message.sent') {
    if (type !== 'query') return loads
    const { call, key } = message
    const other = Object.values(loads).find((item) => item.key === key)
    if (other) violate(other.id, id)
    return { ...loads, [call]: { key, id, by: event.from } }
  }
  const isOver = type === 'row' || type === 'failed' || (type === 'query' && event.type === 'message.dropped')
  return isOver ? withoutKey(loads, message.call) : loads
})

function isReadDuringLoad(event: TraceEvent<CacheTrace>, loads: Loads): boolean {
  if (event.type !== 'message.delivered' || event.message.type !== 'get') return false
  const { key } = event.message
  return Object.values(loads).some((load) => load.key === key)
}

export const claims: readonly Claim<CacheSettings>[] = [
  {
    id: 'never-stale-for-good',
    kind: 'liveness',
    title: { en: 'Invalidation of stale entries', fr: 'Invalidation des entrées obsolètes' },
    sentence: {
      en: 'After a value changes in the database, the cache soon stops serving the old value, without waiting for it to expire.',
      fr: 'Quand une valeur change dans la base, le cache cesse rapidement de servir l’ancienne, sans attendre son expiration.',
    },
    assumes: {
      en: 'Either the cache is updated by events, or it uses leases. With leases, every invalidation must arrive, and the network must not duplicate messages.',
      fr: 'Le cache est mis à jour par des événements, ou bien il utilise des baux. Avec les baux, aucune invalidation ne doit se perdre et aucun message ne doit être dupliqué.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'late-store',
    promised: (_, variant, interventions) =>
      variant === 'eventFed' || (variant === 'leases' && !interventions.some(mayLoseDelete)),
    monitor: (settings, variant) => {
      const isEventFed = variant === 'eventFed'
      return invalidatedWithin(
        Math.min(maxRequestMs(settings), MAX_GRACE_MS) + (isEventFed ? pollIntervalMs(settings) : 0),
        isEventFed,
      )
    },
    explain: explainMissedInvalidation,
  },
  {
    id: 'stale-at-most-ttl',
    kind: 'safety',
    title: { en: 'Staleness bounded by the TTL', fr: 'Obsolescence bornée par le TTL' },
    sentence: {
      en: 'Whatever goes wrong, a stale entry stays in the cache for no longer than its time to live (TTL).',
      fr: 'Quoi qu’il arrive, une entrée obsolète ne reste pas dans le cache au-delà de sa durée de vie (TTL).',
    },
    assumes: {
      en: 'Expiry is turned on. The cache’s clock is not slow, because a slow clock would make entries expire late.',
      fr: 'L’expiration est activée. L’horloge du cache ne retarde pas, sans quoi les entrées expireraient trop tard.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'never-runs-out',
    variants: LAZY_LOADING_VARIANTS,
    promised: ({ expiry }, _, interventions) =>
      expiry && !interventions.some((item) => item.kind === 'drift' && item.node === 'cache' && item.rate < 1),
    monitor: (settings) => outdatedAtMost(settings.ttl * 1000 * (1 + settings.ttlSpread / 100)),
    explain: explainOutlivedTtl,
  },
  {
    id: 'one-loader-per-key',
    kind: 'safety',
    title: { en: 'Stampede protection (single flight)', fr: 'Protection contre le cache stampede' },
    sentence: {
      en: 'For each key, at most one database query is in progress at a time.',
      fr: 'Pour chaque clé, au plus une requête à la base est en cours à la fois.',
    },
    assumes: {
      en: 'The cache uses leases, and each reader loads its value before its lease expires. The cache stays up and responds within 200 ms. If it takes longer, the app queries the database directly.',
      fr: 'Le cache utilise des baux, et chaque lecteur charge sa valeur avant l’expiration de son bail. Le cache reste en marche et répond en moins de 200 ms. Passé ce délai, l’application interroge directement la base.',
    },
    tolerates: ['crash', 'restart', 'skew', 'fail'],
    counterexample: 'stampede',
    variants: LAZY_LOADING_VARIANTS,
    promised: (settings, variant, interventions) =>
      variant === 'leases' &&
      maxRequestMs(settings) < settings.leaseTime &&
      2 * maxLatencyMs(settings) < CACHE_TIMEOUT_MS &&
      !interventions.some((item) => item.kind === 'crash' && item.node === 'cache'),
    monitor: () => exercisedBy((event, { state }) => isReadDuringLoad(event, state), singleLoadMonitor),
    explain: explainSecondLoad,
    candidates: ['leases'],
  },
  // With leases, readers of a key that changes constantly may wait until they time out.
  operationsSucceed<CacheSettings>({
    variants: ['cacheAside', 'deleteFirst', 'writeThrough', 'eventFed'],
    assumes: {
      en: 'Apps keep cache entries when the database returns an error. The database can easily handle all requests without the cache, and its queue has room for at least ten requests.',
      fr: 'Les applications conservent les entrées du cache quand la base renvoie une erreur. La base peut traiter sans peine toutes les requêtes sans le cache, et sa file a au moins dix places.',
    },
    counterexample: 'feeds-itself',
    promised: (settings) => settings.keepOnError && utilization(settings) < 0.3 && settings.queue >= 10,
    recoveryMs: maxRequestMs,
    withinMs: clientTimeoutMs,
    explain: explainFailedRequest,
    candidates: ['keep-on-error', 'change-events'],
  }),
]

/** Longer than any request that eventually receives a response. */
export function clientTimeoutMs(settings: CacheSettings): number {
  return 2 * maxRequestMs(settings) + settings.leaseTime
}
