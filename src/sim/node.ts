// The events that a node's machine receives and the effects that it can request. Machines are pure. They act only
// through these effects, which the kernel executes in order, and through XState's timers (`after` and delayed `raise`),
// which the kernel schedules.
import type { AnyStateMachine } from 'xstate'
import type { Json } from './json.ts'
import type { EffectParams } from './machine/step.ts'
import type { Message, Operation } from './trace.ts'

/** A machine that is known to have this context. The property exists only for the compiler. */
export type NodeMachine<Context> = AnyStateMachine & { readonly contextType?: Context }

interface EventMetadata {
  /** The time of day on the node's clock, in ms. The `skew` intervention moves it forward or back. */
  readonly now: number
  /**
   * The node's monotonic clock, in ms. Use it to measure durations, because `skew` does not affect it. The `drift`
   * intervention does.
   */
  readonly elapsed: number
  /** A random unsigned 32-bit integer from this node's stream; see `between` in random.ts. */
  readonly random: number
}

/**
 * The event for an incoming message. It has the same `type` as the message. `fail` is true if a `fail`
 * intervention requires an error response to this request.
 */
export type Received<M extends Message> = M extends Message
  ? EventMetadata & {
      readonly type: M['type']
      readonly message: M
      readonly from: string
      readonly id: number
      readonly fail: boolean
    }
  : never

/** The event that starts an operation on a client. `id` identifies the operation in the history. */
export interface Invoked<O extends Operation = Operation> extends EventMetadata {
  readonly type: 'invoke'
  readonly id: number
  readonly operation: O
}

/** Any other machine event, such as an operator's action or the completion of work. */
export type Signal<Type extends string, Payload = unknown> = EventMetadata & { readonly type: Type } & Payload

/**
 * Creates the event for a delayed `raise`. The kernel adds the clock readings and the random number when the timer
 * fires.
 */
export function timerEvent<Type extends string>(type: Type): Signal<Type>
export function timerEvent<Type extends string, Payload>(type: Type, payload: Payload): Signal<Type, Payload>
export function timerEvent(type: string, payload: object = {}) {
  return { type, ...payload }
}

/**
 * The custom actions of every node machine. Declare them with `setup({ actions: effects })`, and use them as in
 * `{ type: 'send', params: ({ context }) => ({ to: 'n2', message: { type: 'ELECTION' } }) }`.
 * The functions are empty because the kernel only reads their params.
 */
export const effects = {
  /** Sends `message` to one node or to several, in order. */
  send: (_: unknown, _params: EffectParams['send']) => {},
  /** Writes a record to the disk's buffer. It is lost in a crash unless a `sync` follows. */
  write: (_: unknown, _params: EffectParams['write']) => {},
  /** Deletes a record and frees its space. Simplified: the deletion is durable immediately. */
  erase: (_: unknown, _params: EffectParams['erase']) => {},
  /**
   * Flushes the buffer to disk. The node blocks, and the remaining effects wait, until the sync completes. If the disk
   * is full, the node crashes. A machine that handles `diskFull` receives that event instead, and loses the buffer and
   * the remaining effects.
   */
  sync: (_: unknown, _params?: undefined) => {},
  /** Completes a client's operation. */
  complete: (_: unknown, _params: EffectParams['complete']) => {},
  /**
   * Simulates `durationMs` of processing (longer on a slow node), after which the machine receives the event `then`. If
   * that event has an `about` field, the work can be cancelled like a timer, using `then.type` and `then.about` joined
   * by a space as the timer id.
   */
  work: (
    _: unknown,
    _params: { durationMs: number; then: { readonly type: string; readonly [field: string]: Json } },
  ) => {},
  /** Adds a note to the trace. */
  note: (_: unknown, _params: EffectParams['note']) => {},
  /**
   * Records a step of one of the node's statechart instances, for its chart. When the node handles an event, it is
   * executed after the last sync. It does not change the run.
   */
  recordInstance: (_: unknown, _params: EffectParams['recordInstance']) => {},
}
