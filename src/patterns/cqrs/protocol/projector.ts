// Delivers the store's events to each projection, from that projection's checkpoint on: a catch-up subscription, as
// KurrentDB calls it. The projector feeds a read model, and the broker feeds services.
// It is `behind` while any subscription has a request in flight, and `current` otherwise.
import { setup } from 'xstate'
import { diskRecords } from '../../../pattern-parts/node/diskRecords.ts'
import { type Effect, erase, SYNC } from '../../../pattern-parts/node/effects.ts'
import { handlerActions } from '../../../pattern-parts/node/handlerActions.ts'
import { withoutKey } from '../../../pattern-parts/node/records.ts'
import { type HandlerResult, reduceEach } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import { idsOf } from '../../../pattern-parts/topologies.ts'
import type { NodeInput } from '../../../sim/model.ts'
import { effects, type Received, type Signal } from '../../../sim/node.ts'
import { type CqrsSettings, timeoutMs } from '../parameters.ts'
import {
  type Applied,
  cancelTimer,
  type Events,
  type News,
  type Replaced,
  type SubscriptionTimeout,
  send,
  startTimer,
} from './trace.ts'

interface Subscription {
  /** The last event that the projection has applied. */
  readonly at: number
  /** The checkpoint on the projector's disk. */
  readonly saved: number
  readonly waitsFor: 'events' | 'applied' | null
}

interface ProjectorContext {
  readonly settings: CqrsSettings
  /** Keyed by the projection's node and build number, as in `queries 0`. */
  readonly subscriptions: Readonly<Record<string, Subscription>>
  /** The latest version that the store has reported. */
  readonly newest: number
}

export const projectorFields = shownFields(({ subscriptions }: ProjectorContext) => {
  const all = Object.values(subscriptions)
  return { at: all.map(({ at }) => at), saved: all.map(({ saved }) => saved) }
})

/** A checkpoint is stored under its subscription's key. */
export const checkpointRecords = diskRecords<number>()

type ProjectorEvent = Received<News | Events | Applied | Replaced> | SubscriptionTimeout | Signal<'rebuild'>
type Result = HandlerResult<ProjectorContext>

function parseKey(key: string): { readonly node: string; readonly build: number } {
  const [node = '', build] = key.split(' ')
  return { node, build: Number(build) }
}

function initialContext({ disk, nodes, settings }: NodeInput<CqrsSettings>): ProjectorContext {
  const entries = [...idsOf(nodes, 'queries'), ...idsOf(nodes, 'service')].flatMap((node) => {
    const savedKeys = Object.keys(disk).filter((key) => parseKey(key).node === node)
    return (savedKeys.length > 0 ? savedKeys : [`${node} 0`]).map((key): [string, Subscription] => {
      const at = checkpointRecords.read(key, disk[key]) ?? 0
      return [key, { at, saved: at, waitsFor: null }]
    })
  })
  return { settings, subscriptions: Object.fromEntries(entries), newest: 0 }
}

/** Stores the subscription, performs the effects in `before`, and restarts the subscription's timer. */
function update(context: ProjectorContext, key: string, subscription: Subscription, before: readonly Effect[]): Result {
  return {
    update: { newest: context.newest, subscriptions: { ...context.subscriptions, [key]: subscription } },
    effects: [...before, startTimer(timeoutMs(context.settings), 'again', key)],
  }
}

function fetchEvents(
  context: ProjectorContext,
  key: string,
  subscription: Subscription,
  before: readonly Effect[] = [],
): Result {
  const request = send('store', { type: 'read', call: subscription.at, whose: key })
  return update(context, key, { ...subscription, waitsFor: 'events' }, [...before, request])
}

/** Fetches the next events if the store has any, and otherwise leaves the subscription idle. */
function advance(
  context: ProjectorContext,
  key: string,
  subscription: Subscription,
  before: readonly Effect[] = [],
): Result {
  if (context.newest > subscription.at) return fetchEvents(context, key, subscription, before)
  return update(context, key, { ...subscription, waitsFor: null }, before)
}

function resumeFromCheckpoints(context: ProjectorContext): Result {
  return reduceEach(context, {}, Object.entries(context.subscriptions), (current, [key, subscription]) =>
    fetchEvents(current, key, subscription),
  )
}

function wakeIdleSubscriptions(context: ProjectorContext, { message: { at } }: Received<News>): Result {
  const idle = Object.entries(context.subscriptions).filter(([, { waitsFor }]) => !waitsFor)
  return reduceEach(context, { newest: Math.max(context.newest, at) }, idle, (current, [key, subscription]) => {
    // Without catching up, the subscription skips whatever it has missed.
    const from = context.settings.catchUp ? subscription.at : Math.max(subscription.at, at - 1)
    return advance(current, key, { ...subscription, at: from })
  })
}

