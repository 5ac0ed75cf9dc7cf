// The statechart of an acceptor's part in one decree ("Paxos Made Simple", §2.2). There is one decree, and it never ends.
// Two details differ from the paper's summary of the phases:
// - An Accept raises the promise too, because it also goes to acceptors that missed the Prepare. Without this, a late
//   Accept for a lower ballot could overwrite the accepted proposal.
// - A duplicate request gets the same response again, instead of being ignored.
import { setup } from 'xstate'
import { instanceChart, reducerActions } from '../../../pattern-parts/node/instances.ts'

interface DecreeContext {
  readonly promised: number
  readonly acceptedBallot: number
}

type DecreeEvent = { readonly type: 'Prepare' | 'Accept'; readonly ballot: number }

const ACTIONS = reducerActions('refuse')

const REFUSE = { guard: 'lowerBallot', actions: 'refuse' } as const
const PREPARE = [REFUSE, { guard: 'higherBallot' }, {}] as const

/** A request is granted unless its transition refuses it. */
export const decreeMachine = setup({
  types: {} as { context: DecreeContext; input: DecreeContext; events: DecreeEvent },
  actions: ACTIONS,
  guards: {
    lowerBallot: ({ context, event }) => event.ballot < context.promised,
    higherBallot: ({ context, event }) => event.ballot > context.promised,
    laterProposal: ({ context, event }) => event.ballot > context.acceptedBallot,
  },
}).createMachine({
  id: 'decree',
  context: ({ input }) => input,
  initial: 'idle',
  states: {
    idle: { on: { Prepare: 'promised', Accept: 'accepted' } },
    promised: { on: { Prepare: PREPARE, Accept: [REFUSE, { target: 'accepted' }] } },
    accepted: { on: { Prepare: PREPARE, Accept: [REFUSE, { guard: 'laterProposal' }, {}] } },
  },
})

export const decreeChart = instanceChart(decreeMachine, ACTIONS)
