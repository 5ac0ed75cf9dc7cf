// A round-robin load balancer with passive health checks, like nginx's `max_fails=1` and `fail_timeout`: a server that
// misses a timeout is left out for a while.
// Simplified: a failed request is not sent to another server. If every server is left out, all of them are used.
import { roundRobin } from '../../../pattern-parts/algorithms/loadBalancing.ts'
import type { TimerFired } from '../../../pattern-parts/node/effects.ts'
import { callsWithTimeout, idleOrBusyStates, type OpenCalls } from '../../../pattern-parts/node/openCalls.ts'
import { type HandlerResult, reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import type { Received } from '../../../sim/node.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { PrimerSettings } from '../parameters.ts'
import { CLIENT, serversOf } from './shop.ts'
import { type BalancerTimer, type Reply, type Request, send, startTimer } from './trace.ts'

export const REMOVAL_MS = 5000

interface Balancer extends OpenCalls<{ readonly server: string; readonly attempt: number }> {
  readonly settings: PrimerSettings
  readonly servers: readonly { readonly id: string; readonly lastRequestNumber: number }[]
  readonly requestCount: number
  readonly removed: readonly string[]
}

export const balancerFields = shownFields(({ open, removed }: Balancer) => ({ open: open.size, removed }))

type BalancerEvent = Received<Request> | Received<Reply> | BalancerTimer

const calls = callsWithTimeout('serverTimeout')

function forwardRequest(context: Balancer, { message }: Received<Request>): HandlerResult<Balancer> {
  const { settings, servers, removed, open } = context
  const chosen = roundRobin(servers.filter(({ id }) => !removed.includes(id))) ?? roundRobin(servers)
  if (!chosen) return {}
  const requestCount = context.requestCount + 1
  return {
    update: {
      requestCount,
      servers: servers.map((server) => (server === chosen ? { ...server, lastRequestNumber: requestCount } : server)),
      open: open.set(message.call, { server: chosen.id, attempt: message.attempt }),
    },
    effects: calls.attempt(message.call, send(chosen.id, message), settings.serverTimeout),
  }
}

function forwardReply(context: Balancer, { message }: Received<Reply>): HandlerResult<Balancer> {
  const isAwaited = context.open.get(message.call)?.attempt === message.attempt
  return isAwaited ? calls.finish(context, message.call, [send(CLIENT, message)]) : {}
}

function giveUp(context: Balancer, { about: call }: TimerFired): HandlerResult<Balancer> {
  const request = context.open.get(call)
  if (!request) return {}
  const { server, attempt } = request
  const error = send(CLIENT, { type: 'error', call, attempt })
  if (!context.settings.detectFailures || context.removed.includes(server)) return calls.finish(context, call, [error])
  const removed = [...context.removed, server]
  return calls.finish(context, call, [error, startTimer(REMOVAL_MS, 'restore', server)], { removed })
}

export const balancerMachine = reducerMachine<Balancer, BalancerEvent, PrimerSettings>({
  id: 'balancer',
  start: ({ settings, variant }) => ({
    settings,
    servers: serversOf(settings, variant).map((id) => ({ id, lastRequestNumber: 0 })),
    requestCount: 0,
    removed: [],
    open: SortedMap.EMPTY,
  }),
  on: {
    browse: forwardRequest,
    buy: forwardRequest,
    response: forwardReply,
    error: forwardReply,
    serverTimeout: giveUp,
    restore: ({ removed }, { about }) => ({ update: { removed: removed.filter((id) => id !== about) } }),
  },
  ...idleOrBusyStates('waiting'),
})
