// The reverse proxy behind the gateway, the load balancer and the cache. It sends a request to one or more servers in
// sequence, and merges their responses. The first error or a timeout fails the request.
// Simplified: a proxy adds network hops but no processing time, so it is never the bottleneck. It never retries.

import { finishCall, idleOrBusyStates, type OpenCalls } from '../../../pattern-parts/node/openCalls.ts'
import { type HandlerResult, type Reducer, reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import type { Body } from '../../../pattern-parts/roles/messages.ts'
import type { NodeInput } from '../../../sim/model.ts'
import type { NodeMachine, Received, Signal } from '../../../sim/node.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { ShopSettings } from '../parameters.ts'
import { calleesOf, timeoutMs } from './architectures.ts'
import { cancelTimer, type Page, type ProxyTimer, type Reply, type Request, send, startTimer } from './trace.ts'

interface Call {
  readonly caller: string
  readonly request: Request
  /** The servers that have not responded yet. The first one has been called. */
  readonly servers: readonly string[]
  readonly page: Page
}

export interface ProxyContext<State> extends OpenCalls<Call>, Pick<NodeInput<ShopSettings>, 'settings' | 'variant'> {
  readonly callees: readonly string[]
  readonly state: State
}

export const proxyFields = shownFields(({ open }: ProxyContext<unknown>) => ({ open: open.size }))

/** The servers to call. If there are none, `page` is the response. */
interface Route<State> {
  readonly servers: readonly string[]
  readonly page?: Page
  readonly state?: State
}

interface ProxyOptions<State> {
  readonly id: string
  /** The types of request that reach it. */
  readonly accepts: readonly Request['type'][]
  start(input: NodeInput<ShopSettings>): State
  route(context: ProxyContext<State>, received: Received<Request>): Route<State>
  /** Returns the proxy's state after the last server has responded. */
  onResponse?(state: State, request: Request, page: Page, elapsed: number): State
  /** The handlers for an operator's actions. */
  readonly actionHandlers?: Reducer<ProxyContext<State>>['on']
}

export function createProxyMachine<State>({
  id,
  accepts,
  start,
  route,
  onResponse,
  actionHandlers,
}: ProxyOptions<State>): NodeMachine<ProxyContext<State>> {
  type Context = ProxyContext<State>

  function accept(context: Context, received: Received<Request>): HandlerResult<Context> {
    const { message: request, from: caller } = received
    const { call } = request
    // The network has duplicated the request.
    if (context.open.has(call)) return {}
    const { servers, page = {}, state = context.state } = route(context, received)
    if (!servers[0]) return { effects: [send(caller, { type: 'response', call, value: page })] }
    return {
      update: { state, open: context.open.set(call, { caller, request, servers, page }) },
      effects: [send(servers[0], request), startTimer(timeoutMs(context.settings), 'timeout', call)],
    }
  }

  function finish(
    context: Context,
    call: number,
    response: Body<Reply>,
    state = context.state,
  ): HandlerResult<Context> {
    const caller = context.open.get(call)?.caller
    return caller
      ? finishCall(context, call, [cancelTimer('timeout', call), send(caller, { ...response, call })], { state })
      : {}
  }

  function handleResponse(context: Context, { message, from, elapsed }: Received<Reply>): HandlerResult<Context> {
    const { call } = message
    const open = context.open.get(call)
    if (open?.servers[0] !== from) return {}
    if (message.type === 'error') return finish(context, call, { type: 'error' })
    const page = { ...open.page, ...message.value }
    const servers = open.servers.slice(1)
    if (!servers[0])
      return finish(
        context,
        call,
        { type: 'response', value: page },
        onResponse?.(context.state, open.request, page, elapsed),
      )
    return {
      update: { open: context.open.set(call, { ...open, servers, page }) },
      effects: [send(servers[0], open.request)],
    }
  }

  return reducerMachine<Context, Signal<string>, ShopSettings>({
    id,
    start: (input) => {
      const { settings, variant } = input
      return {
        settings,
        variant,
        callees: calleesOf(settings, variant)[id] ?? [],
        open: SortedMap.EMPTY,
        state: start(input),
      }
    },
    on: {
      ...Object.fromEntries(accepts.map((type) => [type, accept])),
      response: handleResponse,
      error: handleResponse,
      timeout: (context, { about }: ProxyTimer) => finish(context, about, { type: 'error' }),
      ...actionHandlers,
    },
    ...idleOrBusyStates('waiting'),
  })
}
