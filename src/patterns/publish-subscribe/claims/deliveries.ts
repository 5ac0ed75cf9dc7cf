// A fold that tracks which messages each receiver has processed, for the claims, captions, metrics and picture.
// Messages are numbered, so duplicates and gaps can be detected.

import { mapValues, withKey } from '../../../pattern-parts/node/records.ts'
import type { EventRef } from '../../../sim/interventions/disturbance.ts'
import { merge } from '../../../sim/merge.ts'
import { sharedFold, type TraceFold } from '../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { NodeContext, TraceEvent } from '../../../sim/trace.ts'
import { HANDLERS } from '../content/topology.ts'
import { brokerFields } from '../protocol/broker.ts'
import { subscriberFields } from '../protocol/clientHandlers.ts'
import { type PubSubTrace, serialNumberIn } from '../protocol/trace.ts'

interface Receiver {
  readonly isSubscribed: boolean
  /** It has left. Messages are still owed to it, but it cannot receive them until it joins again. */
  readonly isAway: boolean
  /** By number, the messages published since it subscribed that it has not handled, and when they were published. */
  readonly owed: SortedMap<EventRef>
  /** The largest size of `owed` since it was last empty. */
  readonly peakOwed: number
  /** The messages that it has handled, without retained ones. */
  readonly seen: SortedMap<true>
  /** The size of its backlog at the broker. */
  readonly backlog: number
  /** The newest message processed, not counting retained ones. */
  readonly newest: number
  readonly handled: number
  readonly repeated: number
  /** The fields that the node shows. */
  readonly shown: { readonly value: number | null; readonly retained?: boolean }
}

export interface Deliveries {
  readonly published: number
  /** The newest message that has reached the broker. */
  readonly accepted: number
  readonly receivers: Readonly<Record<string, Receiver>>
}

const UNSUBSCRIBED: Receiver = {
  isSubscribed: false,
  isAway: false,
  backlog: 0,
  newest: 0,
  handled: 0,
  repeated: 0,
  owed: SortedMap.EMPTY,
  peakOwed: 0,
  seen: SortedMap.EMPTY,
  shown: { value: null },
}

export const receiverOf = ({ receivers }: Deliveries, node: string): Receiver => receivers[node] ?? UNSUBSCRIBED

const startingWith = (receivers: Deliveries['receivers']) =>
  sharedFold<Deliveries, PubSubTrace>({ start: { published: 0, accepted: 0, receivers }, next })

const THROUGH_BROKER = startingWith({})
/** Handlers that are called directly count as subscribed from the start. */
const CALLED_DIRECTLY = startingWith(
  Object.fromEntries(HANDLERS.map((id) => [id, { ...UNSUBSCRIBED, isSubscribed: true }])),
)

export function deliveriesFold(variant: string): TraceFold<Deliveries, PubSubTrace> {
  return variant === 'inTurn' ? CALLED_DIRECTLY : THROUGH_BROKER
}

function next(deliveries: Deliveries, event: TraceEvent<PubSubTrace>, id: number): Deliveries {
  const updateReceiver = (node: string, changes: (receiver: Receiver) => Partial<Receiver>): Deliveries => {
    const receiver = receiverOf(deliveries, node)
    return { ...deliveries, receivers: withKey(deliveries.receivers, node, { ...receiver, ...changes(receiver) }) }
  }
  switch (event.type) {
    case 'message.sent': {
      const published = serialNumberIn(event.message) ?? 0
      // The copies that the broker forwards are never new.
      if (published <= deliveries.published) return deliveries
      const receivers = mapValues(deliveries.receivers, (receiver) => {
        const { isSubscribed, owed, peakOwed } = receiver
        if (!isSubscribed) return receiver
        return {
          ...receiver,
          owed: owed.set(published, { t: event.t, id }),
          peakOwed: Math.max(peakOwed, owed.size + 1),
        }
      })
      return { ...deliveries, published, receivers }
    }
    case 'message.delivered': {
      const accepted = serialNumberIn(event.message) ?? 0
      if (accepted > deliveries.accepted) return { ...deliveries, accepted }
      return event.message.type === 'SUBACK' ? updateReceiver(event.to, () => ({ isSubscribed: true })) : deliveries
    }
    case 'node.away':
    case 'node.joined':
      return deliveries.receivers[event.node]
        ? updateReceiver(event.node, () => ({ isAway: event.type === 'node.away' }))
        : deliveries
    case 'node.context': {
      const { got, ...others } = subscriberFields.changedBy(event)
      if (got === undefined) return recordBacklogs(deliveries, event)
      return updateReceiver(event.node, (receiver) => {
        const shown = merge(receiver.shown, others)
        return got === 0 ? { shown } : { shown, ...recordProcessed(receiver, shown) }
      })
    }
    default:
      return deliveries
  }
}

/** Copies the backlog sizes from the broker's fields. */
function recordBacklogs(deliveries: Deliveries, event: NodeContext): Deliveries {
  const backlogs = brokerFields.changedBy(event).backlog
  if (!backlogs) return deliveries
  const receivers = mapValues(deliveries.receivers, (receiver, id) =>
    receiver.backlog === backlogs[id] ? receiver : { ...receiver, backlog: backlogs[id] ?? 0 },
  )
  return { ...deliveries, receivers }
}

/** Returns the receiver's changes after it has processed the message in `shown`. */
function recordProcessed({ owed, peakOwed, seen, newest, handled, repeated }: Receiver, shown: Receiver['shown']) {
  const value = shown.value ?? 0
  const remaining = owed.delete(value)
  const isRepeated = shown.retained !== true && seen.has(value)
  return {
    owed: remaining,
    peakOwed: remaining.size === 0 ? 0 : peakOwed,
    seen: shown.retained === true ? seen : seen.set(value, true),
    newest: shown.retained === true ? newest : Math.max(newest, value),
    handled: handled + 1,
    repeated: repeated + (isRepeated ? 1 : 0),
  }
}
