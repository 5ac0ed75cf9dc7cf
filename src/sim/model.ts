// What the kernel needs from a pattern: its nodes, links, workload and claims.

import type { AnyStateMachine } from 'xstate'
import type { ErrorText } from '../text/errorText.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import type { NodeName } from '../text/nodeNames.ts'
import type { Claim } from './claim.ts'
import type { AskArgument } from './intervention.ts'
import type { Json } from './json.ts'
import type { MachineEvent, MachineSnapshot, StepResult } from './machine/step.ts'
import type { Random } from './random.ts'
import type { ParameterValue, Settings } from './run.ts'
import type { Message, Operation } from './trace.ts'

/** The `input` of a node's machine, at the start and after each restart. `now` is the node's own time of day, in ms. */
export interface NodeInput<S extends Settings = Settings> {
  readonly id: string
  readonly role: string
  readonly settings: S
  readonly variant: string
  /** All nodes of the topology, in order. */
  readonly nodes: readonly NodeSpec[]
  /** The contents of the node's disk, which is normally empty at the first start. */
  readonly disk: Readonly<Record<string, Json>>
  /** For a learner's program: the records that it has saved beyond those of its contract. */
  readonly ownRecords?: Readonly<Record<string, Json>>
  readonly now: number
  /** The node's monotonic clock, in ms. */
  readonly elapsed: number
  /** True if the node has run before, that is, it is restarting after a crash or rejoining. */
  readonly restarted: boolean
  /** How many times the node has crashed or left. Like a machine's boot counter, it does not depend on the disk. */
  readonly boot: number
  /** A random unsigned 32-bit integer; see `between` in random.ts. */
  readonly random: number
}

export interface NodeSpec {
  readonly id: string
  readonly role: string
  /** The name that users see, such as "Bank A". Links, files and traces always use the id. Default: the id. */
  readonly name?: NodeName
  /** Layout group: adjacent nodes with the same value share a column. By default, nodes are grouped by role. */
  readonly line?: string
  /**
   * Lets the node join and leave during the run (`do n6 join`, `do n6 leave`), and gives its initial membership: `away`
   * means that it has not joined yet. If omitted, the node is always a member. See kernel/membership.ts for the events
   * that it receives.
   */
  readonly member?: 'present' | 'away'
  /** For a client that belongs to one node. The partitions that a user draws, and random ones, do not separate the two. */
  readonly isAttached?: true
  /** True if its role's actions do nothing with these settings. They are not offered, but a line can still name them. */
  readonly ignoresActions?: boolean
  /** The host that the node shares with others, such as `pod`. A fault can target a whole host. */
  readonly host?: string
  /** Its availability zone, such as `zone-a`. A fault can target a whole zone, whose nodes share nothing else. */
  readonly zone?: string
  /** Disk capacity in records, shared by all nodes on the same host. Unlimited by default. */
  readonly diskSize?: number
  /** The records that are on the node's disk when the run begins. Default: none. */
  readonly disk?: Readonly<Record<string, Json>>
}

/** An undirected link. `latencyMs` is the one-way median; `jitterMs` scales a right-skewed spread around it. */
export interface LinkSpec {
  readonly a: string
  readonly b: string
  readonly latencyMs: number
  readonly jitterMs: number
  /**
   * Capacity in messages per second in each direction. `queue` is how many messages may wait. Both are unlimited by
   * default.
   */
  readonly bandwidth?: number
  readonly queue?: number
  /** Capacity in bytes per second in each direction. A message without a `bytes` field takes no time to transmit. */
  readonly bytesPerS?: number
  /** True if messages may overtake each other, as they do over a pool of connections. */
  readonly unordered?: boolean
}

export interface Topology {
  readonly nodes: readonly NodeSpec[]
  readonly links: readonly LinkSpec[]
  /** Links that the protocol does not use. A fault may name them, but they are not drawn and get no random faults. */
  readonly unusedLinks?: readonly LinkSpec[]
  /**
   * How the stage lays out the nodes.
   * - `circle`: servers on a circle, with clients outside. If there are many servers, they also fill the inside.
   * - `ring`: servers always stay on the rim, because their position on it is meaningful.
   * - `columns`: from left to right, with one column for adjacent nodes of the same role.
   * - An array: rows of node ids from top to bottom, where '' leaves a gap.
   */
  readonly arrangement: 'circle' | 'ring' | 'columns' | readonly (readonly string[])[]
}

export const allLinks = ({ links, unusedLinks = [] }: Topology): readonly LinkSpec[] => [...links, ...unusedLinks]

/**
 * Node logic written as plain functions instead of an XState machine, so it has no statechart to draw. It must be pure:
 * its behaviour depends only on its input and the events that it receives.
 */
export interface Program {
  /** The event types that the program handles. */
  readonly events: readonly string[]
  start(input: NodeInput): StepResult
  step(snapshot: MachineSnapshot, event: MachineEvent): StepResult
  /** Evaluates a learner's `invariant` on the contexts of the running nodes. */
  invariant?(contexts: readonly unknown[]): boolean
}

