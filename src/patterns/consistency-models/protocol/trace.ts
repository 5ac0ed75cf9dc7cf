// What the replicas put in the trace. Senders and readers share these types.
import { type TimerFired, typedEffects } from '../../../pattern-parts/node/effects.ts'
import { type TimerName, timerReader } from '../../../pattern-parts/node/timers.ts'
import type { TransactionTrace } from '../../../sim/history/transactions.ts'
import type { Json } from '../../../sim/json.ts'
import type { Signal } from '../../../sim/node.ts'
import type { Commit, Data, Entry, Update } from './store.ts'

export type Read = { readonly type: 'read'; readonly call: number }
type Snapshot = { readonly type: 'snapshot'; readonly call: number; readonly data: Data }
export type CommitRequest = { readonly type: 'commit'; readonly sequence: number } & Commit
export type Decision = { readonly type: 'committed' | 'aborted'; readonly call: number; readonly writes: Data | null }
export type Replication = { readonly type: 'update' | 'sync' } & Update
export type ReplicaMessage = Read | Snapshot | CommitRequest | Decision | Replication

export type Timer = Signal<'syncDue'> | TimerFired<'commitDue'> | TimerFired<'callTimeout'>

/** A user can type any key and value, or leave them out. */
export type StoreOperation = {
  readonly type: 'put' | 'get' | 'delete' | 'deposit' | 'withdraw'
  readonly key?: Json
  readonly value?: Json
}

export type FailureReason = 'conflict' | 'timeout' | 'invalid'

export interface ConsistencyTrace extends TransactionTrace<Entry, FailureReason> {
  readonly message: ReplicaMessage
  readonly timer: TimerName<Timer>
  readonly operation: StoreOperation
}

export const { send, startTimer, cancelTimer, complete } = typedEffects<
  ReplicaMessage,
  Timer,
  ConsistencyTrace['result']
>()
export const timers = timerReader<Timer>()

export const isReplication = (message: ReplicaMessage): message is Replication =>
  message.type === 'update' || message.type === 'sync'
