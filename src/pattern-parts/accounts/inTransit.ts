// Where a call's messages were when it timed out.
import type { MessageSent, TraceEvent, TraceTypes } from '../../sim/trace.ts'
import type { AccountStep, Violation } from '../../sim/violation.ts'
import { formatDuration } from '../../text/durations.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { causesOf } from './events.ts'

type Sent = MessageSent<TraceTypes>

const headerOf = ({ message }: Sent) => ({
  call: 'call' in message ? message.call : undefined,
  attempt: 'attempt' in message ? message.attempt : undefined,
})

/**
 * If the step's event is the timeout of a call, or its direct effect, and the request or its response was still in
 * transit, adds a sentence that says so. `responseTypes` is needed where both nodes number calls of their own.
 */
export function withTransit(violation: Violation, step: AccountStep, responseTypes?: readonly string[]): AccountStep {
  const { event, says } = step
  const timeout = event.type === 'timer.fired' ? event : violation.trace[event.cause ?? -1]
  const transit = timeout && describeTransit(violation, timeout, responseTypes)
  return transit ? { event, says: { en: `${says.en} ${transit.en}`, fr: `${says.fr} ${transit.fr}` } } : step
}

function describeTransit(
  violation: Violation,
  timeout: TraceEvent<TraceTypes>,
  responseTypes?: readonly string[],
): LocalizedText | undefined {
  const request = findTimedRequest(violation, timeout)
  if (!request) return undefined
  const { call, attempt } = headerOf(request)
  const { trace } = violation
  const during = trace.slice(trace.lastIndexOf(request), trace.lastIndexOf(timeout))
  const response = during
    .filter((event) => event.type === 'message.sent')
    .filter(({ from, to }) => from === request.to && to === request.from)
    .filter(({ message }) => responseTypes?.includes(message.type) ?? true)
    .find((event) => headerOf(event).call === call && headerOf(event).attempt === attempt)
  const due = findPendingArrival(during, response ?? request)
  if (due === undefined || due < timeout.t) return undefined
  const [needed, allowed] = [formatDuration(due - request.t), formatDuration(timeout.t - request.t)]
  const delay = needed.en === allowed.en ? { en: `about ${needed.en}`, fr: `environ ${needed.fr}` } : needed
  return response
    ? {
        en: `The response is still in transit: the round trip takes ${delay.en}, and the timeout is ${allowed.en}.`,
        fr: `La réponse est encore en transit : l’aller-retour prend ${delay.fr}, pour un timeout de ${allowed.fr}.`,
      }
    : {
        en: `The request is still in transit: it takes ${delay.en} to arrive, and the timeout is ${allowed.en}.`,
        fr: `La requête est encore en transit : elle met ${delay.fr} à arriver, pour un timeout de ${allowed.fr}.`,
      }
}

/** A call's timer is set when its request is sent, and its name ends with the call's number. */
function findTimedRequest(violation: Violation, timeout: TraceEvent<TraceTypes>): Sent | undefined {
  if (timeout.type !== 'timer.fired') return undefined
  const [, set] = causesOf(violation, timeout)
  if (set?.type !== 'timer.set') return undefined
  return violation
    .all('message.sent')
    .filter(({ from, t, cause }) => from === set.node && t === set.t && cause === set.cause)
    .find((event) => set.timer.endsWith(` ${headerOf(event).call}`))
}

/** When the message is due (µs), unless it arrived, was lost or was duplicated during these events. */
function findPendingArrival(events: readonly TraceEvent<TraceTypes>[], sent: Sent): number | undefined {
  let { due } = sent
  for (const event of events) {
    if (event.type === 'message.duplicated' && event.of === sent.id) return undefined
    if (!('message' in event) || event.id !== sent.id) continue
    if (!('due' in event)) return undefined
    due = event.due
  }
  return due
}
