// A device reads and writes its own copy of the list in every state, and syncs it with the server at intervals. It goes
// `offline` when a sync times out. While online, it is in `conflict` if an item has concurrent versions, and else `agreed`.
// Each request carries a sync token, as in Google's Calendar API. That API rejects an expired token, and the client starts
// again. Here the server sends its whole list immediately, and the device keeps only its own unsent writes.
// Simplified: whole items are sent, whereas real systems compare their versions first.

import { setup } from 'xstate'
import { complete, type Effect, SYNC } from '../../../pattern-parts/node/effects.ts'
import { handlerActions } from '../../../pattern-parts/node/handlerActions.ts'
import type { HandlerResult } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import { idsOf, maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import type { NodeInput } from '../../../sim/model.ts'
import { effects, type Invoked, type Received } from '../../../sim/node.ts'
import type { SyncSettings } from '../parameters.ts'
import { type LocalCopy, unconfirmedEntries, withResponse, withWrite } from './localCopy.ts'
import type { SyncResponse } from './messages.ts'
import { EMPTY_LIST, LIST_KEY, listFields, listRecord } from './storedList.ts'
import { type ListOperation, type SyncTimer, send, startTimer } from './trace.ts'
import { hasConflict, scanCost, valuesOf } from './versions.ts'

interface Device {
  readonly node: Omit<NodeInput<SyncSettings>, 'disk'>
  readonly copy: LocalCopy
  /** True from a sync request until the next response. */
  readonly isAwaitingResponse: boolean
}

export const deviceFields = shownFields(({ copy }: Device) => listFields.show(copy))

type DeviceEvent = Received<SyncResponse> | Invoked<ListOperation> | SyncTimer
type Result = HandlerResult<Device>

const persist = (copy: LocalCopy): readonly Effect[] => [listRecord.write(LIST_KEY, copy), SYNC]

function initialContext({ disk, ...node }: NodeInput<SyncSettings>): Device {
  const { entries, knows, place } = listRecord.read(LIST_KEY, disk[LIST_KEY]) ?? EMPTY_LIST
  return { node, copy: { entries, knows, place }, isAwaitingResponse: false }
}

/** Staggers the devices over one sync interval. */
function scheduleFirstSync({ node }: Device): Result {
  const devices = idsOf(node.nodes, 'device')
  const fraction = (devices.indexOf(node.id) + 1) / (devices.length + 1)
  return { effects: [startTimer(fraction * node.settings.syncInterval, 'compare')] }
}

function requestSync({ node: { variant, settings }, copy }: Device): Result {
  const entries = variant === 'incremental' ? unconfirmedEntries(copy) : copy.entries
  const timeoutMs = settings.syncInterval + 2 * maxLatencyMs(settings)
  return {
    update: { isAwaitingResponse: true },
    effects: [send('server', { type: 'sync', place: copy.place, entries }), startTimer(timeoutMs, 'compare')],
  }
}

/** The copy as it will be once the device has handled the event. It is the same object if nothing changes. */
function copyAfter({ node, copy }: Device, event: DeviceEvent): LocalCopy {
  if (event.type === 'changes') return withResponse(copy, node.id, event.message, !node.settings.versionVectors)
  if (event.type !== 'invoke') return copy
  const { type, key, value = null } = event.operation
  if (typeof key !== 'string') return copy
  if (type === 'put') return withWrite(copy, node.id, key, value, event.now)
  const isListed = valuesOf(copy.entries[key] ?? []).length > 0
  return type === 'delete' && isListed ? withWrite(copy, node.id, key, null, event.now) : copy
}

function mergeChanges(device: Device, event: DeviceEvent): Result {
  const copy = copyAfter(device, event)
  return {
    update: { copy, isAwaitingResponse: false },
    effects: [...(copy === device.copy ? [] : persist(copy)), startTimer(device.node.settings.syncInterval, 'compare')],
  }
}

function runLocally(device: Device, event: Invoked<ListOperation>): Result {
  const { id, operation } = event
  const { entries } = device.copy
  if (operation.type === 'list') return { effects: [complete(id, 'ok', { ...scanCost(entries) })] }
  if (operation.type === 'get') {
    const values = valuesOf(entries[String(operation.key)] ?? [])
    return { effects: [complete(id, 'ok', values.length > 1 ? values : (values[0] ?? null))] }
  }
  const copy = copyAfter(device, event)
  if (copy === device.copy) return { effects: [complete(id, typeof operation.key === 'string' ? 'ok' : 'fail')] }
  return { update: { copy }, effects: [...persist(copy), complete(id, 'ok')] }
}

const base = setup({
  types: {} as { context: Device; events: DeviceEvent; input: NodeInput<SyncSettings> },
  actions: effects,
  guards: {
    noResponse: ({ context }) => context.isAwaitingResponse,
    conflictOnDisk: ({ context }) => hasConflict(context.copy.entries),
    concurrentVersions: ({ context, event }) => hasConflict(copyAfter(context, event).entries),
    resolved: ({ context, event }) => !hasConflict(copyAfter(context, event).entries),
  },
})

const toAction = handlerActions<Device>()

const actions = {
  scheduleFirstSync: toAction(scheduleFirstSync),
  requestSync: toAction(requestSync),
  mergeChanges: toAction(mergeChanges),
  runLocally: toAction(runLocally),
}

const SYNC_OR_TIME_OUT = [
  { guard: 'noResponse', target: 'offline', actions: 'requestSync' },
  { actions: 'requestSync' },
] as const

export const deviceMachine = base.extend({ actions }).createMachine({
  id: 'device',
  context: ({ input }) => initialContext(input),
  entry: 'scheduleFirstSync',
  on: { invoke: { actions: 'runLocally' } },
  initial: 'agreed',
  states: {
    agreed: {
      always: { guard: 'conflictOnDisk', target: 'conflict' },
      on: {
        compare: SYNC_OR_TIME_OUT,
        changes: [
          { guard: 'concurrentVersions', target: 'conflict', actions: 'mergeChanges' },
          { actions: 'mergeChanges' },
        ],
      },
    },
    conflict: {
      on: {
        compare: SYNC_OR_TIME_OUT,
        changes: [{ guard: 'resolved', target: 'agreed', actions: 'mergeChanges' }, { actions: 'mergeChanges' }],
        invoke: { guard: 'resolved', target: 'agreed', actions: 'runLocally' },
      },
    },
    offline: {
      on: {
        compare: { actions: 'requestSync' },
        changes: [
          { guard: 'concurrentVersions', target: 'conflict', actions: 'mergeChanges' },
          { target: 'agreed', actions: 'mergeChanges' },
        ],
      },
    },
  },
})
