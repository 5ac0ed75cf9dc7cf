// A node's machine handles one event at a time. Each step returns the machine's new state and the actions to execute.
import type { AnyMachineSnapshot } from 'xstate'
import type { Json } from '../json.ts'
import type { InstanceStep, Message, Outcome } from '../trace.ts'

/** A machine event as the kernel delivers it. */
export interface MachineEvent {
  readonly type: string
  readonly [field: string]: unknown
}

/** The parameters of each effect. `effects`, in node.ts, says what those of a pattern's nodes do. */
export interface EffectParams {
  send: { readonly to: string | readonly string[]; readonly message: Message }
  write: { readonly key: string; readonly value: Json }
  erase: { readonly key: string }
  sync: undefined
  complete: { readonly id: number; readonly outcome: Outcome; readonly value?: Json }
  work: { readonly durationMs: number; readonly then: MachineEvent }
  note: { readonly text: string }
  recordInstance: InstanceStep
  /** Only for a learner's program: the records that its exercise does not declare, which stay out of the trace. */
  saveOwnRecords: Readonly<Record<string, Json>>
}

/** One member for each effect, so that its name tells the type of its parameters. */
export type EffectAction<Name extends keyof EffectParams = keyof EffectParams> = {
  [Each in Name]: { readonly type: 'effect'; readonly name: Each; readonly params: EffectParams[Each] }
}[Name]

/** A request from a machine to the kernel: set a timer, cancel a timer, or execute an effect. */
export type MachineAction =
  /** Records the step's new state in the trace, if that has not been done yet. */
  | { readonly type: 'reportState' }
  | { readonly type: 'timer'; readonly id: string; readonly delayMs: number; readonly event: MachineEvent }
  | { readonly type: 'cancel'; readonly id: string }
  | EffectAction

export function effectAction<Name extends keyof EffectParams>(
  name: Name,
  params: EffectParams[Name],
): EffectAction<Name> {
  return { type: 'effect', name, params }
}

/**
 * Takes an action that XState hands over without its type. `setup({ actions: effects })` has checked its parameters, and
 * the kernel refuses an unknown name.
 */
export function effectFromXState(name: string, params: unknown): EffectAction {
  return { type: 'effect', name, params } as EffectAction
}

/** A machine's state, its context, and whether it has finished. It is immutable, because checkpoints share it. */
export type MachineSnapshot = Pick<AnyMachineSnapshot, 'value' | 'context' | 'status'>

export interface StepResult {
  readonly snapshot: MachineSnapshot
  readonly actions: readonly MachineAction[]
  /** The ids of the statechart transitions taken in this step. A `Program` has none. */
  readonly transitions?: readonly number[]
}
