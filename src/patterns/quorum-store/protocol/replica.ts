// A replica stores versions on its disk, coordinates clients' requests, stands in for unreachable replicas and repairs
// stale ones. There is no leader, so every node does all of this (Dynamo §4).
// Simplified: a coordinator also contacts replicas that it knows to be down, whereas Cassandra rejects the request
// immediately if too few are up. Nothing is ever deleted, so there are no tombstones.
// A key holds one value, whereas each column of a Cassandra row has its own timestamp.

import { setup } from 'xstate'
import type { TimerFired } from '../../../pattern-parts/node/effects.ts'
import { handlerActions } from '../../../pattern-parts/node/handlerActions.ts'
import { inOrder } from '../../../pattern-parts/node/reducerMachine.ts'
import type { NodeInput } from '../../../sim/model.ts'
import { effects, type Received, type Signal } from '../../../sim/node.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { QuorumSettings } from '../parameters.ts'
import {
  afterSync,
  hintRecord,
  hintRecords,
  keyRecords,
  type ReplicaContext,
  type Result,
  storeKey,
  versionsOf,
} from './context.ts'
import { coordinate, countRepair, countResponse, replaceUnresponsive, timeOut } from './coordinator.ts'
import { sendHeartbeats } from './heartbeats.ts'
import type { Incoming, ToReplica } from './messages.ts'
import { compareDigests, deleteHints, HANDOFF_MS, mergeRanges, sendDigests, sendHints, storeHints } from './repair.ts'
import { replicaIds } from './ring.ts'
import { type Stored, send, startTimer, type Timer } from './trace.ts'

/** `repair` is the operator's action. */
type ReplicaEvent = Received<ToReplica> | Timer | Stored | Signal<'repair'>

function start({ id, settings, variant, disk, boot }: NodeInput<QuorumSettings>): ReplicaContext {
  const ring = replicaIds(settings)
  const stored = Object.entries(disk).flatMap(([key, value]) => {
    const versions = keyRecords.read(key, value)
    return versions ? [[key, versions] as const] : []
  })
  const hints = ring.map((node) => [node, hintRecords.read(hintRecord(node), disk[hintRecord(node)]) ?? {}] as const)
  return {
    id,
    ring,
    settings,
    actor: boot === 0 ? id : `${id}.${boot}`,
    writeCounts: {},
    store: Object.fromEntries(stored),
    hints: Object.fromEntries(hints.filter(([, data]) => Object.keys(data).length > 0)),
    suspects: [],
    // Heartbeats serve only the hint window, which Dynamo does not have.
    heartbeats: variant === 'cassandra' && settings.hintedHandoff ? {} : null,
    requests: SortedMap.EMPTY,
    antiEntropyRounds: 0,
  }
}

/** The first rounds are staggered, so that the nodes do not all start together. */
function startAntiEntropy({ settings, ring, id }: ReplicaContext, { type }: ReplicaEvent): Result {
  if (settings.antiEntropy === 0) return {}
  const share = type === 'antiEntropy' ? ring.length : ring.indexOf(id) + 1
  return { effects: [startTimer(Math.max(1, Math.round((settings.antiEntropy * share) / ring.length)), 'antiEntropy')] }
}

const toAction = handlerActions<ReplicaContext>()

/** Like `toAction`, but first clears any suspicion of the message's sender. */
function onMessage<Event extends Received<ToReplica>>(handle: (context: ReplicaContext, event: Event) => Result) {
  return toAction((context, event: Event) => {
    if (!context.suspects.includes(event.from)) return handle(context, event)
    const update = { suspects: context.suspects.filter((node) => node !== event.from) }
    return inOrder(context, { update }, (current) => handle(current, event))
  })
}

