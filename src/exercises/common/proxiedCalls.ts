// The reference model of a proxy that forwards each of the client's requests once, and gives it a timeout.

import type { BreakerTrace } from '../../patterns/circuit-breaker/protocol/trace.ts'
import type { LoadBalancingTrace } from '../../patterns/load-balancing/protocol/trace.ts'
import type { RateLimiterTrace } from '../../patterns/rate-limiter/protocol/trace.ts'
import type { EventRef } from '../../sim/interventions/disturbance.ts'
import type { TraceFold } from '../../sim/replay/traceFold.ts'
import { SortedMap } from '../../sim/sortedMap.ts'
import type { TraceTypes } from '../../sim/trace.ts'

/** What the patterns whose exercise is a proxy have in their traces. */
export interface ProxyTrace extends TraceTypes {
  readonly message: (BreakerTrace | LoadBalancingTrace | RateLimiterTrace)['message']
}

/** A client's request, or a reply to it, on either side of the proxy. */
export type CallMessage = Extract<ProxyTrace['message'], { type: (typeof CALL_MESSAGES)[number] }>

const CALL_MESSAGES = [
  'request',
  'probe',
  'response',
  'error',
  'rejected',
] as const satisfies ProxyTrace['message']['type'][]

export const isCallMessage = (message: ProxyTrace['message']): message is CallMessage =>
  CALL_MESSAGES.some((type) => type === message.type)

export interface ProxiedCall {
  /** The latest step: the request's arrival, its forwarding, or the arrival of its reply. */
  readonly since: EventRef
  /** Null until the request is forwarded. */
  readonly server: string | null
  /** The type of the server's reply, once it has arrived. */
  readonly reply: CallMessage['type'] | null
}

/** The requests that the proxy has received and not answered yet, by call. */
export type ProxiedCalls = SortedMap<ProxiedCall>

/** True if the request has been forwarded, and its reply has not arrived. */
export const isAwaitingReply = ({ server, reply }: ProxiedCall) => server !== null && reply === null

export function proxiedCallsFold(proxy: string): TraceFold<ProxiedCalls, ProxyTrace> {
  return {
    start: SortedMap.EMPTY,
    next: (calls, event, id) => {
      if (!('message' in event) || !isCallMessage(event.message)) return calls
      const key = event.message.call
      const since = { id, t: event.t }
      const call = calls.get(key)
      if (event.type === 'message.delivered' && event.to === proxy) {
        if (event.from === 'client') return calls.set(key, { since, server: null, reply: null })
        return call?.server === event.from ? calls.set(key, { ...call, since, reply: event.message.type }) : calls
      }
      if (event.type !== 'message.sent' || event.from !== proxy || !call) return calls
      return event.to === 'client' ? calls.delete(key) : calls.set(key, { since, server: event.to, reply: null })
    },
  }
}
