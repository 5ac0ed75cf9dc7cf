// The queue keeps each message until a consumer acknowledges it. The life of a message is in messageMachine.ts.
// Consumers use long polling (`WaitTimeSeconds`, at most 20 s in SQS). A full queue rejects new messages, and delivered
// messages do not count towards its length (RabbitMQ's `x-max-length` with `x-overflow=reject-publish`). Without
// acknowledgements, a message is deleted on delivery (RabbitMQ's automatic acknowledgement mode).
// Simplified: the queue is one node with an instant disk, whereas SQS and RabbitMQ replicate. A message is identified
// by its operation's id, so a network duplicate is ignored while the original is stored. Nothing reads the dead
// letters.

import { type LeasedMessage, leaseTo, releaseLease } from '../../../pattern-parts/algorithms/messageLeases.ts'
import { diskRecords } from '../../../pattern-parts/node/diskRecords.ts'
import { type Effect, erase, SYNC } from '../../../pattern-parts/node/effects.ts'
import { withValues } from '../../../pattern-parts/node/instances.ts'
import { type HandlerResult, inOrder, reduceEach, reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import type { NodeInput } from '../../../sim/model.ts'
import type { Received } from '../../../sim/node.ts'
import type { QueueSettings } from '../parameters.ts'
import { type MessageEvent, type MessageValues, messageChart } from './messageMachine.ts'
import type { ConsumerMessage, SendRequest } from './messages.ts'
import { keyOf } from './names.ts'
import { cancelTimer, type QueueTimer, send, startTimer } from './trace.ts'

/** How long a `receive` request waits for a message, in ms. */
export const LONG_POLL_MS = 5000

/** A message, in memory and on the disk. */
type StoredMessage = LeasedMessage & {
  readonly poison: boolean
  readonly isSetAside: boolean
}

interface Poll {
  readonly from: string
  readonly request: number
}

interface QueueContext {
  readonly settings: QueueSettings
  readonly messages: readonly StoredMessage[]
  /** The numbers of the dead letters. */
  readonly setAside: readonly number[]
  /** The consumers that are waiting for a message, oldest first. */
  readonly polls: readonly Poll[]
}

/** `handedOut` has, by message, the consumer that holds its lease. */
export const queueFields = shownFields(({ messages, setAside }: QueueContext) => ({
  waiting: messageIds(messages.filter(isWaiting)),
  handedOut: Object.fromEntries(messages.flatMap(({ id, holder }) => (holder === null ? [] : [[id, holder]]))),
  setAside,
}))

export const messageRecords = diskRecords<StoredMessage>()

type Event = Received<SendRequest | ConsumerMessage> | QueueTimer

const save = (entry: StoredMessage) => messageRecords.write(keyOf(entry.id), { ...entry })
const remove = ({ id }: StoredMessage) => [cancelTimer('lease', id), erase(keyOf(id))]
const startLease = ({ visibilityTimeout }: QueueSettings, id: number) => startTimer(visibilityTimeout, 'lease', id)
const messageIds = (messages: readonly StoredMessage[]): readonly number[] => messages.map(({ id }) => id)
const isWaiting = ({ holder }: StoredMessage) => holder === null
const stateOf = (message: StoredMessage) => (isWaiting(message) ? 'visible' : 'hidden')

const valuesOf = ({ received, holder }: StoredMessage): MessageValues => ({ received, holder })

const step = ({ settings }: QueueContext, message: StoredMessage, event: MessageEvent) =>
  messageChart.step(message.id, stateOf(message), { message, settings }, event)

/** Returns the messages with one of them replaced, or removed. A message keeps its place in the queue. */
function replace({ messages }: QueueContext, message: StoredMessage, ...replacement: readonly StoredMessage[]) {
  return messages.toSpliced(messages.indexOf(message), 1, ...replacement)
}

/** Offers the visible messages to a consumer, oldest first, until one is delivered. `isAfterWrite` if some were set aside. */
function deliver(queue: QueueContext, poll: Poll, isAfterWrite = false): HandlerResult<QueueContext> {
  const oldest = queue.messages.find(isWaiting)
  if (!oldest) return { effects: isAfterWrite ? [SYNC] : [] }
  const { id, poison } = oldest
  const { state, records } = step(queue, oldest, { type: 'offer' })
  if (state === 'deadLetter') {
    const update = { messages: replace(queue, oldest), setAside: [...queue.setAside, id] }
    const effects = [save({ ...oldest, isSetAside: true }), ...withValues(records, valuesOf(oldest))]
    return inOrder(queue, { update, effects }, (latest) => deliver(latest, poll, true))
  }
  const { from, request } = poll
  const leased = leaseTo(oldest, from)
  const { received: receipt } = leased
  return {
    update: {
      messages: state === 'hidden' ? replace(queue, oldest, leased) : replace(queue, oldest),
      polls: queue.polls.filter((entry) => entry.from !== from),
    },
    effects: [
      ...(state === 'hidden' ? [save(leased), startLease(queue.settings, id)] : remove(leased)),
      SYNC,
      cancelTimer('wait', from),
      send(from, { type: 'message', request, message: id, receipt, redelivered: receipt > 1, poison }),
      ...withValues(records, valuesOf(leased)),
    ],
  }
}

/** Applies an update, then delivers waiting messages to polling consumers. */
function dispatch(
  queue: QueueContext,
  update: Partial<QueueContext>,
  ...effects: readonly Effect[]
): HandlerResult<QueueContext> {
  const changed = { ...queue, ...update }
  const delivered = changed.messages.some(isWaiting) ? reduceEach(changed, update, changed.polls, deliver) : { update }
  return { update: delivered.update ?? update, effects: [...effects, ...(delivered.effects ?? [])] }
}

/** Passes a consumer's answer, or the end of a visibility timeout, to the chart of its message. */
function advance(queue: QueueContext, id: number, event: MessageEvent): HandlerResult<QueueContext> {
  const message = queue.messages.find((entry) => entry.id === id)
  if (!message) return {}
  const { state, actions, records } = step(queue, message, event)
  const after = state === 'visible' ? releaseLease(message) : message
  const recorded = withValues(records, valuesOf(after))
  if (state === 'deleted')
    return { update: { messages: replace(queue, message) }, effects: [...remove(message), ...recorded] }
  if (state !== stateOf(message))
    return dispatch(queue, { messages: replace(queue, message, after) }, cancelTimer('lease', id), ...recorded)
  return { effects: actions.includes('restartLease') ? [startLease(queue.settings, id), ...recorded] : recorded }
}

function enqueue(queue: QueueContext, { from, message }: Received<SendRequest>): HandlerResult<QueueContext> {
  const { settings, messages, setAside } = queue
  const { call, poison } = message
  const sent = send(from, { type: 'sent', call })
  if (messages.some(({ id }) => id === call) || setAside.includes(call)) return { effects: [sent] }
  if (messages.filter(isWaiting).length >= settings.queueSize) return { effects: [send(from, { type: 'full', call })] }
  const entry = { id: call, poison: poison === true, received: 0, holder: null, isSetAside: false }
  const started = withValues([messageChart.start(call, call)], valuesOf(entry))
  return dispatch(queue, { messages: [...messages, entry] }, save(entry), SYNC, sent, ...started)
}

function start({ settings, disk }: NodeInput<QueueSettings>): QueueContext {
  const all = Object.entries(disk).flatMap(([key, value]) => messageRecords.read(key, value) ?? [])
  return {
    settings,
    messages: all.filter(({ isSetAside }) => !isSetAside),
    setAside: messageIds(all.filter(({ isSetAside }) => isSetAside)),
    polls: [],
  }
}

export const queueMachine = reducerMachine<QueueContext, Event, QueueSettings>({
  id: 'queue',
  start,
  // The queue does not know how much of each lease was left before a crash, so it restarts them all.
  // Simplified: the end of a lease is not saved, so a message that was waiting for a redelivery is hidden again too.
  onStart: ({ settings, messages, setAside }) => [
    ...messages.flatMap((message) =>
      withValues([messageChart.recover(message.id, stateOf(message))], valuesOf(message)),
    ),
    ...setAside.map((id) => messageChart.recover(id, 'deadLetter')),
    ...messages.filter((entry) => !isWaiting(entry)).map(({ id }) => startLease(settings, id)),
  ],
  on: {
    send: enqueue,
    receive: (queue, { from, message: { request } }) => {
      const others = queue.polls.filter((entry) => entry.from !== from)
      return dispatch(queue, { polls: [...others, { from, request }] }, startTimer(LONG_POLL_MS, 'wait', from))
    },
    delete: (queue, { message }) => advance(queue, message.message, message),
    release: (queue, { message }) => advance(queue, message.message, message),
    extend: (queue, { message }) => advance(queue, message.message, message),
    lease: (queue, { about }) => advance(queue, about, { type: 'expire' }),
    wait: ({ polls }, { about }) => {
      const expired = polls.filter(({ from }) => from === about)
      return {
        update: { polls: polls.filter(({ from }) => from !== about) },
        effects: expired.map(({ from, request }) => send(from, { type: 'nothing', request })),
      }
    },
  },
  states: {
    empty: { guard: 'isEmpty', when: ({ messages }) => messages.length === 0 },
    holding: { guard: 'allInFlight', when: ({ messages }) => messages.length > 0 && !messages.some(isWaiting) },
    waiting: { guard: 'hasBacklog', when: ({ messages }) => messages.some(isWaiting) },
  },
})
