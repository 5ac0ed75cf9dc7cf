// The node that discovers instances and calls them in round-robin order: the client, or a router acting for it. It
// either refreshes a cached list periodically, like Eureka's DiscoveryClient, or queries the registry for each request.
// Simplified: a failed request is not retried on another instance, and the cache is already filled when a run starts.

import { finishCall, idleOrBusyStates, type OpenCalls } from '../../../pattern-parts/node/openCalls.ts'
import { type HandlerResult, reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import { idsOf } from '../../../pattern-parts/topologies.ts'
import type { Invoked, Received } from '../../../sim/node.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { Outcome } from '../../../sim/trace.ts'
import type { RegistrySettings } from '../parameters.ts'
import {
  type CallerTimer,
  cancelTimer,
  complete,
  type InstanceList,
  type RegistryTrace,
  type Reply,
  type Request,
  send,
  startTimer,
} from './trace.ts'

interface Call {
  /** The node to respond to, or null for the client's own operation. */
  readonly from: string | null
  /** True once the request has been sent to an instance. */
  readonly isSent: boolean
}

interface CallerContext extends OpenCalls<Call> {
  readonly settings: RegistrySettings
  /** False for a client that leaves discovery to the router. */
  readonly discovers: boolean
  /** The nodes to call, and the round-robin counter. */
  readonly instances: readonly string[]
  readonly calls: number
  /** The numbers of the last fetch sent and of the one that `instances` came from. An older list is ignored. */
  readonly lastFetch: number
  readonly knownFetch: number
}

export const callerFields = shownFields(({ instances, open }: CallerContext) => ({ knows: instances, open: open.size }))

type CallerEvent = Invoked<RegistryTrace['operation']> | Received<Request | Reply | InstanceList> | CallerTimer

const usesCache = ({ settings, discovers }: CallerContext) => discovers && settings.clientCache

const fetchList = (settings: RegistrySettings, fetch: number) => [
  send('registry', { type: 'lookup', fetch }),
  startTimer(settings.fetchInterval, 'fetch'),
]

type Ending = Reply['type'] | 'timeout'

const OUTCOMES: Readonly<Record<Ending, Outcome>> = { response: 'ok', error: 'fail', timeout: 'unknown' }

function startCall(context: CallerContext, call: number, from: string | null): HandlerResult<CallerContext> {
  const { open, settings, discovers } = context
  // Ignore a duplicate of an open request.
  if (open.has(call)) return {}
  const opened = { open: open.set(call, { from, isSent: false }) }
  const timeoutMs = settings.callTimeout * (discovers ? 1 : 2)
  const timer = startTimer(timeoutMs, 'callTimeout', call)
  if (discovers && !usesCache(context))
    return { update: opened, effects: [send('registry', { type: 'lookup', call }), timer] }
  const sent = callNext({ ...context, ...opened }, call, context.instances)
  return { update: { ...opened, ...sent.update }, effects: [timer, ...(sent.effects ?? [])] }
}

/** Sends the request to the next instance in round-robin order, or fails it if the list is empty. */
function callNext(context: CallerContext, call: number, servers: readonly string[]): HandlerResult<CallerContext> {
  const next = servers[context.calls % servers.length]
  if (next === undefined) return finish(context, call, 'error')
  const open = context.open.set(call, { ...(context.open.get(call) as Call), isSent: true })
  return { update: { open, calls: context.calls + 1 }, effects: [send(next, { type: 'request', call })] }
}

/** Completes the client's operation, or forwards the result to the client. */
function finish(context: CallerContext, call: number, type: Ending) {
  const from = context.open.get(call)?.from ?? null
  const result =
    from === null ? complete(call, OUTCOMES[type]) : send(from, { type: type === 'response' ? type : 'error', call })
  return finishCall(context, call, [cancelTimer('callTimeout', call), result])
}

const handleReply = (context: CallerContext, { message, type }: Received<Reply>) => finish(context, message.call, type)

export const callerMachine = reducerMachine<CallerContext, CallerEvent, RegistrySettings>({
  id: 'caller',
  start: ({ id, settings, variant, nodes, restarted }) => {
    const discovers = id === 'router' || variant === 'clientSide'
    const present = nodes.filter(({ member }) => member !== 'away')
    const instances = discovers ? (restarted ? [] : idsOf(present, 'server')) : ['router']
    return { settings, discovers, instances, calls: 0, lastFetch: 1, knownFetch: 0, open: SortedMap.EMPTY }
  },
  onStart: (context) => (usesCache(context) ? fetchList(context.settings, context.lastFetch) : []),
  on: {
    invoke: (context, { id }) => startCall(context, id, null),
    request: (context, { message, from }) => startCall(context, message.call, from),
    fetch: ({ settings, lastFetch }) => ({
      update: { lastFetch: lastFetch + 1 },
      effects: fetchList(settings, lastFetch + 1),
    }),
    servers: (context, { message: { call, fetch, servers } }) => {
      if (fetch !== undefined) {
        const isNewer = context.knownFetch < fetch && fetch <= context.lastFetch
        return isNewer ? { update: { instances: servers, knownFetch: fetch } } : {}
      }
      const sent =
        call !== undefined && context.open.get(call)?.isSent === false ? callNext(context, call, servers) : {}
      return { ...sent, update: { instances: servers, ...sent.update } }
    },
    response: handleReply,
    error: handleReply,
    callTimeout: (context, { about }) => finish(context, about, 'timeout'),
  },
  ...idleOrBusyStates('waiting'),
})
