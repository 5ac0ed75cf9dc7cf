// How the load balancer forwards requests and tracks the health of its servers. The statechart in balancer.ts decides
// which of these handlers runs. The thresholds work like HAProxy's `rise` and `fall`.
// Simplified: a failed request is neither retried on another server nor counted against its server (nginx's
// `proxy_next_upstream` and `max_fails`). Only `weightedRoundRobin` uses weights. Removing a server takes as many failed
// health checks just after a start as it does later.
// A server's checks never overlap, so a long timeout makes them less frequent. The power of two choices draws two distinct
// servers, whereas independent draws could pick one twice.

import {
  leastConnections,
  rendezvousHash,
  roundRobin,
  twoChoices,
  weightedRoundRobin,
} from '../../../pattern-parts/algorithms/loadBalancing.ts'
import type { TimerFired } from '../../../pattern-parts/node/effects.ts'
import { requestIdBase } from '../../../pattern-parts/node/openCalls.ts'
import type { HandlerResult } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import { idsOf } from '../../../pattern-parts/topologies.ts'
import type { NodeInput } from '../../../sim/model.ts'
import type { Received } from '../../../sim/node.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import { checkPeriodMs, type LoadBalancingSettings, weightOf } from '../parameters.ts'
import { type CheckReply, cancelTimer, type Reply, type Request, send, startTimer } from './trace.ts'

/** The load balancer's view of one server. */
interface Server {
  readonly id: string
  /** The number of active requests. */
  readonly open: number
  /** The value of `open` when the server last responded to a health check. */
  readonly openAtLastCheck: number
  /** The sequence number of the last request sent to the server, counting from 1. */
  readonly lastRequestNumber: number
  readonly weight: number
  readonly currentWeight: number
  readonly isHealthy: boolean
  /** The number of consecutive health checks that have contradicted `isHealthy`. */
  readonly streak: number
  readonly isCheckPending: boolean
}

export interface BalancerContext {
  readonly id: string
  readonly settings: LoadBalancingSettings
  readonly variant: string
  readonly servers: readonly Server[]
  readonly forwardedCount: number
  /** The active requests, by call id. */
  readonly open: SortedMap<{ readonly client: string; readonly server: string }>
  /** The id of the latest round of health checks. */
  readonly checkRound: number
}

export const balancerFields = shownFields(({ servers, variant }: BalancerContext) => ({
  down: servers.filter(({ isHealthy }) => !isHealthy).map(({ id }) => id),
  open: servers.map((server) => server.open),
  ...(variant === 'weightedRoundRobin' && { currentWeights: servers.map(({ currentWeight }) => currentWeight) }),
}))

type Result = HandlerResult<BalancerContext>

export function initialContext({
  id,
  nodes,
  settings,
  variant,
  boot,
}: NodeInput<LoadBalancingSettings>): BalancerContext {
  const servers = idsOf(nodes, 'server').map((server, index) => ({
    id: server,
    open: 0,
    openAtLastCheck: 0,
    lastRequestNumber: 0,
    weight: weightOf(settings, index),
    currentWeight: 0,
    isHealthy: true,
    streak: 0,
    isCheckPending: false,
  }))
  return { id, settings, variant, servers, forwardedCount: 0, open: SortedMap.EMPTY, checkRound: requestIdBase(boot) }
}

export const healthyServers = ({ servers }: BalancerContext) => servers.filter(({ isHealthy }) => isHealthy)

/** True if so few servers are healthy that the health checks are no longer trusted (Envoy's panic threshold). */
export function isBelowPanicThreshold(context: BalancerContext): boolean {
  return 100 * healthyServers(context).length < context.settings.panicThreshold * context.servers.length
}

function pickServer(
  { variant, settings }: BalancerContext,
  candidates: readonly Server[],
  { message, random }: Received<Request>,
): { readonly next: Server | undefined; readonly currentWeights?: Readonly<Record<string, number>> } {
  const servers =
    settings.loadKnown === 'checked'
      ? candidates.map((server) => ({ ...server, open: server.openAtLastCheck }))
      : candidates
  switch (variant) {
    case 'weightedRoundRobin':
      return weightedRoundRobin(servers)
    case 'leastConnections':
      return { next: leastConnections(servers) }
    case 'twoChoices':
      return { next: twoChoices(servers, random) }
    case 'byPath':
      return { next: rendezvousHash(servers, String(message.path)) }
    case 'sticky':
      return { next: rendezvousHash(servers, String(message.user)) }
    default:
      return { next: roundRobin(servers) }
  }
}

