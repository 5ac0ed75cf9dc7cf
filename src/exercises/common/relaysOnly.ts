import { exercisedBy, type Monitor, safetyMonitor } from '../../sim/claim.ts'
import { type CallMessage, isCallMessage, type ProxyTrace } from './proxiedCalls.ts'
import { sendingTests } from './sentBy.ts'

/**
 * A monitor for a proxy. It requires that each message of these types that the proxy sends matches one that it has
 * received, with the same `call`, so that an answer cannot pass by inventing replies.
 */
export function relaysOnly(proxy: string, types: readonly CallMessage['type'][]): Monitor<unknown> {
  const isRelay = sendingTests<ProxyTrace>().sentBy(proxy, ...types)
  const monitor = safetyMonitor<readonly string[], ProxyTrace>([], (received, event, id, reportViolation) => {
    if (!('message' in event) || !isCallMessage(event.message) || !types.includes(event.message.type)) return received
    const key = `${event.message.type} ${event.message.call}`
    if (event.type === 'message.delivered' && event.to === proxy) return [...received, key]
    if (!isRelay(event)) return received
    if (!received.includes(key)) reportViolation(id)
    return received.toSpliced(received.indexOf(key), 1)
  })
  return exercisedBy(isRelay, monitor)
}
