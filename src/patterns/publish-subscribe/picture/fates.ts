// What has become of each message, for each receiver: processed, on its way, kept by the broker, or lost.
import type { SceneProps } from '../../../drawing/kit.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { type Deliveries, deliveriesFold, receiverOf } from '../claims/deliveries.ts'
import { publisherOf } from '../content/topology.ts'
import type { PubSubSettings } from '../parameters.ts'
import { RETAINED_KEY, sessionFields } from '../protocol/broker.ts'
import { subscriberFields } from '../protocol/clientHandlers.ts'
import { callerFields, handledFields } from '../protocol/directCalls.ts'
import { type PubSubTrace, serialNumberIn } from '../protocol/trace.ts'

export interface History {
  readonly deliveries: Deliveries
  /** The newest message that has been forwarded, or that its publisher no longer keeps. A later one cannot be lost yet. */
  readonly handedOver: number
  /** By receiver, then by message: how many times it was processed. A retained copy is never a duplicate. */
  readonly processed: Readonly<Record<string, SortedMap<number>>>
  /** By receiver, the messages that it was owed when it last reconnected. */
  readonly missed: Readonly<Record<string, readonly number[]>>
  /** By receiver, the messages that the broker last listed in its session. A crashed broker shows none. */
  readonly kept: Partial<Record<string, readonly number[] | null>>
}

export type Props = SceneProps<History, PubSubSettings, PubSubTrace>

function handedOverIn(event: TraceEvent<PubSubTrace>, hub: string): number {
  if (event.type === 'operation.completed' && event.outcome === 'ok') return event.id
  return event.type === 'message.sent' && event.from === hub ? (serialNumberIn(event.message) ?? 0) : 0
}

export function historyFold(variant: string): TraceFold<History, PubSubTrace> {
  const fold = deliveriesFold(variant)
  return {
    start: { deliveries: fold.start, handedOver: 0, processed: {}, missed: {}, kept: {} },
    next: (history, event, id) => {
      const handedOver = handedOverIn(event, hubOf(variant))
      const latest = handedOver > history.handedOver ? { ...history, handedOver } : history
      const before =
        event.type === 'node.context' && event.node === hubOf(variant)
          ? { ...latest, kept: { ...latest.kept, ...sessionFields.changedBy(event) } }
          : latest
      const deliveries = fold.next(before.deliveries, event, id)
      if (event.type === 'message.sent' && event.message.type === 'CONNACK') {
        const missed = { ...before.missed, [event.to]: receiverOf(deliveries, event.to).owed.keys() }
        return { ...before, deliveries, missed }
      }
      if (deliveries === before.deliveries) return before
      if (event.type !== 'node.context' || !handledFields.changedBy(event).got) return { ...before, deliveries }
      const { shown, repeated } = receiverOf(deliveries, event.node)
      const counts: SortedMap<number> = before.processed[event.node] ?? SortedMap.EMPTY
      const message = shown.value ?? 0
      const count = (counts.get(message) ?? 1) + repeated - receiverOf(before.deliveries, event.node).repeated
      return { ...before, deliveries, processed: { ...before.processed, [event.node]: counts.set(message, count) } }
    },
  }
}

/** The node that the receivers are linked to. */
export const hubOf = (variant: string) => ({ mqtt: 'broker', bus: 'bus' })[variant] ?? publisherOf(variant)

const DELIVERY_STEPS: readonly PubSubTrace['message']['type'][] = ['PUBACK', 'PUBREC', 'PUBREL', 'PUBCOMP']

type Moment = Pick<Props, 'variant' | 'folded'> & { readonly snapshot: Pick<Props['snapshot'], 'nodes' | 'flights'> }

export function fatesOf(
  { snapshot, variant, folded: { deliveries, handedOver, processed, missed, kept } }: Moment,
  id: string,
) {
  const hub = snapshot.nodes[hubOf(variant)]
  const { owed, backlog, repeated, handled } = receiverOf(deliveries, id)
  const flights = [...snapshot.flights.values()].filter(({ from, to }) => from === id || to === id)
  const unprocessed = subscriberFields.of(snapshot.nodes[id]).toDo ?? []
  const underWay = [...flights.map(({ message }) => serialNumberIn(message)), ...unprocessed]
  const isAcknowledging = flights.some(({ message }) => DELIVERY_STEPS.includes(message.type))
  const timesProcessed = (message: number) => processed[id]?.get(message) ?? 0

  // The broker forwards a message only once it is on disk, and a caller has not lost it while its call is open.
  const unsent =
    variant === 'inTurn' ? (callerFields.of(hub).open ?? 0) : Number(hub?.disk[RETAINED_KEY]?.synced === false)
  const newest = (variant === 'inTurn' ? deliveries.published : deliveries.accepted) - unsent
  const session = sessionFields.of(hub)[id]
  // Until a crashed broker restarts, it is not known which of the messages that it kept have survived.
  const isDown = hub?.status === 'crashed'
  const listed = (isDown ? kept[id] : session) ?? []
  const missing = owed.keys().filter((message) => message <= newest && !listed.includes(message))
  // The broker lists only the start of a long backlog.
  const unlisted = backlog > listed.length ? missing.filter((message) => message > Number(listed.at(-1))) : []
  const unkept = missing.slice(0, missing.length - unlisted.length)
  return {
    hasSession: Boolean(session),
    /** The broker also holds a message while it is being delivered, but a message is drawn in one place only. */
    waiting: (isDown ? [] : [...listed, ...unlisted]).filter(
      (message) => !underWay.includes(message) && !(isAcknowledging && timesProcessed(message) > 0),
    ),
    lost: unkept.filter((message) => message <= handedOver && !underWay.includes(message)),
    caughtUp: (missed[id] ?? []).filter((message) => timesProcessed(message) > 0),
    hasMissed: Boolean(missed[id]?.length),
    unprocessed,
    timesProcessed,
    handled,
    repeated,
  }
}

export type Fates = ReturnType<typeof fatesOf>
