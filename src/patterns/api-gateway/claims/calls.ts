// Recognizes the requests in a trace, for the claims, the captions and the metrics.

import type { MessageSent, TraceEvent } from '../../../sim/trace.ts'
import { CLIENTS, isGateway } from '../protocol/nodes.ts'
import { type GatewayTrace, isRequest } from '../protocol/trace.ts'

/** Returns the request and its recipient, if the event delivers a client's request to a gateway or a service. */
export function clientRequestOf(event: TraceEvent<GatewayTrace>) {
  if (event.type !== 'message.delivered' || !CLIENTS.includes(event.from)) return null
  return isRequest(event.message) ? { message: event.message, to: event.to } : null
}

export const isRequestToService = ({ message, to }: MessageSent<GatewayTrace>) => isRequest(message) && !isGateway(to)
