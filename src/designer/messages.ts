// The messages that the nodes of a design exchange, and how to read a design's trace.
//
// A client's request
// - starts with `operation.invoked`. The event's `id` is the `request` of every message that follows from it, and
//   `routeOf` gives its route.
// - ends with `operation.completed`: `ok` with a `Success` as its value, or else `fail` or `unknown` with a `Failure`.
//   The value is null if the client crashed or its inbox was full. Without a timeout, a request may never end.
//
// A job is the handling of one `request`, `delivery` or `check`. Its id is the id of that message in the trace. It
// - arrives with `message.delivered`,
// - takes a worker with `timer.set` of "work JOB", and has done the server's own work at `timer.fired`,
// - ends with `message.sent` of the reply or the `cancelled` that has its id as `job`, or with `node.crashed`.
// The caller stops waiting at `timer.fired` of "timeout CALL", or at `message.sent` of `cancel`.
//
// A kill is a `node.crashed` whose reason is "killed". The node sends a `reset` to each of its neighbours. Until it
// restarts, a request or a check is dropped on arrival, and gets a reply although it never became a job.
//
// A database has made a write durable at `message.sent` of a `written` whose `applied` is true. Two of those with the
// same `request` and `path`, from the same database, are a duplicate write. A replicated database instead keeps a log,
// which components/writeLog.ts describes.
//
// A message in a queue is identified by the job that stored it. On the queue's node, it is
// - accepted at `message.sent` of `stored`,
// - delivered at each `message.sent` of `delivery`,
// - acknowledged at `disk.erased` of its record, "message ID",
// - a dead letter at `disk.synced` of "dead ID". Its record then stays, and it is never delivered or acknowledged.
// The queue works from its memory, and rewrites a message's record at each delivery. It forgets a message only if it
// crashes while the record is missing or damaged (`disk.lost`, `disk.corrupted`).
import type { Json } from '../sim/json.ts'
import type { TraceEvent, TraceTypes } from '../sim/trace.ts'
import type { Configuration, Phase } from './control/configuration.ts'
import type { Client } from './design.ts'

/** `degraded` means that an optional step failed, or that a CDN served a stale entry. Caches and CDNs answer `hit` or `miss`. */
export type Success = 'done' | 'degraded' | 'hit' | 'miss'

/**
 * Why a call failed.
 * - In the server: its own `error`, `queue-full`, or `waited-too-long` for a worker (`maxWaitMs`).
 * - In a third party: its `quota` of calls is used up. In a database: a write has found `no-primary`.
 * - In the caller: a `timeout`, or a refusal by its `breaker`, `rate-limit` or `bulkhead`.
 * - In either: the `deadline` has passed.
 * - In the host of a killed server: the connection was `refused`, or reset during the call.
 */
export type Cause =
  | 'error'
  | 'queue-full'
  | 'waited-too-long'
  | 'timeout'
  | 'breaker'
  | 'rate-limit'
  | 'bulkhead'
  | 'deadline'
  | 'refused'
  | 'quota'
  | 'no-primary'

/** The origin of an error. It is passed unchanged up to the client. */
export type Failure = {
  readonly cause: Cause
  /** The component that failed, or that was to be called. */
  readonly at: string
  /** The calling component, if one of its policies ended the call. */
  readonly caller: string | null
}

export type Result = Success | Failure

export const isFailure = (result: Result): result is Failure => typeof result !== 'string'

/** What a call is about. It travels downstream, and through queues. */
export type Subject = {
  /** The id of the client's operation. */
  readonly request: number
  readonly client: string
  readonly route: string
  readonly key: number
  readonly write: boolean
  /** The numbers of the steps that led here, such as "2.1". Retries and redeliveries repeat a path. */
  readonly path: string
  /** With `request` and `path`, identifies a write that must be applied only once. */
  readonly idempotencyKey: number | null
  /** On a lookup, the component whose entry is wanted (see `hasSharedCache`). It goes no further than the cache. */
  readonly origin?: string
}

/** One attempt of a call. To a queue, it publishes a message. */
export type Request = Subject & {
  readonly type: 'request'
  /** Identifies the attempt within the calling node. */
  readonly call: number
  /** Counts from 1. */
  readonly attempt: number
  /** The job that makes the call, or null if a client makes it. */
  readonly parent: number | null
  /** The time that is left until the deadline. It is relative, as in gRPC, so clocks need not agree. */
  readonly deadlineMs: number | null
  /** How long it waited for room in the bulkhead, if it did. */
  readonly pooledMs?: number
}

type ReplyTo = { readonly call: number; readonly job: number; readonly request: number }

/** Only from a replicated database: the position of a write in its log, or how much of the log a read has seen. */
type InLog = { readonly key?: number; readonly position?: number }

export type Reply =
  /** `isStale` tells a CDN's expired entry from a degraded response that it only passes on. */
  | (ReplyTo & InLog & { readonly type: 'response'; readonly result: Success; readonly isStale?: true })
  | (ReplyTo & { readonly type: 'error'; readonly failure: Failure })
  /** `applied` is false if the database had already seen the idempotency key. */
  | (ReplyTo & InLog & { readonly type: 'written'; readonly path: string; readonly applied: boolean })
  | (ReplyTo & { readonly type: 'stored' })

