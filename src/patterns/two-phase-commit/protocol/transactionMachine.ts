// The statechart of one transaction at the coordinator, which runs an instance of it for each. It is the coordinator's figure in
// Özsu and Valduriez, with the wait for acknowledgements drawn as states. Section numbers are those of coordinator.ts.
import { setup } from 'xstate'
import { instanceChart, reducerActions, type StateOf } from '../../../pattern-parts/node/instances.ts'

interface TransactionContext {
  /** The participants whose vote is missing or, after the decision, whose acknowledgement is. */
  readonly awaited: readonly string[]
  readonly presumesAbort: boolean
}

/** `check` follows an abort, which nobody has to acknowledge if the only participant has voted no. */
export type TransactionEvent =
  | { readonly type: 'request' | 'voteTimeout' | 'check' }
  | { readonly type: 'VOTE_COMMIT' | 'VOTE_ABORT' | 'ACK'; readonly from: string }
  | { readonly type: 'resend'; readonly isRestart: boolean }

export type TransactionValues = {
  readonly participants: readonly string[]
  readonly votes: readonly string[]
  readonly awaited: readonly string[]
  readonly isDecided: boolean
}

const ACTIONS = reducerActions('countVote', 'commit', 'abort', 'countAck', 'resendDecision', 'end')

export type TransactionAction = keyof typeof ACTIONS

/** §3: presumed abort expects no ACK, and forgets the transaction immediately. */
const ABORT = [
  { guard: 'presumedAbort', target: 'aborted', actions: 'abort' },
  { target: 'aborting', actions: 'abort' },
] as const

const awaitAcks = <Target extends string>(target: Target) =>
  ({
    ACK: [{ guard: 'noOtherAwaited', target, actions: 'countAck' }, { actions: 'countAck' }],
    resend: { actions: 'resendDecision' },
  }) as const

export const transactionMachine = setup({
  types: {} as { context: TransactionContext; input: TransactionContext; events: TransactionEvent },
  actions: ACTIONS,
  guards: {
    noOtherAwaited: ({ context, event }) => context.awaited.every((id) => 'from' in event && id === event.from),
    presumedAbort: ({ context }) => context.presumesAbort,
  },
}).createMachine({
  id: 'transaction',
  context: ({ input }) => input,
  initial: 'init',
  states: {
    init: { on: { request: 'waiting' } },
    waiting: {
      on: {
        VOTE_COMMIT: [
          { guard: 'noOtherAwaited', target: 'committing', actions: ['countVote', 'commit'] },
          { actions: 'countVote' },
        ],
        VOTE_ABORT: ABORT,
        voteTimeout: ABORT,
      },
    },
    committing: { on: awaitAcks('committed') },
    aborting: { on: { ...awaitAcks('aborted'), check: { guard: 'noOtherAwaited', target: 'aborted' } } },
    committed: { type: 'final', entry: 'end' },
    aborted: { type: 'final', entry: 'end' },
  },
})

export type TransactionState = StateOf<typeof transactionMachine>

export const transactionChart = instanceChart(transactionMachine, ACTIONS)
