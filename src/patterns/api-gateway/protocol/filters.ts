// The filter chain. Each filter passes a request on, rejects it or responds to it, and can be switched off. A gateway
// runs one chain for all services. Without a gateway, each service runs its own.
// Status codes: RFC 9110, section 15, and RFC 6585 for 429.

import { type Bucket, ceilToMs, tokenBucket } from '../../../pattern-parts/algorithms/rateLimiting.ts'
import type { Body } from '../../../pattern-parts/roles/messages.ts'
import { EMPTY, lookUp, type PersistentMap, put, without } from '../../../sim/persistentMap.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { GatewaySettings } from '../parameters.ts'
import { isCacheable, isSafe } from './requests.ts'
import type { Request, StatusReply } from './trace.ts'

export interface FilterState {
  /** The token bucket of each user. */
  readonly buckets: PersistentMap<Bucket>
  /** When the cached response for each path expires, in µs on the node's clock. */
  readonly cacheExpiry: PersistentMap<number>
}

export const INITIAL_FILTER_STATE: FilterState = { buckets: EMPTY, cacheExpiry: EMPTY }

interface FilterResult {
  readonly filters: FilterState
  /** Ends the chain. If it is absent, the request passes. */
  readonly response?: Body<StatusReply>
}

/** `t` is in µs on the node's clock. */
type Filter = (filters: FilterState, request: Request, t: number, settings: GatewaySettings) => FilterResult

/** The order of the filters. Each is named after the parameter that enables it. */
const CHAIN = ['authentication', 'rateLimit', 'cache'] as const

export type FilterId = (typeof CHAIN)[number]

const FILTERS: Readonly<Record<FilterId, Filter>> = {
  authentication: (filters, { token }) =>
    token === 'valid' ? { filters } : { filters, response: { type: 'rejected', status: 401 } },

  rateLimit(filters, { user }, t, { rate, burst }) {
    const bucket = lookUp(filters.buckets, user) ?? tokenBucket.start
    const { passes, waitUs, state } = tokenBucket.take(bucket, t, { rate, burst })
    if (!passes) return { filters, response: { type: 'rejected', status: 429, retryAfter: ceilToMs(waitUs) } }
    return { filters: { ...filters, buckets: put(filters.buckets, user, state) } }
  },

  cache(filters, request, t) {
    const expiry = isCacheable(request) ? lookUp(filters.cacheExpiry, request.path) : undefined
    if (expiry === undefined) return { filters }
    if (t < expiry) return { filters, response: { type: 'response', status: 200, cached: true } }
    return { filters: evict(filters, request) }
  },
}

function evict(filters: FilterState, { path }: Request): FilterState {
  return { ...filters, cacheExpiry: without(filters.cacheExpiry, path) }
}

/** Runs the enabled filters in order, until one of them responds. */
export function runFilters(
  filters: FilterState,
  request: Request,
  elapsed: number,
  settings: GatewaySettings,
): FilterResult {
  const t = Math.round(elapsed * US_PER_MS)
  return CHAIN.reduce<FilterResult>(
    (result, id) => (result.response || !settings[id] ? result : FILTERS[id](result.filters, request, t, settings)),
    { filters },
  )
}

/** Caches a successful public read. A successful write invalidates the entry for its path (RFC 9111, section 4.4). */
export function updateCache(
  filters: FilterState,
  request: Request,
  elapsed: number,
  { cache, cacheTime }: GatewaySettings,
): FilterState {
  if (!isSafe(request)) return evict(filters, request)
  if (!cache || !isCacheable(request)) return filters
  const expiry = Math.round((elapsed + cacheTime) * US_PER_MS)
  return { ...filters, cacheExpiry: put(filters.cacheExpiry, request.path, expiry) }
}
