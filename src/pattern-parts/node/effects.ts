// Effects as plain values. Handlers return them, and the machine passes them to the kernel in order.

import type { Json } from '../../sim/json.ts'
import { merge } from '../../sim/merge.ts'
import type { effects, Signal } from '../../sim/node.ts'
import type { Message, Outcome } from '../../sim/trace.ts'

type EffectName = Exclude<keyof typeof effects, 'sync'>

type KernelEffect = {
  [Name in EffectName]: { readonly type: Name; readonly params: Parameters<(typeof effects)[Name]>[1] }
}[EffectName]

export type Effect =
  | KernelEffect
  /** Flushes buffered writes to the disk. Later effects wait for it. */
  | { readonly type: 'sync' }
  /** Starts or restarts a timer. The node receives `event` when it fires. */
  | {
      readonly type: 'timer'
      readonly id: string
      readonly delay: number
      readonly event: { readonly type: string; readonly about?: number | string }
    }
  | { readonly type: 'cancel'; readonly id: string }

export const SYNC: Effect = { type: 'sync' }

export const send = (to: string | readonly string[], message: Message): Effect => ({
  type: 'send',
  params: { to, message },
})

export const write = (key: string, value: Json): Effect => ({ type: 'write', params: { key, value } })

export const erase = (key: string): Effect => ({ type: 'erase', params: { key } })

export const complete = (id: number, outcome: Outcome, value: Json = null): Effect => ({
  type: 'complete',
  params: { id, outcome, value },
})

/**
 * Simulates work of the given duration, after which the node receives an event of this type. If the payload has an
 * `about` field, `cancelTimer` can cancel the work.
 */
export const work = (durationMs: number, type: string, payload: Readonly<Record<string, Json>>): Effect => ({
  type: 'work',
  // biome-ignore lint/suspicious/noThenProperty: `then` is the effect's name for the event that follows the work
  params: { durationMs, then: merge(payload, { type }) },
})

/** Starts or restarts a timer. `about` distinguishes timers of the same type, usually by call id: "callTimeout 7". */
export function startTimer(delayMs: number, type: string, about?: number | string): Effect {
  return {
    type: 'timer',
    id: timerId(type, about),
    delay: delayMs,
    event: about === undefined ? { type } : { type, about },
  }
}

/** The event of a timer, or of work, that was started with a numeric `about`. */
export type TimerFired<Type extends string = string> = Signal<Type, { readonly about: number }>

export const cancelTimer = (type: string, about?: number | string): Effect => ({
  type: 'cancel',
  id: timerId(type, about),
})

const timerId = (type: string, about?: number | string) => (about === undefined ? type : `${type} ${about}`)

/**
 * The type of the `about` argument for a timer, as a rest tuple. It is empty if the timer's event has no `about` field.
 */
type AboutArgument<Event> = Event extends { readonly about: infer About } ? [about: About] : []

interface TypedEffects<Sent extends Message, Timer extends Signal<string>, Result extends Json> {
  readonly complete: (id: number, outcome: Outcome, value?: Result) => Effect
  readonly send: (to: string | readonly string[], message: Sent) => Effect
  readonly startTimer: <Type extends Timer['type']>(
    delayMs: number,
    type: Type,
    ...about: AboutArgument<Timer & { type: Type }>
  ) => Effect
  readonly cancelTimer: <Type extends Timer['type']>(
    type: Type,
    ...about: AboutArgument<Timer & { type: Type }>
  ) => Effect
  readonly work: <Type extends Timer['type']>(
    durationMs: number,
    type: Type,
    payload: Omit<Timer & { type: Type }, keyof Signal<string>>,
  ) => Effect
}

/**
 * Returns the effects, restricted to a pattern's messages, its timer and work events, and the results of its operations.
 * A misspelt type or a missing field then fails to compile.
 */
export function typedEffects<
  Sent extends Message,
  Timer extends Signal<string>,
  Result extends Json = null,
>(): TypedEffects<Sent, Timer, Result> {
  return { send, complete, startTimer, cancelTimer, work } as TypedEffects<Sent, Timer, Result>
}

/** The part of XState's `enqueue` that effects need. */
interface Enqueue {
  (action: KernelEffect | { readonly type: 'sync' }): void
  cancel(id: string): void
  /** The event is typed as `never` so that every machine's `enqueue` fits this interface, whatever its event type. */
  raise(event: never, options: { id: string; delay: number }): void
}

export function enqueueEffects(enqueue: Enqueue, effects: readonly Effect[]): void {
  for (const effect of effects) {
    if (effect.type === 'cancel') enqueue.cancel(effect.id)
    else if (effect.type === 'timer') {
      enqueue.cancel(effect.id)
      enqueue.raise(effect.event as never, { id: effect.id, delay: effect.delay })
    } else enqueue(effect)
  }
}
