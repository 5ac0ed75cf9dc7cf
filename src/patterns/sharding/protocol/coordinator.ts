// The coordinator tracks the cluster's membership and runs one rebalancing at a time. Requests do not pass through it,
// so its failure only stops shards from joining or leaving (as with MongoDB's config servers).
// Simplified: it is a single node with a disk. A real one is replicated by consensus.

import { type Effect, SYNC } from '../../../pattern-parts/node/effects.ts'
import { type HandlerResult, reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import type { Received, Signal } from '../../../sim/node.ts'
import type { ShardingSettings } from '../parameters.ts'
import { initialKeys, initialPlacement, resendMs, VIEW_KEY, type View } from './cluster.ts'
import { rebalance } from './placement.ts'
import { cancelTimer, type Done, send, startTimer, type ViewRequest, viewRecords } from './trace.ts'

interface CoordinatorContext {
  readonly settings: ShardingSettings
  readonly view: View
  /** The target membership. Changes requested during a rebalancing wait until it ends. */
  readonly wanted: readonly string[]
  /** The shards that are still migrating keys. */
  readonly waiting: readonly string[]
}

export const coordinatorFields = shownFields(({ view, waiting }: CoordinatorContext) => ({
  shards: (view.next ?? view.now).shards,
  waiting,
}))

const shardsInvolved = ({ now, next }: View) => [...new Set([...now.shards, ...(next?.shards ?? [])])]

function sendView(view: View, { redirects }: ShardingSettings, to = shardsInvolved(view)): Effect {
  // Without redirects, the router can only learn about the change from the coordinator.
  return send(redirects ? to : [...to, 'router'], { type: 'view', ...view })
}

/** Starts a rebalancing if one is needed and none is in progress. `effects` are performed first. */
function startRebalancing(
  context: CoordinatorContext,
  effects: readonly Effect[] = [],
): HandlerResult<CoordinatorContext> {
  const { view, wanted, settings } = context
  const isUpToDate =
    wanted.length === view.now.shards.length && wanted.every((shard) => view.now.shards.includes(shard))
  if (view.next || isUpToDate) return { update: context, effects }
  const moving = { now: view.now, next: rebalance(view.now, wanted, initialKeys(settings)) }
  return {
    update: { ...context, view: moving, waiting: shardsInvolved(moving) },
    effects: [
      ...effects,
      viewRecords.write(VIEW_KEY, moving),
      SYNC,
      sendView(moving, settings),
      startTimer(resendMs(settings), 'again'),
    ],
  }
}

function recordDone(context: CoordinatorContext, { from, message }: Received<Done>): HandlerResult<CoordinatorContext> {
  const { view, settings } = context
  // The shard missed the end of the rebalancing.
  if (!view.next || message.view !== view.next.view) return { effects: [sendView(view, settings, [from])] }
  const waiting = context.waiting.filter((shard) => shard !== from)
  if (waiting.length > 0) return { update: { waiting } }
  const settled = { now: view.next, next: null }
  const effects = [
    cancelTimer('again'),
    viewRecords.write(VIEW_KEY, settled),
    SYNC,
    sendView(settled, settings, shardsInvolved(view)),
  ]
  return startRebalancing({ ...context, view: settled, waiting }, effects)
}

export const coordinatorMachine = reducerMachine<
  CoordinatorContext,
  Received<Done | ViewRequest> | Signal<'again'>,
  ShardingSettings
>({
  id: 'coordinator',
  start: ({ disk, settings, variant }) => {
    const view = viewRecords.read(VIEW_KEY, disk[VIEW_KEY]) ?? { now: initialPlacement(settings, variant), next: null }
    return { settings, view, wanted: (view.next ?? view.now).shards, waiting: view.next ? shardsInvolved(view) : [] }
  },
  onStart: ({ view, settings }) =>
    view.next ? [sendView(view, settings), startTimer(resendMs(settings), 'again')] : [],
  on: {
    join: (context, { from }) =>
      startRebalancing({ ...context, wanted: [...context.wanted.filter((shard) => shard !== from), from] }),
    // The last shard cannot leave, because no other could take its keys.
    leave: (context, { from }) => {
      const others = context.wanted.filter((shard) => shard !== from)
      return others.length === 0 ? {} : startRebalancing({ ...context, wanted: others })
    },
    done: recordDone,
    whoHasWhat: ({ view, settings }, { from }) => ({ effects: [sendView(view, settings, [from])] }),
    again: ({ view, waiting, settings }) => ({
      effects: [sendView(view, settings, [...waiting]), startTimer(resendMs(settings), 'again')],
    }),
  },
  states: {
    idle: { guard: 'isStable', when: ({ view }) => view.next === null },
    moving: { guard: 'isRebalancing', when: ({ view }) => view.next !== null },
  },
})
