// A queue stores each message on disk before it acknowledges it, and leases it to workers by the rules of Amazon SQS
// (see messageLeases.ts).
// Simplified: replicas are independent partitions, and nothing reads the dead letters.

import {
  isExhausted,
  isLatestReceipt,
  type LeasedMessage,
  leaseTo,
  releaseLease,
} from '../../pattern-parts/algorithms/messageLeases.ts'
import type { NodeInput } from '../../sim/model.ts'
import type { Received, Signal } from '../../sim/node.ts'
import { SortedMap } from '../../sim/sortedMap.ts'
import type { Queue } from '../design.ts'
import { type DeliveryReply, idIn, nameOf, type Poll, type Request, type Subject } from '../messages.ts'
import type { Behaviour } from './program.ts'
import { failureIn, releaseWorker, respond, sendReply, serverHandlers } from './server.ts'
import type { Job, Turn } from './turn.ts'

type StoredMessage = LeasedMessage & { readonly subject: Subject }

interface Consumer {
  readonly node: string
  /** How many messages it can take. At least 1. */
  readonly slots: number
}

interface QueueData {
  /** By id, which is the order in which they were sent. */
  readonly visible: SortedMap<StoredMessage>
  readonly leased: SortedMap<StoredMessage>
  readonly deadLetters: number
  /** In the order in which they will be served. */
  readonly consumers: readonly Consumer[]
}

type QueueTurn = Turn<Queue, QueueData>

function recover(_: Queue, { disk }: NodeInput): QueueData {
  let visible: QueueData['visible'] = SortedMap.EMPTY
  let leased: QueueData['leased'] = SortedMap.EMPTY
  let deadLetters = 0
  for (const [key, value] of Object.entries(disk)) {
    const id = idIn('message', key)
    // A damaged record reads as null.
    const message = value as StoredMessage | null
    if (id === null) deadLetters += 1
    else if (message === null || nameOf('dead', id) in disk) continue
    else if (message.holder === null) visible = visible.set(id, message)
    else leased = leased.set(id, message)
  }
  return { visible, leased, deadLetters, consumers: [] }
}

function update({ state }: QueueTurn, changes: Partial<QueueData>): void {
  state.data = { ...state.data, ...changes }
}

function accept(turn: QueueTurn, job: Job<Request>): void {
  const { component, data } = turn.state
  if (data.visible.size + data.leased.size >= component.capacity)
    return respond(turn, job, failureIn(turn, 'queue-full'))
  const { call, request, client, route, key, path, idempotencyKey } = job.message
  const subject: Subject = { request, client, route, key, write: true, path, idempotencyKey }
  const message: StoredMessage = { id: job.id, received: 0, holder: null, subject }
  update(turn, { visible: data.visible.set(message.id, message) })
  save(turn, message)
  sendReply(turn, job, { type: 'stored', call, job: job.id, request })
  releaseWorker(turn)
  deliverAll(turn)
}

function save(turn: QueueTurn, message: StoredMessage): void {
  turn.write(nameOf('message', message.id), message)
  turn.sync()
}

/** Gives the oldest visible messages to the consumers in turn. */
function deliverAll(turn: QueueTurn): void {
  for (;;) {
    const { component, data } = turn.state
    const oldest = data.visible.first()?.value
    const [consumer] = data.consumers
    if (!oldest || !consumer) return
    update(turn, { visible: data.visible.shift() })
    if (isExhausted(oldest, component.maxDeliveries)) setAside(turn, oldest)
    else deliver(turn, leaseTo(oldest, consumer.node), consumer.node)
  }
}

function deliver(turn: QueueTurn, message: StoredMessage, node: string): void {
  const { id, received, subject } = message
  const { request, client, route, key, write, path, idempotencyKey } = subject
  update(turn, { leased: turn.state.data.leased.set(id, message) })
  setSlots(turn, node, slotsOf(turn, node) - 1)
  save(turn, message)
  startLease(turn, id)
  turn.send(node, {
    type: 'delivery',
    message: id,
    receipt: received,
    request,
    client,
    route,
    key,
    write,
    path,
    idempotencyKey,
  })
}

function setAside(turn: QueueTurn, { id }: StoredMessage): void {
  update(turn, { deadLetters: turn.state.data.deadLetters + 1 })
  turn.write(nameOf('dead', id), true)
  turn.sync()
}

const leaseTimer = (id: number): string => `lease ${id}`

function startLease(turn: QueueTurn, id: number): void {
  turn.startTimer(leaseTimer(id), turn.state.component.leaseMs, { type: 'lease', about: id })
}

function endLease(turn: QueueTurn, { about: id }: Signal<'lease', { readonly about: number }>): void {
  const { visible, leased } = turn.state.data
  const released = releaseLease(leased.get(id) as StoredMessage)
  update(turn, { visible: visible.set(id, released), leased: leased.delete(id) })
  deliverAll(turn)
}

function slotsOf({ state }: QueueTurn, node: string): number {
  return state.data.consumers.find((consumer) => consumer.node === node)?.slots ?? 0
}

/** Also moves the consumer to the back of the line. */
function setSlots(turn: QueueTurn, node: string, slots: number): void {
  const others = turn.state.data.consumers.filter((consumer) => consumer.node !== node)
  update(turn, { consumers: slots > 0 ? [...others, { node, slots }] : others })
}

function onReply(turn: QueueTurn, { from, message: reply }: Received<DeliveryReply>): void {
  const { visible, leased } = turn.state.data
  const id = reply.message
  const message = leased.get(id) ?? visible.get(id)
  if (reply.type === 'ack' && message && isLatestReceipt(message, reply.receipt)) {
    update(turn, { visible: visible.delete(id), leased: leased.delete(id) })
    turn.cancelTimer(leaseTimer(id))
    turn.erase(nameOf('message', id))
  }
  if (reply.isFree) setSlots(turn, from, slotsOf(turn, from) + 1)
  deliverAll(turn)
}

export const queue: Behaviour<Queue, QueueData> = {
  start: recover,
  // It does not know how much of each lease was left before a crash, so it restarts them all.
  onStart(turn) {
    for (const id of turn.state.data.leased.keys()) startLease(turn, id)
  },
  // A killed worker gets no more messages. Those that it held stay leased.
  onReset: (turn, node) => setSlots(turn, node, 0),
  on: {
    ...serverHandlers(accept),
    poll(turn, { from, message }: Received<Poll>) {
      setSlots(turn, from, message.slots)
      deliverAll(turn)
    },
    ack: onReply,
    nack: onReply,
    lease: endLease,
  },
  show: ({ data }) => ({ messages: data.visible.size + data.leased.size, deadLetters: data.deadLetters }),
}