const updateServer = (servers: readonly Server[], id: string, change: (server: Server) => Partial<Server>) =>
  servers.map((server) => (server.id === id ? { ...server, ...change(server) } : server))

/** Responds with an error, unless the request is a duplicate of one that is still active. */
export function reject({ open }: BalancerContext, { from, message: { call } }: Received<Request>): Result {
  return open.has(call) ? {} : { effects: [send(from, { type: 'error', call })] }
}

/** Forwards the request to one of the candidates, or rejects it if there is none. Duplicates are ignored. */
export function forward(context: BalancerContext, request: Received<Request>, candidates: readonly Server[]): Result {
  const { settings, open } = context
  const { message, from } = request
  if (open.has(message.call)) return {}
  const { next, currentWeights = {} } = pickServer(context, candidates, request)
  if (!next) return reject(context, request)
  const forwardedCount = context.forwardedCount + 1
  const servers = context.servers.map((server) => ({
    ...server,
    currentWeight: currentWeights[server.id] ?? server.currentWeight,
  }))
  return {
    update: {
      forwardedCount,
      open: open.set(message.call, { client: from, server: next.id }),
      servers: updateServer(servers, next.id, (server) => ({
        open: server.open + 1,
        lastRequestNumber: forwardedCount,
      })),
    },
    effects: [send(next.id, message), startTimer(settings.callTimeout, 'callTimeout', message.call)],
  }
}

function finishRequest({ open, servers }: BalancerContext, call: number, type: Reply['type']): Result {
  const request = open.get(call)
  if (!request) return {}
  return {
    update: {
      open: open.delete(call),
      servers: updateServer(servers, request.server, (server) => ({ open: server.open - 1 })),
    },
    effects: [cancelTimer('callTimeout', call), send(request.client, { type, call })],
  }
}

/** A duplicate of a request may have gone to another server, so only the server that has it now can answer it. */
export function relayReply(context: BalancerContext, { from, message: { call, type } }: Received<Reply>): Result {
  return context.open.get(call)?.server === from ? finishRequest(context, call, type) : {}
}

export function timeOutRequest(context: BalancerContext, { about: call }: TimerFired<'callTimeout'>): Result {
  return finishRequest(context, call, 'error')
}

export function scheduleHealthChecks({ settings }: BalancerContext): Result {
  return { effects: settings.healthChecks ? [startTimer(checkPeriodMs(settings), 'checkInterval')] : [] }
}

export function sendHealthChecks({ servers, settings, checkRound }: BalancerContext): Result {
  const serverIds = servers.map(({ id }) => id)
  return {
    update: { checkRound: checkRound + 1, servers: servers.map((server) => ({ ...server, isCheckPending: true })) },
    effects: [
      send(serverIds, { type: 'check', call: checkRound + 1 }),
      startTimer(settings.checkTimeout, 'checkTimeout'),
      startTimer(checkPeriodMs(settings), 'checkInterval'),
    ],
  }
}

/** A server changes status once enough consecutive health checks have contradicted it. */
function afterCheck(server: Server, hasPassed: boolean, settings: LoadBalancingSettings): Server {
  const streak = hasPassed === server.isHealthy ? 0 : server.streak + 1
  const threshold = server.isHealthy ? settings.unhealthyThreshold : settings.healthyThreshold
  return {
    ...server,
    isCheckPending: false,
    ...(streak >= threshold ? { streak: 0, isHealthy: hasPassed } : { streak }),
  }
}

/** Ignores late and duplicated replies. */
export function recordCheckReply(
  { servers, settings, checkRound }: BalancerContext,
  { from, message }: Received<CheckReply>,
): Result {
  if (message.call !== checkRound) return {}
  const record = (server: Server) =>
    server.isCheckPending
      ? { ...afterCheck(server, message.type === 'healthy', settings), openAtLastCheck: server.open }
      : server
  return { update: { servers: updateServer(servers, from, record) } }
}

export function failPendingChecks({ servers, settings }: BalancerContext): Result {
  return {
    update: {
      servers: servers.map((server) => (server.isCheckPending ? afterCheck(server, false, settings) : server)),
    },
  }
}