const replicaSetup = setup({
  types: {} as { context: ReplicaContext; events: ReplicaEvent; input: NodeInput<QuorumSettings> },
  guards: {
    hasOpenRequests: ({ context }) => context.requests.size > 0,
    hasNoOpenRequests: ({ context }) => context.requests.size === 0,
    hasHints: ({ context }) => Object.keys(context.hints).length > 0,
    hasNoHints: ({ context }) => Object.keys(context.hints).length === 0,
    hintedHandoffOn: ({ context }) => context.settings.hintedHandoff,
  },
  delays: { handoffInterval: HANDOFF_MS },
  actions: {
    ...effects,
    startAntiEntropy: toAction(startAntiEntropy),
    startHeartbeats: toAction(({ heartbeats }) => ({ effects: heartbeats ? [startTimer(0, 'heartbeat')] : [] })),
    sendHeartbeats: toAction(sendHeartbeats),
    recordHeartbeat: onMessage(({ heartbeats }, { from, elapsed }) => ({
      update: { heartbeats: { ...heartbeats, [from]: elapsed } },
    })),
    coordinate: onMessage(coordinate),
    storeVersion: onMessage((context, { from, message: { id, key, versions, standsFor } }: Incoming<'WRITE'>) =>
      afterSync(storeKey(context, key, versions, standsFor), send(from, { type: 'WRITE_ACK', id, standsFor })),
    ),
    readVersions: onMessage((context, { from, message: { id, key, standsFor } }: Incoming<'READ'>) => ({
      effects: [send(from, { type: 'READ_RESPONSE', id, versions: versionsOf(context, key, standsFor), standsFor })],
    })),
    countResponse: onMessage((context, { from, message }: Incoming<'WRITE_ACK' | 'READ_RESPONSE'>) =>
      countResponse(context, from, message),
    ),
    countOwnWrite: toAction((context, stored: Stored) => countResponse(context, context.id, stored)),
    replaceUnresponsive: toAction(replaceUnresponsive),
    timeOut: toAction(timeOut),
    storeRepair: onMessage((context, { from, message: { id, key, versions } }: Incoming<'REPAIR'>) =>
      afterSync(storeKey(context, key, versions), send(from, { type: 'REPAIR_ACK', id })),
    ),
    countRepair: onMessage((context, { from, message }: Incoming<'REPAIR_ACK'>) =>
      countRepair(context, message.id, from),
    ),
    countOwnRepair: toAction((context, { about }: TimerFired) => countRepair(context, about, context.id)),
    sendHints: toAction(sendHints),
    storeHints: onMessage(storeHints),
    deleteHints: onMessage(deleteHints),
    compareNext: toAction((context) => sendDigests(context, 'nextPeer')),
    compareAll: toAction((context) => sendDigests(context, 'allPeers')),
    compareDigests: onMessage(compareDigests),
    mergeRanges: onMessage(mergeRanges),
  },
})

export const replicaMachine = replicaSetup.createMachine({
  id: 'replica',
  context: ({ input }) => start(input),
  entry: ['startAntiEntropy', 'startHeartbeats'],
  on: {
    PUT: { actions: 'coordinate' },
    GET: { actions: 'coordinate' },
    WRITE: { actions: 'storeVersion' },
    READ: { actions: 'readVersions' },
    REPAIR: { actions: 'storeRepair' },
    HINT: { actions: 'storeHints' },
    HINT_ACK: { actions: 'deleteHints' },
    TREE: { actions: 'compareDigests' },
    SYNC: { actions: 'mergeRanges' },
    antiEntropy: { actions: ['compareNext', 'startAntiEntropy'] },
    repair: { actions: 'compareAll' },
    heartbeat: { actions: 'sendHeartbeats' },
    HEARTBEAT: { actions: 'recordHeartbeat' },
  },
  type: 'parallel',
  states: {
    requests: {
      initial: 'none',
      states: {
        none: { always: { guard: 'hasOpenRequests', target: 'open' } },
        open: {
          always: { guard: 'hasNoOpenRequests', target: 'none' },
          on: {
            WRITE_ACK: { actions: 'countResponse' },
            stored: { actions: 'countOwnWrite' },
            READ_RESPONSE: { actions: 'countResponse' },
            REPAIR_ACK: { actions: 'countRepair' },
            repaired: { actions: 'countOwnRepair' },
            patience: { actions: 'replaceUnresponsive' },
            requestTimeout: { actions: 'timeOut' },
          },
        },
      },
    },
    hints: {
      initial: 'none',
      states: {
        none: { always: { guard: 'hasHints', target: 'kept' } },
        kept: {
          always: { guard: 'hasNoHints', target: 'none' },
          after: { handoffInterval: { guard: 'hintedHandoffOn', target: 'kept', reenter: true, actions: 'sendHints' } },
        },
      },
    },
  },
})
