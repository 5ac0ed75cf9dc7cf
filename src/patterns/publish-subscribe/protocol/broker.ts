// The broker keeps a session for each client, copies each message to every subscription, and retains the latest message
// for new subscribers (MQTT 3.1.1, §3.1.2.4, §3.3.1.3 and §3.8.4). The delivery rules are in session.ts.

import { diskRecords } from '../../../pattern-parts/node/diskRecords.ts'
import type { Effect } from '../../../pattern-parts/node/effects.ts'
import { withKey, withoutKey } from '../../../pattern-parts/node/records.ts'
import { type HandlerResult, reduceEach, reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import { idsOf } from '../../../pattern-parts/topologies.ts'
import type { NodeInput } from '../../../sim/model.ts'
import type { Received } from '../../../sim/node.ts'
import type { PubSubSettings } from '../parameters.ts'
import { type Connection, checkSequence, type Numbered, numberPackets } from './connection.ts'
import {
  discardSession,
  lowerQos,
  NEW_SESSION,
  publish,
  QOS_LEVELS,
  receivePacket,
  recoverCopies,
  restoreSession,
  resume,
  type Session,
  sessionWrites,
  writeBeforeSending,
} from './session.ts'
import { showOldest } from './showOldest.ts'
import {
  type BrokerPacket,
  type BrokerTimer,
  type ClientPacket,
  type Content,
  type DeliveryStep,
  type Qos,
  send,
  startTimer,
} from './trace.ts'

interface Peer {
  readonly session: Session
  /** True if the session ends with the connection. */
  readonly isClean: boolean
  readonly line: Connection | null
  /** When the client's last packet arrived, in ms on the broker's clock. */
  readonly lastPacketAt: number
}

interface BrokerContext {
  readonly settings: PubSubSettings
  readonly subscribers: readonly string[]
  readonly peers: Readonly<Record<string, Peer>>
  readonly retained: Content | null
}

/** `backlog` has the number of unacknowledged messages, by subscriber. */
export const brokerFields = shownFields(({ peers, subscribers, retained }: BrokerContext) => {
  const backlog: Record<string, number> = {}
  for (const id of subscribers) backlog[id] = peers[id]?.session.out.size ?? 0
  return { retained: retained?.value ?? null, backlog }
})

/** The broker also shows one field per subscriber: its unacknowledged messages, or null if it has no session. */
export const sessionFields = shownFields(({ peers, subscribers }: BrokerContext) => {
  const sessions: Record<string, readonly number[] | null> = {}
  for (const id of subscribers) {
    const queued = peers[id]?.session.out
    sessions[id] = queued ? showOldest(queued, ({ content }) => content.value) : null
  }
  return sessions
})

export const RETAINED_KEY = 'retained'
const retainedRecord = diskRecords<Content | null>()

type PacketEvent<Type extends ClientPacket['type'] = ClientPacket['type']> = Received<Numbered<ClientPacket>> & {
  readonly type: Type
}

function start({ nodes, disk, settings }: NodeInput<PubSubSettings>): BrokerContext {
  const known = nodes.filter(({ id }) => id in disk)
  const peer = (id: string): Peer => ({
    session: restoreSession(id, disk),
    isClean: false,
    line: null,
    lastPacketAt: 0,
  })
  return {
    settings,
    subscribers: idsOf(nodes, 'subscriber'),
    peers: Object.fromEntries(known.map(({ id }) => [id, peer(id)])),
    retained: retainedRecord.read(RETAINED_KEY, disk[RETAINED_KEY]) ?? null,
  }
}

/** Stores the client's new state and sends it the packets. */
function updatePeer(
  context: BrokerContext,
  client: string,
  peer: Peer,
  packets: readonly BrokerPacket[] = [],
  records: readonly Effect[] = [],
): HandlerResult<BrokerContext> {
  const [line, numberedPackets] = peer.line ? numberPackets(peer.line, packets) : [null, []]
  return {
    update: { peers: withKey(context.peers, client, { ...peer, line }) },
    effects: [
      ...(peer.isClean ? [] : sessionWrites(client, context.peers[client]?.session, peer.session)),
      ...numberedPackets.map((outgoing) => send(client, outgoing)),
      ...records,
    ],
  }
}

/** Ends a connection, and discards the session if it is clean. */
function close(context: BrokerContext, client: string, peer: Peer): HandlerResult<BrokerContext> {
  if (!peer.isClean) return updatePeer(context, client, { ...peer, line: null })
  const { session, records } = discardSession(peer.session, client)
  return session.out.size === 0
    ? { update: { peers: withoutKey(context.peers, client) }, effects: records }
    : updatePeer(context, client, { ...peer, session, line: null }, [], records)
}

function connect(
  context: BrokerContext,
  { from, message, elapsed }: PacketEvent<'CONNECT'>,
): HandlerResult<BrokerContext> {
  const known = context.peers[from]
  if (known?.line && message.line <= known.line.id) return {}
  const isSessionPresent = known !== undefined && !known.isClean && !message.clean
  const line = { id: message.line, sent: 0, received: message.place }
  const kept = isSessionPresent
    ? { session: known.session, records: [] }
    : discardSession(known?.session ?? NEW_SESSION, from)
  const { session, packets, records = [] } = resume(kept.session, context.settings, from)
  const peer = { session, isClean: message.clean, line, lastPacketAt: elapsed }
  const connack = { type: 'CONNACK', present: isSessionPresent } as const
  return updatePeer(context, from, peer, [connack, ...packets], [...kept.records, ...records])
}

/** Updates the retained message, and sends a copy to each subscription. */
function route(context: BrokerContext, content: Content, qos: Qos): HandlerResult<BrokerContext> {
  const retained = content.isEmpty ? null : content
  const retention = content.retain
    ? { update: { retained }, effects: [retainedRecord.write(RETAINED_KEY, retained)] }
    : {}
  const subscribers = Object.entries(context.peers).filter(([, { session }]) => session.subscribed !== null)
  const copies = reduceEach(context, retention.update ?? {}, subscribers, (current, [client, peer]) => {
    const lower = lowerQos(qos, peer.session.subscribed ?? 0)
    const { session, packets, records } = publish(
      peer.session,
      { ...content, retain: false },
      lower,
      peer.line !== null,
      client,
    )
    return updatePeer(current, client, { ...peer, session }, packets, records)
  })
  return { ...copies, effects: [...(retention.effects ?? []), ...(copies.effects ?? [])] }
}

/** Passes in-order packets to the handler. It ignores duplicates, and ends the connection after a gap. */
const inOrder =
  <Event extends PacketEvent>(
    handle: (context: BrokerContext, peer: Peer, received: Event) => HandlerResult<BrokerContext>,
  ) =>
  (context: BrokerContext, received: Event): HandlerResult<BrokerContext> => {
    const { from, message, elapsed } = received
    const peer = context.peers[from]
    const disconnect = send(from, { type: 'DISCONNECT', line: message.line, place: 0 })
    if (peer?.line?.id !== message.line) return { effects: [disconnect] }
    const sequence = checkSequence(peer.line, message)
    if (sequence === 'duplicate') return {}
    if (sequence === 'gap') {
      const { update = {}, effects = [] } = close(context, from, peer)
      return { update, effects: [...effects, disconnect] }
    }
    return handle(
      context,
      { ...peer, line: { ...peer.line, received: message.place }, lastPacketAt: elapsed },
      received,
    )
  }

const handleDelivery = inOrder((context, peer, { from, message }: PacketEvent<'PUBLISH' | DeliveryStep['type']>) => {
  const { session, packets, fresh, records } = receivePacket(peer.session, message, from)
  const answered = updatePeer(context, from, { ...peer, session }, packets, records)
  if (!fresh || message.type !== 'PUBLISH') return answered
  // The broker must queue the copies before it acknowledges the message.
  const routed = route({ ...context, ...answered.update }, fresh, message.qos)
  return {
    update: { ...answered.update, ...routed.update },
    effects: [...(routed.effects ?? []), ...(answered.effects ?? [])],
  }
})

function subscribe(
  context: BrokerContext,
  peer: Peer,
  { from, message: { qos } }: PacketEvent<'SUBSCRIBE'>,
): HandlerResult<BrokerContext> {
  const session = { ...peer.session, subscribed: qos }
  const { retained, settings } = context
  const lower = lowerQos(qos, QOS_LEVELS[settings.qos])
  const copy = retained ? publish(session, retained, lower, true, from) : { session, packets: [], records: [] }
  return updatePeer(
    context,
    from,
    { ...peer, session: copy.session },
    [{ type: 'SUBACK', qos }, ...copy.packets],
    copy.records,
  )
}

/** Disconnects the clients that have been silent for 1.5 times the keep-alive interval (§3.1.2.10). */
function checkKeepAlive(context: BrokerContext, { elapsed }: BrokerTimer): HandlerResult<BrokerContext> {
  const timeoutMs = 1.5 * context.settings.keepAlive
  const silent = Object.entries(context.peers).filter(
    ([, { line, lastPacketAt }]) => line && elapsed - lastPacketAt > timeoutMs,
  )
  const closed = reduceEach(context, {}, silent, (current, [client, peer]) => close(current, client, peer))
  return { ...closed, effects: [...(closed.effects ?? []), scheduleCheck(context)] }
}

const scheduleCheck = ({ settings }: BrokerContext) => startTimer(settings.keepAlive / 4, 'look')

/** Flushes a handler's writes before its packets are sent, or drops the writes if persistence is off. */
const withPersistence =
  <Event>(handle: (context: BrokerContext, event: Event) => HandlerResult<BrokerContext>) =>
  (context: BrokerContext, event: Event): HandlerResult<BrokerContext> => {
    const { update: current, effects = [] } = handle(context, event)
    const isKept = (effect: Effect) =>
      context.settings.persistence || (effect.type !== 'write' && effect.type !== 'erase')
    return { update: current ?? {}, effects: writeBeforeSending(effects.filter(isKept)) }
  }

export const brokerMachine = reducerMachine<BrokerContext, PacketEvent | BrokerTimer, PubSubSettings>({
  id: 'broker',
  start,
  onStart: (context) => [
    ...Object.entries(context.peers).flatMap(([client, { session }]) => recoverCopies(session, client)),
    scheduleCheck(context),
  ],
  on: {
    CONNECT: withPersistence(connect),
    SUBSCRIBE: withPersistence(inOrder(subscribe)),
    PINGREQ: withPersistence(
      inOrder((context, peer, { from }: PacketEvent<'PINGREQ'>) =>
        updatePeer(context, from, peer, [{ type: 'PINGRESP' }]),
      ),
    ),
    PUBLISH: withPersistence(handleDelivery),
    PUBACK: withPersistence(handleDelivery),
    PUBREC: withPersistence(handleDelivery),
    PUBREL: withPersistence(handleDelivery),
    PUBCOMP: withPersistence(handleDelivery),
    look: withPersistence(checkKeepAlive),
  },
  states: {
    forwarding: { guard: 'noPersistentSessionOffline', when: (context) => !hasOfflineSubscriber(context) },
    keeping: { guard: 'persistentSessionOffline', when: (context) => hasOfflineSubscriber(context) },
  },
})

const hasOfflineSubscriber = ({ peers }: BrokerContext) =>
  Object.values(peers).some(({ line, session }) => !line && session.subscribed !== null)
