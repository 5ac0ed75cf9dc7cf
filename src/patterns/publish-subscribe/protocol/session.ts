// The session state that both an MQTT client and a broker keep (MQTT 3.1.1 and 5.0): the packets of each QoS (§4.3),
// and what is resent on a new connection (§4.4). These are pure functions, and the nodes send the packets that they
// return.
// Simplified: there is one topic, and queues are unbounded. A QoS 2 message is passed on at its PUBLISH rather than its
// PUBREL, which the specification allows (figure 4.3).
// A session never expires, as in 3.1.1, and QoS 0 messages are not queued, although a broker may do so.

import { diskRecords } from '../../../pattern-parts/node/diskRecords.ts'
import { type Effect, erase, SYNC } from '../../../pattern-parts/node/effects.ts'
import type { Json } from '../../../sim/json.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { PubSubSettings } from '../parameters.ts'
import type { Content, DeliveryStep, Publish, Qos } from './trace.ts'

/** The QoS levels by the values of the `qos` and `subscribedQos` parameters. */
export const QOS_LEVELS = { '0': 0, '1': 1, '2': 2 } as const

export const lowerQos = (a: Qos, b: Qos): Qos => (a < b ? a : b)

/** An unacknowledged QoS 1 or 2 message. `isReceived` is true after its PUBREC, when only PUBREL remains to be sent. */
type Outgoing = {
  readonly id: number
  readonly qos: Qos
  readonly content: Content
  readonly wasSent: boolean
  readonly isReceived: boolean
}

export interface Session {
  /** By packet id, so the oldest comes first. */
  readonly out: SortedMap<Outgoing>
  /** The entries of `out` that its last change touched. Only these can differ from the disk. */
  readonly changedIds: readonly number[]
  readonly lastId: number
  /** The ids of the QoS 2 messages that were received but not yet released. */
  readonly held: readonly number[]
  /** The QoS of the client's subscription, or null if it has none. */
  readonly subscribed: Qos | null
}

export const NEW_SESSION: Session = { out: SortedMap.EMPTY, changedIds: [], lastId: 0, held: [], subscribed: null }

/** `fresh` is a message to pass on to the application. `acknowledged` is the id of a completed delivery. */
interface SessionResult {
  readonly session: Session
  readonly packets: readonly (Publish | DeliveryStep)[]
  readonly fresh?: Content
  readonly acknowledged?: number
}

/** Replaces one outgoing message, or removes it. */
function withOutgoing(session: Session, id: number, outgoing: Outgoing | undefined): Session {
  return { ...session, out: outgoing ? session.out.set(id, outgoing) : session.out.delete(id), changedIds: [id] }
}

/** Marks the messages as sent. */
function asSent(messages: readonly Outgoing[]): Session['out'] {
  return messages.reduce<Session['out']>(
    (out, entry) => out.set(entry.id, { ...entry, wasSent: true }),
    SortedMap.EMPTY,
  )
}

const PUBLISH = ({ id, qos, content, wasSent }: Omit<Outgoing, 'isReceived'>): Publish => ({
  type: 'PUBLISH',
  qos,
  dup: wasSent,
  ...content,
  ...(qos > 0 && { id }),
})

/** Without a connection, a QoS 0 message is dropped and any other is queued. */
export function publish(session: Session, content: Content, qos: Qos, isConnected: boolean): SessionResult {
  const id = session.lastId + 1
  const entry = { id, qos, content, wasSent: false, isReceived: false }
  const packets = isConnected ? [PUBLISH(entry)] : []
  if (qos === 0) return { session, packets }
  return { packets, session: withOutgoing({ ...session, lastId: id }, id, { ...entry, wasSent: isConnected }) }
}

/** Resends every unacknowledged message on a new connection, in order and with its original id (§4.4). */
export function resume(session: Session, { releaseOnly }: PubSubSettings): SessionResult {
  const unacknowledged = session.out.values()
  const packets = unacknowledged.map((entry): Publish | DeliveryStep =>
    entry.isReceived && releaseOnly ? { type: 'PUBREL', id: entry.id } : PUBLISH(entry),
  )
  return { packets, session: { ...session, out: asSent(unacknowledged), changedIds: session.out.keys() } }
}

export function receivePacket(session: Session, packet: Publish | DeliveryStep): SessionResult {
  const { id = 0 } = packet
  const respond = (type: DeliveryStep['type'], after: Partial<Session> = {}) => ({
    session: { ...session, ...after },
    packets: [{ type, id }],
  })
  switch (packet.type) {
    case 'PUBLISH': {
      const { qos, value, retain, isEmpty } = packet
      const fresh = { value, retain, isEmpty }
      if (qos === 0) return { session, packets: [], fresh }
      if (qos === 1) return { ...respond('PUBACK'), fresh }
      return session.held.includes(id)
        ? respond('PUBREC')
        : { ...respond('PUBREC', { held: [...session.held, id] }), fresh }
    }
    case 'PUBREC': {
      const outgoing = session.out.get(id)
      return respond('PUBREL', withOutgoing(session, id, outgoing && { ...outgoing, isReceived: true }))
    }
    case 'PUBREL':
      return respond('PUBCOMP', { held: session.held.filter((entry) => entry !== id) })
    case 'PUBACK':
    case 'PUBCOMP':
      return { session: withOutgoing(session, id, undefined), packets: [], acknowledged: id }
  }
}

/** A session's key is its name. The key of an outgoing message adds its id. */
const sessionRecords = diskRecords<Pick<Session, 'held' | 'subscribed'>>()
export const outgoingRecords = diskRecords<Outgoing>()

/** Returns the disk writes that persist the changes to a session under `name`. */
export function sessionWrites(name: string, before: Session | undefined, after: Session): readonly Effect[] {
  const changed = after.changedIds.filter((id) => after.out.get(id) !== before?.out.get(id))
  const { held, subscribed } = after
  const isSame = before && String(before.held) === String(held) && before.subscribed === subscribed
  return [
    ...(isSame ? [] : [sessionRecords.write(name, { held, subscribed })]),
    ...changed.map((id) => {
      const outgoing = after.out.get(id)
      return outgoing ? outgoingRecords.write(`${name} ${id}`, outgoing) : erase(`${name} ${id}`)
    }),
  ]
}

/** Reorders effects so that all writes are flushed before any packet is sent. */
export function writeBeforeSending(effects: readonly Effect[]): readonly Effect[] {
  const isDiskWrite = ({ type }: Effect) => type === 'write' || type === 'erase'
  const writes = effects.filter(isDiskWrite)
  return writes.length > 0 ? [...writes, SYNC, ...effects.filter((effect) => !isDiskWrite(effect))] : effects
}

/** Reads a session from the disk. Any of its messages may have been sent before the crash, so all count as sent. */
export function restoreSession(name: string, disk: Readonly<Record<string, Json>>): Session {
  const { held = [], subscribed = null } = sessionRecords.read(name, disk[name]) ?? {}
  const out = asSent(
    Object.entries(disk).flatMap(([key, entry]) =>
      key.startsWith(`${name} `) ? (outgoingRecords.read(key, entry) ?? []) : [],
    ),
  )
  return { held, subscribed, out, changedIds: [], lastId: out.last()?.key ?? 0 }
}
