// The statechart of one idempotency key, by the rules in keys.ts. The service runs an instance of it for each. Keys never
// expire, so it has no final state.
import { setup } from 'xstate'
import { instanceChart, reducerActions } from '../../../pattern-parts/node/instances.ts'
import type { KeyRecord } from './keys.ts'

interface KeyContext {
  readonly variant: string
  readonly record: KeyRecord | undefined
}

/** `print` is the request's fingerprint. `applied`: a worker has made the request's change. */
export type KeyEvent = { readonly type: 'request'; readonly print: string } | { readonly type: 'applied' }

export type KeyValues = Pick<KeyRecord, 'answer'>

const ACTIONS = reducerActions('respondMismatch', 'respondConflict', 'replay')

const MISMATCH = { guard: 'differentRequest', actions: 'respondMismatch' } as const

/** A request goes to a worker unless its transition responds to it. */
export const keyMachine = setup({
  types: {} as { context: KeyContext; input: KeyContext; events: KeyEvent },
  actions: ACTIONS,
  guards: {
    reservesKeys: ({ context }) => context.variant !== 'keyLast',
    differentRequest: ({ context, event }) => event.type === 'request' && event.print !== context.record?.print,
  },
}).createMachine({
  id: 'key',
  context: ({ input }) => input,
  initial: 'unknown',
  states: {
    unknown: { on: { request: [{ guard: 'reservesKeys', target: 'inProgress' }, {}], applied: 'done' } },
    inProgress: { on: { request: [MISMATCH, { actions: 'respondConflict' }], applied: 'done' } },
    done: { on: { request: [MISMATCH, { actions: 'replay' }], applied: {} } },
  },
})

export const keyChart = instanceChart(keyMachine, ACTIONS)
