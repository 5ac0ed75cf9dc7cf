// What the nodes put in the trace. Senders and readers share these types.

import { type TimerFired, typedEffects } from '../../../pattern-parts/node/effects.ts'
import type { TimerName } from '../../../pattern-parts/node/timers.ts'
import type { Signal } from '../../../sim/node.ts'
import type { TraceTypes } from '../../../sim/trace.ts'
import type { SagaSettings } from '../parameters.ts'
import type { UnsentEvent } from './ledger.ts'
import type { EntryState, Message, Outcome } from './messages.ts'

/** `askAgain` is the client's retry timer, and `patience` is its timeout. */
export type SagaClientTimer = TimerFired<'askAgain'> | TimerFired<'patience'>
export type ReadTimeout = TimerFired<'readTimeout'>
export type StepRetry = TimerFired<'retry'>
export type Redeliver = Signal<'redeliver', { readonly about: string }>
/** The end of a local transaction. */
export type Finished = Signal<'finished', { readonly job: number }>
export type Publish = Signal<'publish', UnsentEvent>
type Timer = SagaClientTimer | ReadTimeout | StepRetry | Redeliver | Finished | Publish

/** A user can ask any of these of the client or of the reader. */
export type SagaOperation = { readonly type: SagaSettings['example'] | 'read' }

/** The state of each step of the newest saga. `halfDone` marks a dirty read: only some of the steps are in effect. */
export type ReadResult = {
  readonly saga: number | null
  readonly halfDone: boolean
  readonly steps: Readonly<Record<string, EntryState | 'none'>>
}

type Result = Outcome | ReadResult | 'not offered here' | null

export interface SagaTrace extends TraceTypes {
  readonly message: Message
  /** A service that repeats a publication names the timer after the event and its saga. */
  readonly timer: TimerName<Timer> | `publish ${string} ${number}`
  readonly operation: SagaOperation
  readonly result: Result
}

export const { send, complete, work, startTimer, cancelTimer } = typedEffects<Message, Timer, Result>()

/** Returns null if an operation's value is not the result of a read. */
export const asReadResult = (value: Result | undefined) => (typeof value === 'object' ? value : null)
