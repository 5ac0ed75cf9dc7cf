// A service in a choreographed saga (Richardson, Microservices Patterns §4.2.1). It runs its step when the previous
// step succeeds, and compensates it when the next step fails or is compensated. The first service also answers the
// client. With a transactional outbox (§3.3.7), each event is committed together with its change.
// Simplified: the relay does not poll the outbox, and only the latest event of each saga can be waiting in it.

import type { Effect } from '../../../pattern-parts/node/effects.ts'
import { type HandlerResult, reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import type { Received, Signal } from '../../../sim/node.ts'
import type { SagaSettings } from '../parameters.ts'
import { type Entry, entryOf, type UnsentEvent, unsentEvents } from './ledger.ts'
import {
  beginTransaction,
  commit,
  finishTransaction,
  type ServiceContext,
  serviceFields,
  serviceStates,
  sharedHandlers,
  startService,
  type Task,
} from './localTransactions.ts'
import { BUS, CLIENT, type Receipt, type Request, type StepEvent } from './messages.ts'
import { shownList } from './shownList.ts'
import { type Step, subscriptionsOf } from './steps.ts'
import { type Finished, type Publish, type SagaTrace, send, work } from './trace.ts'

interface Context extends ServiceContext {
  readonly isFirst: boolean
  readonly events: Step['events']
  /** The events that the bus has not confirmed yet. */
  readonly unsent: readonly UnsentEvent[]
}

/** The time between a commit and the publication of its event (ms). Without an outbox, a crash then loses the event. */
const PUBLISH_MS = 20

const publishSoon = (unsent: UnsentEvent) => work(PUBLISH_MS, 'publish', unsent)

const publishTimerOf = (event: string, saga: number): SagaTrace['timer'] => `publish ${event} ${saga}`

const respondToBus = (type: 'ack' | 'nack', { trigger, saga }: Omit<Task, 'kind'>) =>
  trigger === null ? [] : [send(BUS, { type, of: trigger, saga })]

/** Tells the client what the first service's entry says about the saga. */
function reportStatus(saga: number, { state, completed }: Entry): Effect {
  if (!completed && state === 'done') return send(CLIENT, { type: 'accepted', saga })
  return send(CLIENT, { type: 'result', saga, outcome: completed ? 'completed' : 'compensated' })
}

const handleTask = (kind: Task['kind']) => (context: Context, event: Received<Request | StepEvent>) => {
  const task = { kind, saga: event.message.saga, trigger: event.message.type === 'request' ? null : event.message.type }
  return beginTransaction(context, task, event, {
    duplicate: (entry) => (task.trigger === null ? [reportStatus(task.saga, entry)] : respondToBus('ack', task)),
    // The client gets no error, and retries on its own.
    transientError: respondToBus('nack', task),
  })
}

function commitAndPublish(context: Context, finishedEvent: Finished): HandlerResult<Context> {
  const finished = finishTransaction(context, finishedEvent)
  if (!finished) return {}
  const { settings, events, isFirst, unsent } = context
  const { task, entry, transactions } = finished
  const { saga } = task
  const event = { done: events.done, refused: events.failed, undone: events.undone }[entry.state] ?? null
  const { ledger, effects } = commit(context, saga, settings.outbox ? { ...entry, unsent: event } : entry)
  effects.push(...respondToBus('ack', task))
  if (isFirst && task.kind === 'execute') effects.push(send(CLIENT, { type: 'accepted', saga }))
  if (isFirst && entry.state !== 'done') effects.push(reportStatus(saga, entry))
  if (event === null) return { update: { ledger, transactions }, effects }
  return {
    update: { ledger, transactions, unsent: [...unsent.filter((other) => other.saga !== saga), { saga, event }] },
    effects: [...effects, publishSoon({ saga, event })],
  }
}

/** Publishes an event, and repeats this until the bus confirms it. */
function publish({ settings, unsent }: Context, { saga, event }: Publish): HandlerResult<Context> {
  if (!unsent.some((other) => other.saga === saga && other.event === event)) return {}
  const again = { type: 'publish', saga, event }
  const timer: Effect = { type: 'timer', id: publishTimerOf(event, saga), delay: settings.retryDelay, event: again }
  return { effects: [send(BUS, { type: event, saga }), timer] }
}

function removeFromOutbox(context: Context, { message: { of, saga } }: Received<Receipt>): HandlerResult<Context> {
  const unsent = context.unsent.filter((other) => other.saga !== saga || other.event !== of)
  const stopPublishing: Effect = { type: 'cancel', id: publishTimerOf(of, saga) }
  const entry = entryOf(context.ledger, saga)
  if (entry?.unsent !== of) return { update: { unsent }, effects: [stopPublishing] }
  // If the service crashes before this commit, the event is published twice.
  const { ledger, effects } = commit(context, saga, { ...entry, unsent: null })
  return { update: { unsent, ledger }, effects: [stopPublishing, ...effects] }
}

function completeSaga(context: Context, { message: { type, saga } }: Received<StepEvent>): HandlerResult<Context> {
  const acknowledge = respondToBus('ack', { trigger: type, saga })
  const entry = entryOf(context.ledger, saga)
  if (entry?.state !== 'done' || entry.completed) return { effects: acknowledge }
  const completed = { ...entry, completed: true }
  const { ledger, effects } = commit(context, saga, completed)
  return { update: { ledger }, effects: [...effects, reportStatus(saga, completed), ...acknowledge] }
}

export function createChoreographedMachine(steps: readonly Step[], step: Step) {
  const { execute, compensate, complete } = subscriptionsOf(steps, step)
  const isFirst = step === steps[0]
  return reducerMachine<Context, Signal<string>, SagaSettings>({
    id: `${step.id}Service`,
    start: (input) => {
      const service = startService(input)
      return { ...service, isFirst, events: step.events, unsent: unsentEvents(service.ledger) }
    },
    onStart: ({ unsent }) => unsent.map(publishSoon),
    on: {
      ...Object.fromEntries([
        ...(isFirst ? ['request'] : execute).map((type) => [type, handleTask('execute')]),
        ...compensate.map((type) => [type, handleTask('compensate')]),
        ...complete.map((type) => [type, completeSaga]),
      ]),
      finished: commitAndPublish,
      publish,
      published: removeFromOutbox,
      ...sharedHandlers,
    },
    ...serviceStates,
  })
}

export const choreographedFields = shownFields((context: Context) => ({
  ...serviceFields.show(context),
  unsent: shownList(context.unsent, ({ saga, event }) => `${event} ${saga}`),
}))
