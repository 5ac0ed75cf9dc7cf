// The session state that both an MQTT client and a broker keep (MQTT 3.1.1 and 5.0). The life of each outgoing message is in
// copyMachine.ts. These are pure functions, and the nodes send the packets that they return.
// Simplified: there is one topic, and queues are unbounded. A QoS 2 message is passed on at its PUBLISH rather than its
// PUBREL, which the specification allows (figure 4.3).
// A session never expires, as in 3.1.1, and QoS 0 messages are not queued, although a broker may do so.

import { diskRecords } from '../../../pattern-parts/node/diskRecords.ts'
import { type Effect, erase, SYNC } from '../../../pattern-parts/node/effects.ts'
import type { Json } from '../../../sim/json.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { PubSubSettings } from '../parameters.ts'
import { type CopyEvent, copyChart } from './copyMachine.ts'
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

/**
 * `fresh` is a message to pass on to the application. `acknowledged` is the id of a completed delivery. `records` are
 * those of the copies' charts, which name the recipient `to`. Only the broker keeps them.
 */
interface SessionResult {
  readonly session: Session
  readonly packets: readonly (Publish | DeliveryStep)[]
  readonly fresh?: Content
  readonly acknowledged?: number
  readonly records?: readonly Effect[]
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

/** Packet ids are reused, and one message can be copied twice, so it takes both to identify a copy. */
const copyId = (to: string, { id, content }: Outgoing) => `${to} ${content.value} ${id}`

function stateOf({ qos, wasSent, isReceived }: Outgoing) {
  if (!wasSent) return 'unsent'
  if (isReceived) return 'awaitingPubcomp'
  return qos === 1 ? 'awaitingPuback' : 'awaitingPubrec'
}

/** Steps a copy's chart. Returns the packets to send, and the copy to keep unless it has ended. */
function step(to: string, copy: Outgoing, event: CopyEvent) {
  const { state, actions, records } = copyChart.step(copyId(to, copy), stateOf(copy), copy, event)
  const packets = actions.map((action): Publish | DeliveryStep =>
    action === 'sendPublish' ? PUBLISH(copy) : { type: 'PUBREL', id: copy.id },
  )
  const hasEnded = state === 'sent' || state === 'delivered' || state === 'dropped'
  const kept = hasEnded ? undefined : { ...copy, wasSent: state !== 'unsent', isReceived: state === 'awaitingPubcomp' }
  return { state, packets, kept, records }
}

export function publish(session: Session, content: Content, qos: Qos, isConnected: boolean, to = ''): SessionResult {
  const id = session.lastId + 1
  const copy = { id, qos, content, wasSent: false, isReceived: false }
  const { packets, kept, records } = step(to, copy, { type: 'publish', isConnected })
  return {
    packets,
    session: kept ? withOutgoing({ ...session, lastId: id }, id, kept) : session,
    records: [copyChart.start(copyId(to, copy), content.value), ...records],
  }
}

/** Resends every unacknowledged message on a new connection, in order and with its original id (§4.4). */
export function resume(session: Session, { releaseOnly }: PubSubSettings, to = ''): SessionResult {
  const steps = session.out.values().map((copy) => step(to, copy, { type: 'CONNECT', releaseOnly }))
  return {
    packets: steps.flatMap(({ packets }) => packets),
    session: { ...session, out: asSent(steps.flatMap(({ kept }) => kept ?? [])), changedIds: session.out.keys() },
    records: steps.flatMap(({ records }) => records),
  }
}

/** Ends a clean session. Returns a new one, with any copy that its chart has not dropped. */
export function discardSession({ out }: Session, to: string): Required<Pick<SessionResult, 'session' | 'records'>> {
  const steps = out.values().map((copy) => step(to, copy, { type: 'discard' }))
  return {
    session: { ...NEW_SESSION, out: asSent(steps.flatMap(({ kept }) => kept ?? [])) },
    records: steps.flatMap(({ records }) => records),
  }
}

/** Returns the records of the copies in a session that was read from the disk. */
export function recoverCopies({ out }: Session, to: string): Effect[] {
  return out.values().map((copy) => copyChart.recover(copyId(to, copy), stateOf(copy)))
}

/** Passes an acknowledgement to the copy with its packet id. */
function acknowledge(session: Session, type: 'PUBACK' | 'PUBREC' | 'PUBCOMP', id: number, to: string): SessionResult {
  const copy = session.out.get(id)
  const { state, packets = [], kept, records = [] } = copy ? step(to, copy, { type }) : {}
  const after = withOutgoing(session, id, kept)
  // A PUBREC that no copy awaits still gets its PUBREL, which lets the recipient forget the id.
  if (type === 'PUBREC' && records.length === 0) return { session: after, packets: [{ type: 'PUBREL', id }] }
  return { session: after, packets, records, ...(state === 'delivered' && { acknowledged: id }) }
}

export function receivePacket(session: Session, packet: Publish | DeliveryStep, to = ''): SessionResult {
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
    case 'PUBREL':
      return respond('PUBCOMP', { held: session.held.filter((entry) => entry !== id) })
    case 'PUBACK':
    case 'PUBREC':
    case 'PUBCOMP':
      return acknowledge(session, packet.type, id, to)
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