/** The caller has stopped waiting for an attempt. A server that cancels its job answers `cancelled`. */
export type Cancel = { readonly type: 'cancel'; readonly call: number; readonly request: number }
type Cancelled = ReplyTo & { readonly type: 'cancelled' }

/** The sender has been killed, so every call to it or from it is over. */
export type Reset = { readonly type: 'reset' }

/** Puts an entry into a cache. It has no reply. */
export type Fill = Pick<Subject, 'request' | 'route' | 'key' | 'origin'> & { readonly type: 'fill' }

export type Check = { readonly type: 'check'; readonly round: number }
export type CheckReply = {
  readonly type: 'health'
  readonly job: number
  readonly round: number
  readonly ok: boolean
  readonly refused?: true
}

/** Tells a queue how many messages a worker can take. */
export type Poll = { readonly type: 'poll'; readonly slots: number }

/** `receipt` is the number of times that the message has been delivered. */
export type Delivery = Subject & { readonly type: 'delivery'; readonly message: number; readonly receipt: number }

type DeliveryReplyTo = {
  readonly job: number
  readonly request: number
  readonly message: number
  readonly receipt: number
  /** True if the worker can take another message. */
  readonly isFree: boolean
}

/** After a `nack`, the message stays leased until its lease expires. */
export type DeliveryReply =
  | (DeliveryReplyTo & { readonly type: 'ack' })
  | (DeliveryReplyTo & { readonly type: 'nack'; readonly failure: Failure })

/** A write in the log of a replicated database. */
export type Entry = Pick<Subject, 'request' | 'path' | 'key' | 'idempotencyKey'> & {
  /** The epoch of the primary that accepted it. */
  readonly epoch: number
  /** Identifies the first entry for the same `request` and `path`. That is this one, unless it is a duplicate. */
  readonly first: string
}

/** The end of a standby's log. */
type LogEnd = { readonly position: number; readonly lastEpoch: number }
/** Asks the primary for what follows, and so confirms what the standby has. */
export type Fetch = LogEnd & { readonly type: 'fetch' }
/** Answers a `fetch`. The standby `keeps` that many of its entries, and adds these. */
export type Entries = LogEnd & { readonly type: 'entries'; readonly keeps: number; readonly entries: readonly Entry[] }

/** A node's heartbeat to the control plane. `at` is the node's own clock. */
export type Report = {
  readonly type: 'report'
  readonly at: number
  /** The mean share of its workers that were taken since the last report, or null if no time has passed. */
  readonly busyPercent: number | null
  readonly isDraining: boolean
  /** From a replicated database: the length of its log and, if it is the primary, the standbys that keep up. */
  readonly position?: number
  readonly inSync?: readonly string[]
}

/** The control plane sends it after a change, and to answer the report whose `at` it `confirms`. */
export type Update = Configuration & { readonly type: 'update'; readonly at: number; readonly confirms: number | null }

export type DesignMessage =
  | Request
  | Reply
  | Cancel
  | Cancelled
  | Reset
  | Fill
  | Check
  | CheckReply
  | Poll
  | Delivery
  | DeliveryReply
  | Fetch
  | Entries
  | Report
  | Update

export interface DesignTrace extends TraceTypes {
  readonly message: DesignMessage
  /** A user can type any value for an argument. */
  readonly operation: { readonly type: string; readonly route?: Json; readonly key?: Json }
  readonly result: Result | null
}

/** For the trace of a design's run that comes from code that handles every pattern, such as the kernel. */
export const asDesignEvents = (trace: Iterable<TraceEvent<TraceTypes>>) => trace as Iterable<TraceEvent<DesignTrace>>

/** What a node shows. Each kind of component has only some of these fields. */
export type DesignFields = {
  readonly pending?: number
  readonly busy?: number
  readonly queued?: number
  readonly openBreakers?: readonly string[]
  readonly entries?: number
  readonly avoided?: readonly string[]
  readonly messages?: number
  readonly deadLetters?: number
  /** What a replica believes its phase to be. The control plane shows those that it has decided. */
  readonly phase?: Phase
  readonly logLength?: number
}

/** The id of the client's operation that a message follows from, if any. */
export function requestOf(message: DesignMessage): number | null {
  return 'request' in message ? message.request : null
}

export function resultOf(reply: Reply | DeliveryReply): Result {
  if (reply.type === 'response') return reply.result
  return reply.type === 'error' || reply.type === 'nack' ? reply.failure : 'done'
}

/** The route of a client's operation. An `ask` that names none uses the client's first route. */
export function routeOf(client: Client, { route }: DesignTrace['operation']): string {
  return route === undefined ? (Object.keys(client.routes)[0] as string) : String(route)
}

/** The kinds of timers and disk records whose name ends in an id. */
type Numbered = 'work' | 'timeout' | 'message' | 'dead' | 'entry'

export const nameOf = (kind: Numbered, id: number): string => `${kind} ${id}`

/** Returns the id in the name of a timer or a record, or null if the name is of another kind. */
export function idIn(kind: Numbered, name: string): number | null {
  return name.startsWith(kind) ? Number(name.slice(kind.length + 1)) : null
}
