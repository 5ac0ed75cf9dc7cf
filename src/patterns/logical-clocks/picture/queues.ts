// Identifies the messages in the hold-back queues. A node shows only their values, which two messages may share.

import { withKey } from '../../../pattern-parts/node/records.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { deliveryRecord } from '../protocol/member.ts'
import type { Broadcast, Ordering } from '../protocol/orderings.ts'
import type { ClockTrace } from '../protocol/trace.ts'

interface Inbox {
  /** The broadcasts that the node has sent or received and has yet to deliver, by id. */
  readonly waiting: SortedMap<Broadcast>
  /** The ids of those that it has delivered. It ignores their duplicates. */
  readonly delivered: SortedMap<true>
}

/** What each node has received since it last started. */
export type Inboxes = Readonly<Record<string, Inbox>>

const EMPTY_INBOX: Inbox = { waiting: SortedMap.EMPTY, delivered: SortedMap.EMPTY }

export function nextInboxes(inboxes: Inboxes, event: TraceEvent<ClockTrace>): Inboxes {
  if (event.type === 'node.crashed') return withKey(inboxes, event.node, EMPTY_INBOX)
  const delivery = deliveryRecord.writtenBy(event)
  if (event.type === 'disk.written' && delivery) {
    const { waiting, delivered } = inboxes[event.node] ?? EMPTY_INBOX
    const { id } = delivery
    return withKey(inboxes, event.node, { waiting: waiting.delete(id), delivered: delivered.set(id, true) })
  }
  if ((event.type !== 'message.sent' && event.type !== 'message.delivered') || event.message.type !== 'Broadcast')
    return inboxes
  const node = event.type === 'message.sent' ? event.from : event.to
  const { message } = event
  const { waiting, delivered } = inboxes[node] ?? EMPTY_INBOX
  if (delivered.has(message.id)) return inboxes
  return withKey(inboxes, node, { waiting: waiting.set(message.id, message), delivered })
}

/** The messages behind the `values` that a node shows in its queue, in the same order. */
export function identifyQueue(inbox: Inbox | undefined, values: readonly string[], ordering: Ordering): Broadcast[] {
  const waiting = inbox?.waiting.values() ?? []
  const candidates = waiting.filter(({ value }) => values.includes(value)).sort(ordering.compare)
  return values.flatMap((value) => {
    const index = candidates.findIndex((message) => message.value === value)
    return index < 0 ? [] : candidates.splice(index, 1)
  })
}
