// A replica, which runs its owner's operations. The variants differ in two decisions:
// - whose copy serves an operation: the primary's in `strong`, its own otherwise;
// - whether an update waits for all that its writer had seen: only in `causal`.
// Simplified: nobody replaces a primary that is down, aborted transactions are not retried, and the disk takes no time. A
// commit request that a later one of the same sender overtakes is dropped like a duplicate.

import { diskRecords } from '../../../pattern-parts/node/diskRecords.ts'
import { type Effect, SYNC } from '../../../pattern-parts/node/effects.ts'
import { finishCall, idleOrBusyStates, type OpenCalls } from '../../../pattern-parts/node/openCalls.ts'
import { type HandlerResult, reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import { mergeNewest } from '../../../sim/history/transactions.ts'
import type { NodeInput } from '../../../sim/model.ts'
import type { Invoked, Received } from '../../../sim/node.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import { type ConsistencySettings, PEOPLE, PRIMARY } from '../parameters.ts'
import { applyReady, type Commit, conflicts, type Data, EMPTY, type Update, versioned } from './store.ts'
import {
  type CommitRequest,
  cancelTimer,
  complete,
  type Decision,
  type Read,
  type ReplicaMessage,
  type Replication,
  type StoreOperation,
  send,
  startTimer,
  type Timer,
} from './trace.ts'
import { isValid, keysRead, valueWritten } from './transactions.ts'

/** `commit` is there once the reads are done. */
interface Call {
  readonly operation: StoreOperation
  readonly commit?: Commit
}

interface Replica extends OpenCalls<Call>, Pick<NodeInput<ConsistencySettings>, 'id' | 'settings' | 'variant'> {
  readonly data: Data
  readonly held: readonly Update[]
  /** The number of its next commit request. */
  readonly sequence: number
  /** At the primary, the last such number of each sender: a duplicated request must not write twice. */
  readonly served: Readonly<Record<string, number>>
}

export const replicaFields = shownFields(({ data, held }: Replica) => ({
  x: data.x?.value ?? null,
  y: data.y?.value ?? null,
  held: held.length,
}))

/** A corrupted record reads as null. */
export const storeRecord = diskRecords<Pick<Replica, 'data' | 'served'> | null>()

/** Beyond that, the oldest are dropped as if the network had lost them. */
const MAX_HELD = 50
/** More than a run can use, so that sequence numbers keep rising across restarts. */
const SEQUENCES_PER_BOOT = 10_000_000

const servesItself = ({ id, variant }: Replica) => variant !== 'strong' || id === PRIMARY
const othersOf = ({ id }: Replica) => PEOPLE.filter((other) => other !== id)
const persist = ({ data, served }: Replica): Effect[] => [storeRecord.write('store', { data, served }), SYNC]
const nextSync = ({ settings }: Replica): Effect[] =>
  settings.antiEntropy ? [startTimer(settings.syncInterval, 'syncDue')] : []

function sendToPrimary({ settings }: Replica, message: Read | CommitRequest): Effect[] {
  return [send(PRIMARY, message), startTimer(settings.callTimeout, 'callTimeout', message.call)]
}

/** The reads are done: the operation ends here, or goes on to its write. */
function afterReads(replica: Replica, call: number, operation: StoreOperation, snapshot: Data): HandlerResult<Replica> {
  const keys = keysRead(operation)
  const reads = Object.fromEntries(Object.entries(snapshot).filter(([key]) => keys.includes(key)))
  const value = valueWritten(operation, reads)
  if (value === undefined) return finishCall(replica, call, respond(call, reads, {}))
  const commit = { call, key: String(operation.key), value, reads }
  const thinkMs = keys.length > 0 ? replica.settings.thinkTime : 0
  return {
    update: { open: replica.open.set(call, { operation, commit }) },
    effects: [cancelTimer('callTimeout', call), startTimer(thinkMs, 'commitDue', call)],
  }
}

/** Commits locally and replicates the write. `writes` is null if the transaction must abort. */
function commitLocally(replica: Replica, commit: Commit): { data: Data; writes: Data | null; effects: Effect[] } {
  const { data: before, variant, settings } = replica
  if (variant === 'strong' && conflicts(before, commit, settings.isolation))
    return { data: before, writes: null, effects: [] }
  const writes = versioned(before, commit)
  const data = mergeNewest(before, writes)
  const update: Replication = { type: 'update', writes, ...(variant === 'causal' && { dependencies: before }) }
  return { data, writes, effects: [...persist({ ...replica, data }), send(othersOf(replica), update)] }
}

function respond(call: number, reads: Data, writes: Data | null): Effect[] {
  return [
    cancelTimer('callTimeout', call),
    writes ? complete(call, 'ok', { reads, writes }) : complete(call, 'fail', 'conflict'),
  ]
}

function onDecision(replica: Replica, { message }: Received<Decision>): HandlerResult<Replica> {
  const commit = replica.open.get(message.call)?.commit
  return commit ? finishCall(replica, commit.call, respond(commit.call, commit.reads, message.writes)) : {}
}

function onUpdate(replica: Replica, { message }: Received<Replication>): HandlerResult<Replica> {
  const { data, held } = applyReady(replica.data, [...replica.held, message])
  return {
    update: { data, held: held.slice(-MAX_HELD) },
    effects: data === replica.data ? [] : persist({ ...replica, data }),
  }
}

export const replicaMachine = reducerMachine<
  Replica,
  Received<ReplicaMessage> | Invoked<StoreOperation> | Timer,
  ConsistencySettings
>({
  id: 'replica',
  start: ({ id, settings, variant, disk, boot }) => {
    const { data = EMPTY, served = {} } = storeRecord.read('store', disk.store) ?? {}
    return {
      id,
      settings,
      variant,
      data,
      served,
      open: SortedMap.EMPTY,
      held: [],
      sequence: boot * SEQUENCES_PER_BOOT + 1,
    }
  },
  onStart: nextSync,
  on: {
    // Its owner's operations.
    invoke: (replica, { id, operation }) => {
      if (!isValid(operation)) return { effects: [complete(id, 'fail', 'invalid')] }
      const open = replica.open.set(id, { operation })
      if (servesItself(replica) || keysRead(operation).length === 0)
        return afterReads({ ...replica, open }, id, operation, replica.data)
      return { update: { open }, effects: sendToPrimary(replica, { type: 'read', call: id }) }
    },
    snapshot: (replica, { message: { call, data } }) => {
      const waiting = replica.open.get(call)
      return waiting && !waiting.commit ? afterReads(replica, call, waiting.operation, data) : {}
    },
    commitDue: (replica, { about: call }) => {
      const { open, sequence } = replica
      const commit = open.get(call)?.commit
      if (!commit) return {}
      if (!servesItself(replica))
        return {
          update: { sequence: sequence + 1 },
          effects: sendToPrimary(replica, { type: 'commit', ...commit, sequence }),
        }
      const { data, writes, effects } = commitLocally(replica, commit)
      return finishCall(replica, call, [...effects, ...respond(call, commit.reads, writes)], { data })
    },
    committed: onDecision,
    aborted: onDecision,
    callTimeout: (replica, { about: call }) =>
      finishCall(replica, call, [complete(call, replica.open.get(call)?.commit ? 'unknown' : 'fail', 'timeout')]),

    // As the primary.
    read: ({ data }, { from, message: { call } }) => ({
      effects: [send(from, { type: 'snapshot', call, data })],
    }),
    commit: (replica, { from, message }) => {
      if (message.sequence <= (replica.served[from] ?? 0)) return {}
      const served = { ...replica.served, [from]: message.sequence }
      const { data, writes, effects } = commitLocally({ ...replica, served }, message)
      const decision: Decision = { type: writes ? 'committed' : 'aborted', call: message.call, writes }
      return { update: { data, served }, effects: [...effects, send(from, decision)] }
    },

    // Replication. A whole copy contains its own dependencies, so `sync` never has to wait.
    update: onUpdate,
    sync: onUpdate,
    syncDue: (replica) => ({
      effects: [send(othersOf(replica), { type: 'sync', writes: replica.data }), ...nextSync(replica)],
    }),
  },
  ...idleOrBusyStates('busy'),
})
