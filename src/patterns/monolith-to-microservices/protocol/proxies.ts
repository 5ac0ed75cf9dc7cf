// The API gateway, the load balancer and the cache. Each is a proxy (proxy.ts) with its own way of routing.

import { roundRobin } from '../../../pattern-parts/algorithms/loadBalancing.ts'
import { createProxyMachine } from './proxy.ts'
import type { Page } from './trace.ts'
import { VISITOR } from './workload.ts'

export const gatewayMachine = createProxyMachine<null>({
  id: 'gateway',
  accepts: ['request', 'order'],
  start: () => null,
  route: ({ callees }, { type }) => ({ servers: type === 'order' ? ['users'] : callees }),
})

/** The state is each replica's latest turn. Simplified: there are no health checks, so a crashed replica keeps its turn. */
export const balancerMachine = createProxyMachine<Readonly<Record<string, number>>>({
  id: 'balancer',
  accepts: ['request'],
  start: () => ({}),
  route: ({ callees, state }) => {
    const next = roundRobin(callees.map((id) => ({ id, lastRequestNumber: state[id] ?? 0 })))?.id as string
    return { servers: [next], state: { ...state, [next]: Math.max(0, ...Object.values(state)) + 1 } }
  },
})

/**
 * A shared HTTP cache: it reuses a page while it is fresh (RFC 9111, section 4.2), but never a signed-in user's
 * (section 3.5). Simplified: age counts from when the page reached the cache; concurrent misses are all forwarded.
 */
export const cacheMachine = createProxyMachine<{ readonly page: Page; readonly storedAt: number } | null>({
  id: 'cache',
  accepts: ['request', 'order'],
  start: () => null,
  route: ({ callees, state, settings }, { message, elapsed }) => {
    if (!state || message.user !== VISITOR) return { servers: callees }
    const ageMs = Math.floor(elapsed - state.storedAt)
    return ageMs < 1000 * settings.maxAge ? { servers: [], page: { ...state.page, ageMs } } : { servers: callees }
  },
  onResponse: (state, { user }, page, elapsed) => (user === VISITOR ? { page, storedAt: elapsed } : state),
})
