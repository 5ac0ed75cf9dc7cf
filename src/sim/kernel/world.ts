// The `World` is all the mutable state of a simulation. `copyWorld` copies it for a checkpoint, so it must also
// copy any mutable field that is added here.
import type { Judgement } from '../claim.ts'
import type { Coverage } from '../coverage.ts'
import type { Json } from '../json.ts'
import type { MachineAction, MachineEvent, MachineSnapshot } from '../machine/step.ts'
import {
  allLinks,
  type LinkSpec,
  type Model,
  type NodeSpec,
  type RequestStream,
  type Role,
  type Topology,
} from '../model.ts'
import { type Random, randomStream, restoreStream } from '../random.ts'
import type { InstanceRecord, Message } from '../trace.ts'
import { type Clock, PERFECT_CLOCK } from './clock.ts'
import { type Disk, EMPTY_DISK } from './disk.ts'

type LossReason = 'partition' | 'cut' | 'loss' | 'intervention'

/** A scheduled future event. A node's event is ignored unless `incarnation` still matches the node's. */
export type QueuedEvent =
  | { readonly type: 'deliver'; readonly message: number }
  | { readonly type: 'drop'; readonly message: number; readonly reason: LossReason }
  | { readonly type: 'timer'; readonly node: string; readonly incarnation: number; readonly timer: string }
  // The node's busy period ends (see `NodeRuntime.busy`).
  | { readonly type: 'continue'; readonly node: string; readonly incarnation: number }
  // The next request arrives from the stream with this index.
  | { readonly type: 'arrival'; readonly stream: number }

export interface QueueEntry {
  readonly at: number
  readonly seq: number
  readonly event: QueuedEvent
}

/**
 * An event for a node to handle: a message, another machine event, or an expired timer. `cause` is the id of the trace
 * event that recorded its arrival. A timer is ignored if it is cancelled or reset while it waits in the inbox.
 */
export type InboxItem =
  | {
      readonly type: 'message'
      readonly message: Message
      readonly from: string
      readonly id: number
      readonly fail: boolean
      readonly cause: number
    }
  | { readonly type: 'event'; readonly event: MachineEvent; readonly cause: number | undefined }
  | { readonly type: 'timer'; readonly timer: string; readonly seq: number }

export type TimerPace = 'clock' | 'work'

export interface RunningTimer {
  /** The sequence number of its queue entry, which distinguishes it from an earlier timer with the same id. */
  readonly seq: number
  readonly name: string
  readonly due: number
  /** `clock` timers follow the node's clock. `work` timers take longer on a slow node. */
  readonly pace: TimerPace
  readonly event: MachineEvent
}

/** A pending effect: a machine action, a state report, or leaving the cluster. */
export type PendingEffect = MachineAction | { readonly type: 'leave' }

/** A disk sync in progress: its start and end (µs), and the actions to execute after it. */
export interface PendingSync {
  readonly since: number
  readonly due: number
  readonly remainingActions: readonly PendingEffect[]
  readonly cause: number | undefined
}

export interface NodeRuntime {
  readonly id: string
  readonly role: string
  readonly roleDefinition: Role
  readonly spec: NodeSpec
  status: 'up' | 'paused' | 'crashed' | 'away'
  /** True from a `kill` until the restart. The status is then 'crashed'. */
  isKilled: boolean
  /** Incremented whenever the node crashes or leaves, which invalidates its scheduled events. */
  incarnation: number
  snapshot: MachineSnapshot | null
  state: string
  shownFields: Readonly<Record<string, Json>>
  /** The context from which `shownFields` was computed. */
  shownContext: unknown
  timers: Map<string, RunningTimer>
  inbox: InboxItem[]
  /** The reason why the node is blocked: a disk sync, or an event whose handling is delayed. Null if it is free. */
  busy: PendingSync | { readonly deferred: InboxItem } | null
  /** The extra delay for each of the next calls, from slow-call faults. */
  slowCallDelaysUs: readonly number[]
  /**
   * True after the node's first `work` effect. From then on, a slow-call fault lengthens the node's work instead of
   * deferring its requests.
   */
  hasWorked: boolean
  /** True if the node's `busy` period ended during a pause, so it must continue when it resumes. */
  finishedWhilePaused: boolean
  disk: Disk
  /** The records that a learner's program has invented. They last as long as the disk, but the trace leaves them out. */
  ownRecords: Readonly<Record<string, Json>>
  clock: Clock
  random: Random
}

/** One direction of a link. */
export interface Channel {
  readonly from: string
  readonly to: string
  readonly link: LinkSpec
  /** Its index in the world's `lastDue` and `linkFreeAt`. */
  readonly index: number
}

