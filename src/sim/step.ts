// What runs a node hears one thing at a time, and answers with where it is now and what it wants done.
import type { AnyMachineSnapshot } from 'xstate'

/** A machine event as the kernel delivers it. */
export interface MachineEvent {
  readonly type: string
  readonly [field: string]: unknown
}

/** What a machine wants done, in order. */
export type Action =
  | { readonly type: 'timer'; readonly id: string; readonly delayMs: number; readonly event: MachineEvent }
  | { readonly type: 'cancel'; readonly id: string }
  | { readonly type: 'effect'; readonly name: string; readonly params: unknown }

/** Its state, what it knows, and whether it goes on. Never mutated: checkpoints keep it. */
export type Snapshot = Pick<AnyMachineSnapshot, 'value' | 'context' | 'status'>

export interface Step {
  readonly snapshot: Snapshot
  readonly actions: readonly Action[]
  /** The transitions it took, by their ids in the machine's statechart. A program has none. */
  readonly transitions?: readonly number[]
}