/** The subscription that is waiting for this reply, if there is one. */
function awaiting(
  { subscriptions }: ProjectorContext,
  { message }: Received<Events | Applied>,
): Subscription | undefined {
  const subscription = subscriptions[message.whose]
  return subscription?.waitsFor === message.type && subscription.at === message.call ? subscription : undefined
}

function deliverEvents(before: ProjectorContext, reply: Received<Events>): Result {
  const subscription = awaiting(before, reply)
  if (!subscription) return {}
  const { call, at, whose } = reply.message
  const context = { ...before, newest: Math.max(before.newest, at) }
  if (at <= call) return advance(context, whose, subscription)
  const { node, build } = parseKey(whose)
  const batch = send(node, { ...reply.message, type: 'apply', build })
  return update(context, whose, { ...subscription, waitsFor: 'applied' }, [batch])
}

function recordProgress(context: ProjectorContext, reply: Received<Applied>): Result {
  const subscription = awaiting(context, reply)
  if (!subscription) return {}
  const { at, whose } = reply.message
  if (Math.abs(at - subscription.saved) < context.settings.saveEvery)
    return advance(context, whose, { ...subscription, at })
  return advance(context, whose, { ...subscription, at, saved: at }, [checkpointRecords.write(whose, at), SYNC])
}

/** Resends a request that has timed out. On an idle subscription, this polls in case a notification was lost. */
function poll(context: ProjectorContext, { about: key }: SubscriptionTimeout): Result {
  const subscription = context.subscriptions[key]
  return subscription ? fetchEvents(context, key, subscription) : {}
}

function abandonRequest({ subscriptions }: ProjectorContext, { about: key }: SubscriptionTimeout): Result {
  const subscription = subscriptions[key]
  return subscription
    ? { update: { subscriptions: { ...subscriptions, [key]: { ...subscription, waitsFor: null } } } }
    : {}
}

function unsubscribe({ subscriptions }: ProjectorContext, { message: { whose } }: Received<Replaced>): Result {
  return {
    update: { subscriptions: withoutKey(subscriptions, whose) },
    effects: [erase(whose), cancelTimer('again', whose)],
  }
}

/** Starts a new build of every projection, from the first event. */
function startRebuild(context: ProjectorContext): Result {
  const builds = new Map(
    Object.keys(context.subscriptions)
      .map(parseKey)
      .map(({ node, build }) => [node, build]),
  )
  const keys = [...builds].map(([node, build]) => `${node} ${build + 1}`)
  return reduceEach(context, {}, keys, (current, key) =>
    advance(current, key, { at: 0, saved: 0, waitsFor: null }, [checkpointRecords.write(key, 0), SYNC]),
  )
}

const toAction = handlerActions<ProjectorContext>()

export const projectorMachine = setup({
  types: {} as { context: ProjectorContext; events: ProjectorEvent; input: NodeInput<CqrsSettings> },
  actions: {
    ...effects,
    resumeFromCheckpoints: toAction(resumeFromCheckpoints),
    wakeIdleSubscriptions: toAction(wakeIdleSubscriptions),
    deliverEvents: toAction(deliverEvents),
    recordProgress: toAction(recordProgress),
    poll: toAction(poll),
    abandonRequest: toAction(abandonRequest),
    unsubscribe: toAction(unsubscribe),
    startRebuild: toAction(startRebuild),
  },
  guards: {
    isCatchUpEnabled: ({ context }) => context.settings.catchUp,
    isCaughtUp: ({ context }) => Object.values(context.subscriptions).every(({ waitsFor }) => !waitsFor),
  },
}).createMachine({
  id: 'projector',
  context: ({ input }) => initialContext(input),
  on: {
    news: { target: '.behind', actions: 'wakeIdleSubscriptions' },
    rebuild: { target: '.behind', actions: 'startRebuild' },
    replaced: { actions: 'unsubscribe' },
  },
  initial: 'starting',
  states: {
    starting: {
      always: [
        { guard: 'isCatchUpEnabled', target: 'behind', actions: 'resumeFromCheckpoints' },
        { target: 'current' },
      ],
    },
    current: { on: { again: { guard: 'isCatchUpEnabled', target: 'behind', actions: 'poll' } } },
    behind: {
      always: { guard: 'isCaughtUp', target: 'current' },
      on: {
        events: { actions: 'deliverEvents' },
        applied: { actions: 'recordProgress' },
        again: [{ guard: 'isCatchUpEnabled', actions: 'poll' }, { actions: 'abandonRequest' }],
      },
    },
  },
})