/** A message in flight. */
export interface Transfer {
  readonly channel: Channel
  readonly message: Message
  readonly due: number
  /** True if the message will be delivered and later messages must not overtake it. */
  readonly ordered: boolean
  /** When (µs) and why the message will be lost, if it will be. */
  readonly loss: { readonly at: number; readonly reason: LossReason } | null
  /** The sequence number of its current delivery or loss in the queue. Other entries for it are stale. */
  readonly scheduledSeq: number
}

export interface StreamState {
  /** The number of requests that the stream has generated. */
  count: number
  /** The sequence number of its next arrival in the queue. Its other entries are stale. */
  nextSeq: number
  readonly random: Random
}

export interface World {
  /** Virtual time, in µs. */
  now: number
  /** Numbers the queue entries, which breaks ties between entries that are due at the same time. */
  seq: number
  queue: QueueEntry[]
  /** How many timers have been cancelled since such timers were last removed from the queue. */
  cancelledTimers: number
  nodes: ReadonlyMap<string, NodeRuntime>
  inFlight: Map<number, Transfer>
  nextMessage: number
  nextOperation: number
  /** Maps the id of each operation in progress to its client. */
  openOperations: Map<number, string>
  /** In the order of the kernel's `streams`. */
  readonly streams: readonly StreamState[]
  networkRandom: Random
  /**
   * Indexed by channel. `lastDue` is the time of the latest in-order delivery, which keeps messages in order.
   * `linkFreeAt` is when the last transmission ends, which enforces the bandwidth. Both are in µs.
   */
  lastDue: number[]
  linkFreeAt: number[]
  /** The state and the latest judgement of each claim's monitor, in the order of the claims. */
  readonly monitorStates: unknown[]
  readonly judgements: Judgement[]
  /** Maps the id of each violated claim to the time of its violation (µs). */
  violatedAt: Readonly<Record<string, number>>
  /** Trace events counted in the current instant and the current second, for the limits. */
  instantTally: { at: number; events: number }
  secondTally: { at: number; events: number }
  coverage: Coverage
  /** The records that go on the next trace event, because their own instant had none. */
  waitingRecords: readonly InstanceRecord[] | null
  halted: boolean
}

export function createWorld(
  topology: Topology,
  roles: Model['roles'],
  seed: number,
  monitorStates: unknown[],
  judgements: Judgement[],
  streams: readonly RequestStream[],
): World {
  const createNode = (spec: NodeSpec): NodeRuntime => ({
    id: spec.id,
    role: spec.role,
    roleDefinition: roles[spec.role] as Role,
    spec,
    status: spec.member === 'away' ? 'away' : 'up',
    isKilled: false,
    incarnation: 0,
    snapshot: null,
    state: spec.member === 'away' ? 'away' : '',
    shownFields: {},
    shownContext: undefined,
    timers: new Map(),
    inbox: [],
    busy: null,
    slowCallDelaysUs: [],
    hasWorked: false,
    finishedWhilePaused: false,
    disk: EMPTY_DISK,
    ownRecords: {},
    clock: PERFECT_CLOCK,
    random: randomStream(seed, `node ${spec.id}`),
  })
  return {
    now: 0,
    seq: 0,
    queue: [],
    cancelledTimers: 0,
    nodes: new Map(topology.nodes.map((spec) => [spec.id, createNode(spec)])),
    inFlight: new Map(),
    nextMessage: 1,
    nextOperation: 1,
    openOperations: new Map(),
    streams: streams.map(({ id }) => ({ count: 0, nextSeq: 0, random: randomStream(seed, id) })),
    networkRandom: randomStream(seed, 'network'),
    lastDue: new Array(2 * allLinks(topology).length).fill(0),
    linkFreeAt: [],
    monitorStates,
    judgements,
    violatedAt: {},
    instantTally: { at: -1, events: 0 },
    secondTally: { at: -1, events: 0 },
    coverage: {},
    waitingRecords: null,
    halted: false,
  }
}

function copyNode(node: NodeRuntime): NodeRuntime {
  return { ...node, timers: new Map(node.timers), inbox: [...node.inbox], random: restoreStream(node.random.state()) }
}

/** Returns an independent copy. Immutable parts (machine snapshots, disks, messages, monitor states) are shared. */
export function copyWorld(world: World): World {
  return {
    ...world,
    queue: [...world.queue],
    nodes: new Map([...world.nodes].map(([id, node]) => [id, copyNode(node)])),
    inFlight: new Map(world.inFlight),
    openOperations: new Map(world.openOperations),
    networkRandom: restoreStream(world.networkRandom.state()),
    streams: world.streams.map((stream) => ({ ...stream, random: restoreStream(stream.random.state()) })),
    lastDue: [...world.lastDue],
    monitorStates: [...world.monitorStates],
    judgements: [...world.judgements],
    linkFreeAt: [...world.linkFreeAt],
    instantTally: { ...world.instantTally },
    secondTally: { ...world.secondTally },
  }
}
