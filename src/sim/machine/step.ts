// A node's machine handles one event at a time. Each step returns the machine's new state and the actions to execute.
import type { AnyMachineSnapshot } from 'xstate'

/** A machine event as the kernel delivers it. */
export interface MachineEvent {
  readonly type: string
  readonly [field: string]: unknown
}

/** A request from a machine to the kernel: set a timer, cancel a timer, or execute an effect. */
export type MachineAction =
  /** Records the step's new state in the trace, if that has not been done yet. */
  | { readonly type: 'reportState' }
  | { readonly type: 'timer'; readonly id: string; readonly delayMs: number; readonly event: MachineEvent }
  | { readonly type: 'cancel'; readonly id: string }
  | { readonly type: 'effect'; readonly name: string; readonly params: unknown }

/** A machine's state, its context, and whether it has finished. It is immutable, because checkpoints share it. */
export type MachineSnapshot = Pick<AnyMachineSnapshot, 'value' | 'context' | 'status'>

export interface StepResult {
  readonly snapshot: MachineSnapshot
  readonly actions: readonly MachineAction[]
  /** The ids of the statechart transitions taken in this step. A `Program` has none. */
  readonly transitions?: readonly number[]
}
