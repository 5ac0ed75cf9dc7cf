// The event bus of a choreography. It stores each event, and redelivers it until every subscriber has acknowledged it.
// An event that fails too often goes to the dead-letter queue, where it waits for an operator.
// Simplified: deliveries are unordered, and dead letters never expire.

import { diskRecords } from '../../../pattern-parts/node/diskRecords.ts'
import { type Effect, SYNC } from '../../../pattern-parts/node/effects.ts'
import { withKey, withoutKey } from '../../../pattern-parts/node/records.ts'
import {
  type HandlerResult,
  reduceEach,
  reducerMachine,
  sameHandlerFor,
} from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import type { NodeInput } from '../../../sim/model.ts'
import type { Received, Signal } from '../../../sim/node.ts'
import { EMPTY, entriesIn, lookUp, type PersistentMap, put, without } from '../../../sim/persistentMap.ts'
import type { NodeSnapshot } from '../../../sim/replay/nodeSnapshot.ts'
import type { SagaSettings } from '../parameters.ts'
import type { Receipt, StepEvent } from './messages.ts'
import { EXAMPLES, stepsOf, subscribersOf } from './steps.ts'
import { cancelTimer, type Redeliver, send, startTimer } from './trace.ts'

/** An event, with the subscribers that have yet to process it (`to`) and those that have failed to (`dead`). */
type StoredEvent = {
  readonly event: StepEvent['type']
  readonly saga: number
  readonly to: readonly string[]
  readonly dead: readonly string[]
}

interface Context {
  readonly settings: SagaSettings
  readonly subscribers: Readonly<Record<string, readonly string[]>>
  readonly events: PersistentMap<StoredEvent>
  readonly size: number
  /** The stored events that have a `dead` subscriber, oldest first. */
  readonly deadLetters: readonly StoredEvent[]
  /** The number of failed deliveries, by event key and subscriber. */
  readonly errors: Readonly<Record<string, number>>
}

const keyOf = ({ event, saga }: { readonly event: string; readonly saga: number }) => `${event} ${saga}`

/** A record is null once its event has been processed, or if it is corrupted. */
const eventRecords = diskRecords<StoredEvent | null>()

export const storedEventsIn = (bus: NodeSnapshot | undefined) =>
  Object.entries(bus?.disk ?? {}).flatMap(([key, { value }]) => eventRecords.read(key, value) ?? [])

function start({ settings, disk }: NodeInput<SagaSettings>): Context {
  const stored = Object.entries(disk).flatMap(([key, value]) => eventRecords.read(key, value) ?? [])
  return {
    settings,
    subscribers: subscribersOf(stepsOf(settings)),
    events: stored.reduce<Context['events']>((events, event) => put(events, keyOf(event), event), EMPTY),
    size: stored.length,
    deadLetters: stored.filter(({ dead }) => dead.length > 0),
    errors: {},
  }
}

/** Stores an event durably, or deletes it if every subscriber has processed it. The effects in `next` follow the sync. */
function store({ events, size, deadLetters }: Context, stored: StoredEvent, next: readonly Effect[] = []) {
  const key = keyOf(stored)
  const isDone = stored.to.length + stored.dead.length === 0
  return {
    update: {
      events: isDone ? without(events, key) : put(events, key, stored),
      size: size + (isDone ? 0 : 1) - (lookUp(events, key) ? 1 : 0),
      deadLetters: [
        ...deadLetters.filter((other) => keyOf(other) !== key),
        ...(stored.dead.length > 0 ? [stored] : []),
      ],
    },
    effects: [
      eventRecords.write(key, isDone ? null : stored),
      ...(isDone ? [cancelTimer('redeliver', key)] : []),
      SYNC,
      ...next,
    ],
  }
}

function deliver({ settings }: Context, stored: StoredEvent | undefined): readonly Effect[] {
  if (!stored || stored.to.length === 0) return []
  const { event, saga, to } = stored
  return [send(to, { type: event, saga }), startTimer(settings.retryDelay, 'redeliver', keyOf(stored))]
}

// The bus forgets an event once it is processed. If the publisher sends it again later, it is delivered again.
function accept(context: Context, { from, message: { type: event, saga } }: Received<StepEvent>) {
  const confirm = send(from, { type: 'published', of: event, saga })
  const stored = { event, saga, to: context.subscribers[event] ?? [], dead: [] }
  if (lookUp(context.events, keyOf(stored))) return { effects: [confirm] }
  return store(context, stored, [confirm, ...deliver(context, stored)])
}

function handleReceipt(context: Context, { from, message }: Received<Receipt>): HandlerResult<Context> {
  const stored = lookUp(context.events, keyOf({ event: message.of, saga: message.saga }))
  if (!stored?.to.includes(from)) return {}
  const errorKey = `${keyOf(stored)} ${from}`
  const errorCount = (context.errors[errorKey] ?? 0) + 1
  const hasFailed = message.type === 'nack'
  if (hasFailed && errorCount < context.settings.attempts)
    return { update: { errors: withKey(context.errors, errorKey, errorCount) } }
  const to = stored.to.filter((subscriber) => subscriber !== from)
  const { update, effects } = store(context, { ...stored, to, dead: hasFailed ? [...stored.dead, from] : stored.dead })
  return { update: { ...update, errors: withoutKey(context.errors, errorKey) }, effects }
}

function redrive(context: Context, deadLetter: StoredEvent): HandlerResult<Context> {
  const stored = { ...deadLetter, to: [...deadLetter.to, ...deadLetter.dead], dead: [] }
  return store(context, stored, deliver(context, stored))
}

export const busMachine = reducerMachine<Context, Signal<string>, SagaSettings>({
  id: 'bus',
  start,
  onStart: (context) =>
    entriesIn(context.events)
      .toSorted(([, a], [, b]) => a.saga - b.saga)
      .flatMap(([, stored]) => deliver(context, stored)),
  on: {
    ...sameHandlerFor({ ...subscribersOf(EXAMPLES.order), ...subscribersOf(EXAMPLES.product) }, accept),
    ack: handleReceipt,
    nack: handleReceipt,
    redeliver: (context, { about }: Redeliver) => ({ effects: deliver(context, lookUp(context.events, about)) }),
    resolve: (context) => reduceEach(context, {}, context.deadLetters, redrive),
  },
  states: {
    idle: { guard: 'noEvents', when: ({ size }) => size === 0 },
    delivering: { guard: 'someEvents', when: ({ size, deadLetters }) => size > 0 && deadLetters.length === 0 },
    waitingForHuman: { guard: 'deadLetters', when: ({ deadLetters }) => deadLetters.length > 0 },
  },
})

export const busFields = shownFields(({ size, deadLetters }: Context) => ({
  undelivered: size,
  needsHuman: [...new Set(deadLetters.map(({ saga }) => saga))].sort((a, b) => a - b),
}))
