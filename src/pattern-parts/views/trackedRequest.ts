import type { NodeSnapshot } from '../../sim/replay/nodeSnapshot.ts'
import type { MessageDelivered, MessageSent, Outcome, TraceEvent } from '../../sim/trace.ts'
import { type Gathered, type GatherTrace, gathererTimers } from '../roles/gatherTrace.ts'
import { type HeldRequest, nextHeld } from './heldRequest.ts'

export interface TrackedPart<Value = unknown> {
  readonly name: string
  /** The nodes that the gatherer requested this part from, in order. `since` is the time of the first request. */
  readonly sentTo: readonly string[]
  readonly since: number | null
  /** The first node that responded in time, or null if none has. */
  readonly responder: string | null
  readonly arrivedAt: number | null
  /** When the part arrived, if that was too late to be in the response. */
  readonly lateAt: number | null
  /** The part's value, whether it arrived in time or not. */
  readonly value: Value | null
}

export interface TrackedRequest<Value = unknown, Combined = unknown> {
  readonly call: number
  readonly since: number
  readonly parts: readonly TrackedPart<Value>[]
  /**
   * When the gatherer sent its response, or when the request ended if that came first. Parts that arrive later are not
   * in the response.
   */
  readonly assembledAt: number | null
  /** When the client received the response or timed out. */
  readonly endedAt: number | null
  readonly outcome: Outcome | null
  readonly value: Gathered<Combined> | null
  /** When the gatherer last received an error for one of the parts. */
  readonly lastErrorAt: number | null
  readonly held: HeldRequest
}

export const isMissing = ({ arrivedAt }: TrackedPart) => arrivedAt === null

/** The request's deadline timer. It runs for as long as the gatherer waits for parts. */
export function deadlineOf(gatherer: NodeSnapshot | undefined, request: TrackedRequest | null) {
  return request ? gathererTimers.running(gatherer, `deadline ${request.call}`) : undefined
}

const NOT_REQUESTED = { sentTo: [], since: null, responder: null, arrivedAt: null, lateAt: null, value: null }

/**
 * Returns the tracked request updated with one trace event. `gatherer` is the id of the node that collects the parts,
 * and `parts` returns the names of the parts that a new request needs.
 */
export function trackRequest<Value, Combined>(
  request: TrackedRequest<Value, Combined> | null,
  event: TraceEvent<GatherTrace<Value, Combined>>,
  gatherer: string,
  parts: () => readonly string[],
): TrackedRequest<Value, Combined> | null {
  switch (event.type) {
    case 'operation.invoked': {
      const held = nextHeld(request?.held ?? null, event)
      // Any request but a held one waits until the current one has ended.
      if (held ? held.id !== event.id : request?.endedAt === null) return request
      const { id: call, t: since } = event
      const unfinished = { assembledAt: null, endedAt: null, outcome: null, value: null, lastErrorAt: null }
      return { call, since, held, parts: parts().map((name) => ({ name, ...NOT_REQUESTED })), ...unfinished }
    }
    case 'operation.completed': {
      if (request?.call !== event.id) return request
      const { t: endedAt, outcome, value } = event
      return {
        ...request,
        assembledAt: request.assembledAt ?? endedAt,
        endedAt,
        outcome,
        value,
        held: nextHeld(request.held, event),
      }
    }
    case 'message.sent':
    case 'message.delivered':
      return request && request.call === event.message.call ? applyMessage(request, event, gatherer) : request
    default:
      return request
  }
}

function applyMessage<Value, Combined>(
  request: TrackedRequest<Value, Combined>,
  event: MessageSent<GatherTrace<Value, Combined>> | MessageDelivered<GatherTrace<Value, Combined>>,
  gatherer: string,
): TrackedRequest<Value, Combined> {
  const { t, from, to, message } = event
  const updatePart = (name: string, change: (part: TrackedPart<Value>) => TrackedPart<Value>) => ({
    ...request,
    parts: request.parts.map((part) => (part.name === name ? change(part) : part)),
  })
  if (event.type === 'message.sent' && from === gatherer) {
    // Apart from its requests for parts, the gatherer sends only its response to the client.
    if (message.type !== 'part') return { ...request, assembledAt: request.assembledAt ?? t }
    return updatePart(message.part, (part) => ({ ...part, sentTo: [...part.sentTo, to], since: part.since ?? t }))
  }
  if (event.type === 'message.sent' || to !== gatherer) return request
  if (message.type === 'error') return { ...request, lastErrorAt: t }
  if (message.type !== 'result') return request
  const { value = null } = message
  return updatePart(message.part, (part) => {
    if (part.arrivedAt !== null || part.lateAt !== null) return part
    return request.assembledAt === null
      ? { ...part, responder: from, arrivedAt: t, value }
      : { ...part, lateAt: t, value }
  })
}
