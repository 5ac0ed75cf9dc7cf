// The messages between nodes, under Kafka’s names where it has one.
import type { Json } from '../../../sim/json.ts'

/**
 * A record in a log. `id` identifies the operation that sent it. Ids only increase, so it is also the producer's
 * sequence number (KIP-98). `epoch` is the leader epoch, and `at` is the append time (ms on the leader's clock).
 */
export type LogRecord = {
  readonly id: number
  readonly from: string
  readonly key: string | null
  readonly value: Json
  readonly epoch: number
  readonly at: number
}

/** A record that has not been appended yet. */
export type NewRecord = Pick<LogRecord, 'id' | 'key' | 'value'>

export type ErrorCode =
  | 'NOT_LEADER_OR_FOLLOWER'
  | 'NOT_ENOUGH_REPLICAS'
  | 'FENCED_LEADER_EPOCH'
  | 'UNKNOWN_LEADER_EPOCH'
  | 'OFFSET_OUT_OF_RANGE'
  | 'ILLEGAL_GENERATION'
  | 'UNKNOWN_MEMBER_ID'
  | 'REBALANCE_IN_PROGRESS'

/** A partition's leader, which is null if no replica can lead. */
export type Leader = { readonly leader: string | null; readonly epoch: number }

export type Produce = {
  readonly type: 'PRODUCE'
  /** The producer's batch number, which is the same for every retry. */
  readonly request: number
  readonly partition: number
  /** The key of the first record. */
  readonly key: string | null
  readonly acks: string
  readonly records: readonly NewRecord[]
}

/**
 * `offset` is the offset of the first of `count` records, or -1 if there is none. `epoch` is the leader epoch of the
 * last one. An error response names the current leader, if it is known (KIP-951).
 */
export type ProduceAck = {
  readonly type: 'PRODUCE_ACK'
  readonly request: number
  readonly partition: number
  readonly offset: number
  readonly count: number
  readonly epoch: number
  readonly error: ErrorCode | null
  readonly lead: Leader | null
}

/** A fetch position. `last` is the epoch of the last fetched record (KIP-595, KIP-320), or -1 if it is unknown. */
export type FetchFrom = { readonly offset: number; readonly epoch: number; readonly last: number }

export type Fetch = {
  readonly type: 'FETCH'
  readonly request: number
  /** A follower's start count; null for a consumer. */
  readonly boot: number | null
  readonly partitions: { readonly [partition: string]: FetchFrom }
}

/** `diverging` is set if the follower must truncate its log. It gives the largest common epoch and its end offset. */
export type Fetched = {
  readonly offset: number
  readonly records: readonly LogRecord[]
  readonly hw: number
  readonly start: number
  readonly error: ErrorCode | null
  readonly lead: Leader | null
  readonly diverging: { readonly epoch: number; readonly end: number } | null
}

export type FetchResponse = {
  readonly type: 'FETCH_RESPONSE'
  readonly request: number
  readonly partitions: { readonly [partition: string]: Fetched }
}

export type Metadata = { readonly type: 'METADATA' }
export type MetadataResponse = {
  readonly type: 'METADATA_RESPONSE'
  readonly leads: { readonly [partition: string]: Leader }
}

/** The controller's state for a partition. `partitionEpoch` increases with each change. */
export type PartitionState = {
  readonly leader: string | null
  readonly epoch: number
  readonly isr: readonly string[]
  readonly partitionEpoch: number
}

/** The controller's full state. A broker applies it if `version` is newer and `boot` is its own. */
export type LeaderAndIsr = {
  readonly type: 'LEADER_AND_ISR'
  readonly version: number
  readonly boot: number
  /** Start counts of the brokers that are alive. */
  readonly boots: { readonly [broker: string]: number }
  readonly partitions: { readonly [partition: string]: PartitionState }
}

export type AlterPartition = {
  readonly type: 'ALTER_PARTITION'
  readonly partition: number
  readonly epoch: number
  readonly partitionEpoch: number
  /** The new ISR, with each member's start count (KIP-903). */
  readonly isr: { readonly [broker: string]: number }
}

/** A broker sends its metadata `version`. A consumer sends its group and generation. */
export type Heartbeat = {
  readonly type: 'HEARTBEAT'
  readonly boot: number
  readonly version: number
  readonly group: string | null
  readonly generation: number
}

export type HeartbeatResponse = {
  readonly type: 'HEARTBEAT_RESPONSE'
  readonly generation: number
  readonly boot: number
  readonly error: ErrorCode | null
}

/** `joining` numbers the consumer's joins, so that a stale duplicate is ignored. */
export type JoinGroup = {
  readonly type: 'JOIN_GROUP'
  readonly group: string
  readonly boot: number
  readonly joining: number
}

export type LeaveGroup = {
  readonly type: 'LEAVE_GROUP'
  readonly group: string
  readonly boot: number
  readonly joining: number
}

/** By partition, the leader epoch of the record before a committed offset, or -1 if it is unknown (KIP-320). */
type CommittedEpochs = { readonly [partition: string]: number }

/** `offsets`: the partitions assigned, each with the offset the group has committed. */
export type Assignment = {
  readonly type: 'ASSIGNMENT'
  readonly generation: number
  readonly boot: number
  readonly joining: number
  readonly offsets: { readonly [partition: string]: number }
  readonly epochs: CommittedEpochs
}

/** `number` orders the consumer's commits, so that one that arrives late is ignored. */
export type OffsetCommit = {
  readonly type: 'OFFSET_COMMIT'
  readonly group: string
  readonly generation: number
  readonly boot: number
  readonly number: number
  readonly offsets: { readonly [partition: string]: number }
  readonly epochs: CommittedEpochs
}

export type OffsetCommitResponse = {
  readonly type: 'OFFSET_COMMIT_RESPONSE'
  readonly generation: number
  readonly boot: number
  readonly offsets: { readonly [partition: string]: number }
  readonly error: ErrorCode | null
}

/** A processed batch. If `once` is true, the database skips the records that it already has. */
export type Write = {
  readonly type: 'WRITE'
  readonly batch: number
  readonly group: string
  readonly partition: number
  readonly offset: number
  readonly records: readonly LogRecord[]
  readonly once: boolean
}

export type WriteAck = { readonly type: 'WRITE_ACK'; readonly batch: number; readonly error: string | null }

export type ToBroker = Produce | Fetch | FetchResponse | Metadata | LeaderAndIsr
export type ToController = Heartbeat | AlterPartition | JoinGroup | LeaveGroup | OffsetCommit
export type ToConsumer =
  FetchResponse | MetadataResponse | HeartbeatResponse | Assignment | OffsetCommitResponse | WriteAck
