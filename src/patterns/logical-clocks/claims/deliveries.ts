// Follows every broadcast and its deliveries, and detects the deliveries that are out of order.

import { withKey } from '../../../pattern-parts/node/records.ts'
import type { EventRef } from '../../../sim/interventions/disturbance.ts'
import { EMPTY, put } from '../../../sim/persistentMap.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { ClockSettings } from '../parameters.ts'
import { deliveryRecord } from '../protocol/member.ts'
import type { Broadcast } from '../protocol/orderings.ts'
import type { ClockTrace } from '../protocol/trace.ts'
import { type UsedNames, unusedName } from './names.ts'

type ByNode<T> = Readonly<Record<string, T>>

export interface Tracked extends Pick<Broadcast, 'id' | 'origin'> {
  /** Its value, numbered if an earlier broadcast had the same one. */
  readonly label: string
  /** The ids of its direct causes: from each node, the latest broadcast that its sender had sent or delivered. */
  readonly causes: readonly number[]
  /** The trace id of its delivery at each node. */
  readonly deliveries: ByNode<number>
}

export interface Delivery {
  readonly id: number
  readonly node: string
  readonly message: Tracked
  /** A cause that the node has not delivered yet. */
  readonly missingCause: Tracked | undefined
  /** True if another node has delivered both this message and one that this node delivered earlier. */
  readonly isComparable: boolean
  /** Such a node, if it delivered the two messages in the opposite order. */
  readonly disagreement: { readonly node: string; readonly earlier: Tracked } | undefined
}

export interface Deliveries {
  readonly broadcasts: SortedMap<Tracked>
  readonly labels: UsedNames
  /** The broadcasts that some node has yet to deliver. */
  readonly undelivered: SortedMap<EventRef>
  /** For each node, the causes of its next broadcast, by origin. */
  readonly causes: ByNode<ByNode<number>>
  /** For each pair of nodes, the last broadcast to be delivered by both. */
  readonly lastInCommon: ByNode<Tracked>
  readonly latest: Delivery | undefined
}

export function findMissingCause({ broadcasts }: Deliveries, { causes }: Tracked, node: string): Tracked | undefined {
  return causes.map((id) => broadcasts.get(id)).find((cause) => cause && !(node in cause.deliveries))
}

function addCause({ causes }: Deliveries, node: string, { id, origin }: Pick<Tracked, 'id' | 'origin'>) {
  return withKey(causes, node, withKey(causes[node] ?? {}, origin, Math.max(id, causes[node]?.[origin] ?? id)))
}

function addDelivery(state: Deliveries, earlier: Tracked, node: string, id: number, groupSize: number): Deliveries {
  const message = { ...earlier, deliveries: withKey(earlier.deliveries, node, id) }
  let { lastInCommon, undelivered } = state
  let isComparable = false
  let disagreement: Delivery['disagreement']
  // If two nodes have agreed so far, it is enough to compare this message with the last one that they had in common.
  for (const [other, deliveredThere] of Object.entries(earlier.deliveries)) {
    const pair = [node, other].sort().join()
    const common = lastInCommon[pair]
    isComparable ||= common !== undefined
    if (common && (common.deliveries[other] ?? 0) > deliveredThere) disagreement = { node: other, earlier: common }
    lastInCommon = withKey(lastInCommon, pair, message)
  }
  if (Object.keys(message.deliveries).length === groupSize) undelivered = undelivered.delete(message.id)
  const latest = { id, node, message, missingCause: findMissingCause(state, message, node), isComparable, disagreement }
  const broadcasts = state.broadcasts.set(message.id, message)
  return { ...state, broadcasts, undelivered, causes: addCause(state, node, message), lastInCommon, latest }
}

export function deliveriesFold({ nodes: groupSize }: ClockSettings): TraceFold<Deliveries, ClockTrace> {
  return {
    start: {
      broadcasts: SortedMap.EMPTY,
      labels: EMPTY,
      undelivered: SortedMap.EMPTY,
      causes: {},
      lastInCommon: {},
      latest: undefined,
    },
    next: (state, event, traceId) => {
      if (event.type === 'disk.written') {
        const delivered = deliveryRecord.writtenBy(event)
        const message = delivered && state.broadcasts.get(delivered.id)
        // A restarted node may deliver a duplicate again. Only its first delivery counts.
        const isFirst = message && !(event.node in message.deliveries)
        return isFirst ? addDelivery(state, message, event.node, traceId, groupSize) : state
      }
      if (event.type !== 'message.sent' || event.message.type !== 'Broadcast') return state
      const { id, origin, value } = event.message
      if (state.broadcasts.has(id)) return state
      const label = unusedName(state.labels, value)
      const message = { id, origin, label, causes: Object.values(state.causes[origin] ?? {}), deliveries: {} }
      return {
        ...state,
        broadcasts: state.broadcasts.set(id, message),
        labels: put(state.labels, label, true),
        undelivered: state.undelivered.set(id, { t: event.t, id: traceId }),
        causes: addCause(state, origin, message),
      }
    },
  }
}

/** The delivery that a step of the fold added, if any. */
export const newDelivery = (before: Deliveries, { latest }: Deliveries) =>
  latest === before.latest ? undefined : latest
