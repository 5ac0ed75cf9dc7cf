// A fold that works out, from messages alone, which token and which ticket count a correct storage may hold.

import { withKey } from '../../pattern-parts/node/records.ts'
import type { Read, Refused, Write } from '../../patterns/split-brain/protocol/messages.ts'
import type { SplitBrainTrace, StorageReply } from '../../patterns/split-brain/protocol/trace.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../../sim/persistentMap.ts'
import type { TraceFold } from '../../sim/replay/traceFold.ts'
import type { MessageDelivered, MessageSent, TraceEvent } from '../../sim/trace.ts'
import { sendingTests } from '../common/sentBy.ts'

type Request = Read | Write
export type RequestEvent = MessageDelivered<SplitBrainTrace> & { readonly message: Request }
export type ReplyEvent = MessageSent<SplitBrainTrace> & { readonly message: StorageReply }

export const { sentBy } = sendingTests<SplitBrainTrace>()

/** The highest token and the highest ticket count in a set of requests. */
interface Highest {
  readonly token: number
  readonly sold: number
}

/**
 * A crash can come between a save and its reply, so a correct storage holds values between `accepted` and `received`.
 */
export interface Exchanges {
  readonly requests: PersistentMap<Request>
  /** By server, its last request. */
  readonly latest: Readonly<Record<string, Request>>
  /** Leaves out the stale requests, unless the storage has accepted them. */
  readonly received: Highest
  readonly accepted: Highest
}

const NONE: Highest = { token: 0, sold: 0 }

const raise = (highest: Highest, request: Request): Highest => ({
  token: Math.max(highest.token, request.token),
  sold: Math.max(highest.sold, request.type === 'write' ? request.sold : 0),
})

const keyOf = (server: string, token: number, write?: Pick<Refused, 'call' | 'sold'>) =>
  [server, token, write?.call, write?.sold].join(' ')

export const requestKey = ({ from, message }: RequestEvent) =>
  keyOf(from, message.token, message.type === 'write' ? message : undefined)

export function replyKey({ to, message }: ReplyEvent): string {
  if (message.type === 'told') return keyOf(to, message.token)
  return keyOf(to, message.type === 'refused' ? (message.was ?? message.token) : message.token, message)
}

export function isRequest(event: TraceEvent<SplitBrainTrace>): event is RequestEvent {
  return event.type === 'message.delivered' && event.to === 'storage'
}

export const isAcceptance = sentBy('storage', 'told', 'written')

export const isStale = ({ token }: Request, { accepted }: Exchanges) => token < accepted.token

export function matchingRequest(reply: ReplyEvent, { requests }: Exchanges): Request | undefined {
  return lookUp(requests, replyKey(reply))
}

/**
 * A reply that matches no request is taken to answer its recipient's last one. A wrong field then neither hides a
 * stale request that was accepted, nor passes for one.
 */
export function answeredRequest(reply: ReplyEvent, exchanges: Exchanges): Request | undefined {
  return matchingRequest(reply, exchanges) ?? exchanges.latest[reply.to]
}

export const exchangesFold: TraceFold<Exchanges, SplitBrainTrace> = {
  start: { requests: EMPTY, latest: {}, received: NONE, accepted: NONE },
  next: (before, event) => {
    if (isRequest(event))
      return {
        ...before,
        requests: put(before.requests, requestKey(event), event.message),
        latest: withKey(before.latest, event.from, event.message),
        received: isStale(event.message, before) ? before.received : raise(before.received, event.message),
      }
    const request = isAcceptance(event) && answeredRequest(event, before)
    if (!request) return before
    return { ...before, received: raise(before.received, request), accepted: raise(before.accepted, request) }
  },
}
