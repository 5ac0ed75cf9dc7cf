// The state and operations that all parts of the kernel share: looking up nodes and scheduling events.
import type { Claim, Monitor } from '../claim.ts'
import type { Faults } from '../interventions/activeFaults.ts'
import type { MachineEvent } from '../machine/step.ts'
import type { Model, RequestStream, Topology } from '../model.ts'
import { ProgramError, type ProgramProblem } from '../programError.ts'
import type { Run, Settings } from '../run.ts'
import type { LimitName, TraceEvent } from '../trace.ts'
import { push } from './queue.ts'
import type { Channel, NodeRuntime, PendingEffect, QueuedEvent, World } from './world.ts'

// Applies `Omit` to each member of a union.
type DistributiveOmit<T, K extends PropertyKey> = T extends unknown ? Omit<T, K> : never
/** A trace event without its time. Recording mutates it, so the caller must not reuse the object. */
export type NewEvent = DistributiveOmit<TraceEvent, 't'>
type Writable<T> = { -readonly [Key in keyof T]: T[Key] }
export type MutableEvent = Writable<TraceEvent>

export interface StepStart {
  readonly node: string
  readonly t: number
  /** The ids of the trace event that is being handled, and of the next one to be recorded. */
  readonly cause: number | undefined
  readonly firstEvent: number
}

/** Is told before a machine starts or takes a step, and before each action is executed. It cannot affect the run. */
export interface KernelObserver {
  onStep(start: StepStart): void
  onAction(node: string, action: PendingEffect, nextEvent: number): void
}

export interface Kernel {
  readonly observer: KernelObserver | undefined
  run: Run
  readonly model: Model
  readonly settings: Settings
  readonly topology: Topology
  /** The channels (one per direction of each link), indexed by sender and then by receiver. */
  readonly channels: ReadonlyMap<string, ReadonlyMap<string, Channel>>
  readonly claims: readonly Claim[]
  /** The index of the claim that has an `invariant`, or -1. */
  readonly invariantIndex: number
  readonly monitors: readonly Monitor<unknown>[]
  readonly streams: readonly RequestStream[]
  world: World
  faults: Faults
  /** Ids of the messages that a `drop message` intervention drops as soon as they are sent. */
  messagesToDrop: readonly number[]
  /** The buffered part of the trace. Its first event has id `start`. */
  readonly trace: TraceEvent[]
  start: number
  /** The id of the trace event being handled. It becomes the `cause` of everything recorded meanwhile. */
  cause: number | undefined
}

/** Thrown inside the kernel to stop the run. The event loop catches it and records a `limit` event. */
export class Halt extends Error {
  readonly limit: LimitName
  readonly node: string | undefined
  readonly problem: ProgramProblem | undefined
  constructor(limit: LimitName, node?: string, detail = '', problem?: ProgramProblem) {
    super(detail)
    this.problem = problem
    this.limit = limit
    this.node = node
  }
}

/** States an invariant of the kernel. Unlike a `Halt`, a failure is our bug, and must not pass for a run's result. */
export function assert(holds: boolean, invariant: string): void {
  if (!holds) throw new Error(`The kernel broke an invariant: ${invariant}.`)
}

/** Stops the run because of a mistake in the node's role. `mistake` continues the sentence, and says what to change. */
export function haltForRole({ run }: Kernel, { id, role }: NodeRuntime, mistake: string): never {
  throw new Halt('machine', id, `The role “${role}” of ${run.pattern} ${mistake}`)
}

/** Runs a pattern's code. If it throws, the run stops and reports the node and the error. */
export function runPatternCode<T>(node: NodeRuntime, step: () => T, event?: MachineEvent): T {
  try {
    return step()
  } catch (error) {
    node.roleDefinition.onError?.(error, node.id, event)
    const problem = error instanceof ProgramError ? error.problem : undefined
    throw new Halt('machine', node.id, error instanceof Error ? error.message : String(error), problem)
  }
}

export function nodeOf(kernel: Kernel, id: string): NodeRuntime {
  const node = kernel.world.nodes.get(id)
  if (!node) throw new Halt('machine', undefined, `there is no node ${id}`)
  return node
}

/** Queues an event for time `at` (µs) and returns its sequence number. */
export function schedule(kernel: Kernel, at: number, event: QueuedEvent): number {
  const { world } = kernel
  assert(at === Math.round(at), 'virtual time is a whole number of microseconds')
  world.seq += 1
  push(world.queue, { at, seq: world.seq, event })
  return world.seq
}

/** Returns the number of trace events so far, including discarded ones. */
export function eventCount({ start, trace }: Kernel): number {
  return start + trace.length
}

/** Runs `action` with `cause` as the cause of every event that it records. */
export function withCause(kernel: Kernel, cause: number | undefined, action: () => void): void {
  const { cause: previousCause } = kernel
  kernel.cause = cause
  try {
    action()
  } finally {
    kernel.cause = previousCause
  }
}

/** Stamps an event with the current time and appends it to the trace, bypassing the monitors and the limits. */
export function append({ world, trace }: Kernel, event: NewEvent): MutableEvent {
  // Mutate the event instead of copying it. A copy would cost as much as all the other work done per event.
  const entry = event as MutableEvent
  entry.t = world.now
  if (world.waitingRecords) {
    entry.instances = [...world.waitingRecords]
    world.waitingRecords = null
  }
  trace.push(entry)
  return entry
}