/** A kind of node. `show` selects the fields of its context that users see, which should be small JSON values. */
export interface Role {
  readonly title: LocalizedText
  readonly machine: AnyStateMachine | Program
  /** True if the node accepts operations, from the `ask` intervention or from the workload. */
  readonly client?: boolean
  /**
   * True if the machine responds with an error when an incoming message has the `fail` flag, so that the `fail`
   * intervention can target it.
   */
  readonly answersErrors?: boolean
  /** The events that an operator can send with `do`, and their titles. */
  readonly actions?: Readonly<Record<string, LocalizedText>>
  /**
   * The `actions` that are really faults, such as turning traitor, each with a sentence that tells it. Explanations,
   * random runs and the search treat them like any other fault.
   */
  readonly faultActions?: Readonly<Record<string, (node: string) => LocalizedText>>
  /** Returns more specific titles for some of the actions, based on the fields that the node currently shows. */
  actionTitles?(shownFields: Readonly<Record<string, Json>>): Readonly<Record<string, LocalizedText>>
  /** Duration of a disk sync, in ms. Defaults to 1. */
  readonly syncMs?: number
  /**
   * True for a node that stands for a whole multi-threaded server, with hundreds of requests per second.
   * - `slow` lengthens its work, but does not delay its handling of events, which would make it single-threaded.
   * - When its inbox is full, it drops messages and fails operations, instead of ending the run.
   * - The trace has its timers only if they fire, since most are timeouts that get cancelled. It has all its work.
   */
  readonly highVolume?: boolean
  /** What the node's host sends once its process has been killed. The `kill` intervention needs it. */
  readonly whenKilled?: {
    /** Goes to every linked node at once, because their connections close. */
    readonly reset: Message
    /** Returns the answer to message `id`, which arrives later, or null if its sender expects none. */
    refuse(message: Message, id: number, node: string): Message | null
  }
  show(context: unknown): Readonly<Record<string, Json>>
  /** Receives what the machine throws, of which the trace keeps only the message. A starting node has no `event`. */
  onError?(error: unknown, node: string, event?: MachineEvent): void
}

/**
 * Generates background requests. `next` is called `requestRate` times per second, and picks a client and an operation.
 */
export interface Workload {
  next(random: Random, count: number): { readonly client: string; readonly operation: Operation }
}

/** A workload with its own rate and random numbers, so that a change to one stream does not affect another. */
export interface RequestStream extends Workload {
  readonly id: string
  /** Requests per second. */
  readonly rate: number
  /** The distribution of the gaps between requests, as in the `arrivals` setting. */
  readonly arrivals: ParameterValue | undefined
}

/**
 * Describes an operation that the `ask` intervention can start. The operation takes no arguments, `name=value` pairs,
 * or a single `key=value` assignment.
 */
export interface OperationForm {
  readonly arguments: 'none' | 'named' | 'assignment'
  readonly title: LocalizedText
  /** How its arguments are shown. Default: `COMMON_LABELS`, in interventions/wording/argumentLabels.ts. */
  readonly labels?: ArgumentLabels
  /** Explains what is wrong with these arguments, if anything. `nodes` are the ids of the run's nodes. */
  check?(args: readonly AskArgument[], nodes: readonly string[]): ErrorText | undefined
  /** The roles whose menus offer the operation. Default: every client role. */
  readonly roles?: readonly string[]
  /** True if a fault line may not ask it of the other roles either. */
  readonly isExclusive?: true
  /** Keys that the operation may not be used on. */
  readonly reservedKeys?: readonly string[]
  /**
   * The arguments of a typical request. The request dialog has a field for each, with this as its initial value, and
   * the list of faults has the request among its examples. Where the value is a node, the dialog offers the nodes of
   * the same role.
   */
  readonly example?: Readonly<Record<string, AskArgument[1]>>
  /** The argument that is the user's own text. The request dialog keeps its spaces, and never reads it as a number. */
  readonly textArgument?: string
  /** Further arguments that the request dialog offers. Their fields start empty. */
  readonly optional?: readonly string[]
}

/**
 * Labels by argument name. A label starts with a word, and contains `{value}` ("open for {value} ms") or, for a node's
 * display name, `{node}`. A key such as `rollback=true` labels one particular value, without a placeholder.
 */
export type ArgumentLabels = Readonly<Record<string, LocalizedText>>

export interface Model {
  readonly roles: Readonly<Record<string, Role>>
  readonly operations: Readonly<Record<string, OperationForm>>
  readonly claims: readonly Claim[]
  topology(settings: Settings, variant: string, seed: number): Topology
  workload(settings: Settings, variant: string): Workload
  /** Background requests in addition to the workload. */
  readonly requestStreams?: readonly RequestStream[]
  /** Told how far each simulation has got, after each batch of events (µs). The command line adds it to show its progress. */
  onAdvance?(nowUs: number, untilUs: number): void
}
