// The services. They trust requests from a gateway. When clients call them directly, each runs its own filter chain,
// with its own rate-limit counters.

import type { HandlerResult } from '../../../pattern-parts/node/reducerMachine.ts'
import type { Body } from '../../../pattern-parts/roles/messages.ts'
import type { ExtraHandlers, ServerContext, ServerOptions } from '../../../pattern-parts/roles/server.ts'
import type { Received } from '../../../sim/node.ts'
import type { Settings } from '../../../sim/run.ts'
import type { GatewaySettings } from '../parameters.ts'
import { type FilterState, INITIAL_FILTER_STATE, runFilters } from './filters.ts'
import { isGateway } from './nodes.ts'
import { serviceOf } from './requests.ts'
import { type GatewayTrace, type Request, type StatusReply, send } from './trace.ts'

interface ServiceContext extends ServerContext {
  readonly filters?: FilterState
}

const extraHandlers: ExtraHandlers = (acceptRequest) => {
  function handleRequest(
    context: ServiceContext & { readonly settings: GatewaySettings },
    event: Received<Request>,
  ): HandlerResult<ServiceContext> {
    const { settings, working, queue } = context
    const { message, from, elapsed } = event
    const { call, attempt } = message
    const reject = (reply: Body<StatusReply>) => [send(from, { ...reply, call })]
    const isFull = working === settings.workers && queue.length === settings.queue
    if (isFull) return { effects: [send(from, { type: 'busy', call, ...(attempt !== undefined && { attempt }) })] }
    if (isGateway(from)) return acceptRequest(context, event)
    if (serviceOf(message.path) === undefined) return { effects: reject({ type: 'rejected', status: 404 }) }
    const { filters, response } = runFilters(context.filters ?? INITIAL_FILTER_STATE, message, elapsed, {
      ...settings,
      cache: false,
    })
    if (response) return { update: { filters }, effects: reject(response) }
    const { update, effects = [] } = acceptRequest(context, event)
    return { update: { ...update, filters }, effects }
  }
  return { request: handleRequest, rpc: handleRequest }
}

/** The account and product services, which use HTTP. */
export const httpServiceOptions: ServerOptions<unknown, Settings, GatewayTrace> = {
  extraHandlers,
  errors: { request: { type: 'garbled' } },
}

/** The order service uses RPC, and replies to an HTTP request with an invalid response. */
export const rpcServiceOptions: ServerOptions<unknown, Settings, GatewayTrace> = {
  extraHandlers,
  responses: { rpc: { type: 'rpcResult' }, request: { type: 'garbled' } },
  errors: { rpc: { type: 'garbled' }, request: { type: 'garbled' } },
}
