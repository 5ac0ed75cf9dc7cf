// The monitors of the two claims about discovery. Both judge the requests that callers send.

import { mapValues, withoutKey } from '../../../pattern-parts/node/records.ts'
import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import { DISTURBED, HELD, type Monitor, NOT_EXERCISED, violatedBy } from '../../../sim/claim.ts'
import {
  createDisturbanceTracker,
  type Disturbance,
  type EventRef,
  faultFreeSince,
  isFaultFree,
  UNDISTURBED,
} from '../../../sim/interventions/disturbance.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import type { RegistrySettings } from '../parameters.ts'
import { maxStaleMs } from '../protocol/leases.ts'
import type { RegistryTrace } from '../protocol/trace.ts'

export const isServer = (node: string) => /^s\d+$/.test(node)

/** The longest time for a change in the registry to reach the callers, in ms. */
export function propagationMs(settings: RegistrySettings): number {
  return (settings.clientCache ? settings.fetchInterval : 0) + 3 * maxLatencyMs(settings)
}

const calledServer = (event: TraceEvent<RegistryTrace>) =>
  event.type === 'message.sent' && event.message.type === 'request' && isServer(event.to) ? event.to : null

interface DeadServers {
  /** By crashed or paused server, when it went down. */
  readonly down: Readonly<Record<string, EventRef>>
  readonly isTested: boolean
  readonly evidence: readonly number[] | null
}

/** Tested once a caller has received a list without a dead server, or makes a call after that server's time limit. */
export function noCallToDeadServer(settings: RegistrySettings): Monitor<DeadServers, RegistryTrace> {
  const limitUs = (maxStaleMs(settings) + propagationMs(settings)) * US_PER_MS
  return {
    start: { down: {}, isTested: false, evidence: null },
    next: (state, event, id) => {
      const { down } = state
      switch (event.type) {
        case 'node.crashed':
        case 'node.paused':
          if (!isServer(event.node) || event.node in down) return state
          return { ...state, down: { ...down, [event.node]: { t: event.t, id } } }
        case 'node.restarted':
        case 'node.resumed':
        case 'node.away':
          return { ...state, down: withoutKey(down, event.node) }
        case 'message.delivered': {
          if (state.isTested || event.message.type !== 'servers') return state
          const listed = event.message.servers
          return Object.keys(down).some((server) => !listed.includes(server)) ? { ...state, isTested: true } : state
        }
        default: {
          const server = calledServer(event)
          if (server === null) return state
          const isOverdue = (since?: EventRef) => since !== undefined && event.t - since.t > limitUs
          if (isOverdue(down[server])) return { ...state, evidence: state.evidence ?? [id] }
          return !state.isTested && Object.values(down).some(isOverdue) ? { ...state, isTested: true } : state
        }
      }
    },
    judge: ({ isTested, evidence }) => (isTested || evidence ? violatedBy(evidence) : NOT_EXERCISED),
  }
}

interface Newcomer extends EventRef {
  /** Requests made since the callers should have known about it, and when the last one that counts was made (µs). */
  readonly requests: number
  readonly lastRequest: number
}

interface Newcomers {
  readonly disturbance: Disturbance
  /** Servers that have joined and have not been called yet. */
  readonly waiting: Readonly<Record<string, Newcomer>>
  readonly isTested: boolean
}

/** A new server's turn depends on the traffic, so its deadline is set once there have been two rounds of requests. */
export function newcomerIsCalled(settings: RegistrySettings): Monitor<Newcomers, RegistryTrace> {
  const trackDisturbance = createDisturbanceTracker({ harmless: ['do', 'skew', 'fail'], observers: ['registry'] })
  const tripsUs = 4 * maxLatencyMs(settings) * US_PER_MS
  // If its registration is lost, the server registers again after its next renewal is refused.
  const discoveryUs = (settings.renewInterval + propagationMs(settings)) * US_PER_MS + tripsUs
  const enough = 2 * (settings.servers + 1)
  const trackServers = (state: Newcomers, event: TraceEvent<RegistryTrace>, id: number): Newcomers => {
    const { waiting, disturbance } = state
    if (event.type === 'node.joined')
      return { ...state, waiting: { ...waiting, [event.node]: { t: event.t, id, requests: 0, lastRequest: 0 } } }
    if (event.type === 'node.away' || event.type === 'node.crashed')
      return { ...state, waiting: withoutKey(waiting, event.node) }
    if (event.type === 'operation.invoked' && Object.keys(waiting).length > 0) {
      if (!isFaultFree(disturbance) || event.t < faultFreeSince(disturbance) + discoveryUs) return state
      const count = (one: Newcomer) =>
        one.requests < enough ? { ...one, requests: one.requests + 1, lastRequest: event.t } : one
      return { ...state, waiting: mapValues(waiting, count) }
    }
    const server = calledServer(event)
    return server && server in waiting ? { ...state, waiting: withoutKey(waiting, server), isTested: true } : state
  }
  return {
    start: { disturbance: UNDISTURBED, waiting: {}, isTested: false },
    next: (before, event, id) => {
      const disturbance = trackDisturbance(before.disturbance, event, id)
      if (disturbance === before.disturbance) return trackServers(before, event, id)
      const isNewFault = disturbance.last !== before.disturbance.last
      const waiting = isNewFault ? mapValues(before.waiting, (one) => ({ ...one, requests: 0 })) : before.waiting
      return trackServers({ ...before, disturbance, waiting }, event, id)
    },
    judge: ({ disturbance, waiting, isTested }) => {
      if (!isFaultFree(disturbance)) return DISTURBED
      const newcomers = Object.values(waiting)
      const late = newcomers.find(({ requests }) => requests === enough)
      if (late) return { verdict: 'pending', due: late.lastRequest + tripsUs + 1, evidence: [late.id] }
      return isTested && newcomers.length === 0 ? HELD : NOT_EXERCISED
    },
  }
}
