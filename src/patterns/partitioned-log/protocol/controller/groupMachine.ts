// The statechart of a consumer group, with the states of Kafka's classic protocol (ClassicGroupState). The coordinator runs
// an instance of it for each group. Its context is the group after the change of members that an event reports.
// Simplified: there is no CompletingRebalance, because the coordinator assigns the partitions itself. During the initial delay,
// members wait in Empty, whereas Kafka's group is already in PreparingRebalance.
import { setup } from 'xstate'
import { instanceChart, reducerActions } from '../../../../pattern-parts/node/instances.ts'
import type { Group } from './groups.ts'

/** `check` follows whatever may have ended a rebalance. */
export type GroupEvent =
  | { readonly type: 'JOIN_GROUP'; readonly isFirst: boolean }
  | { readonly type: 'LEAVE_GROUP' | 'sessionExpired' | 'initialDelayOver' | 'check' }

const ACTIONS = reducerActions('startInitialDelay', 'startGeneration')

const hasMembers = ({ members }: Group) => Object.keys(members).length > 0

/** As in hasAllMembersJoined. The old session of a restarted consumer never joins, so it has to expire. */
const hasEveryoneJoined = ({ members, former }: Group) =>
  Object.values(members).every(({ answered }) => !answered) && Object.keys(former).length === 0

export const groupMachine = setup({
  types: {} as { context: Group; input: Group; events: GroupEvent },
  actions: ACTIONS,
  guards: {
    firstMember: ({ event }) => event.type === 'JOIN_GROUP' && event.isFirst,
    hasMembers: ({ context }) => hasMembers(context),
    allRejoined: ({ context }) => hasMembers(context) && hasEveryoneJoined(context),
    noMemberLeft: ({ context }) => !hasMembers(context) && hasEveryoneJoined(context),
  },
}).createMachine({
  id: 'group',
  context: ({ input }) => input,
  initial: 'Empty',
  states: {
    Empty: {
      on: {
        JOIN_GROUP: [{ guard: 'firstMember', actions: 'startInitialDelay' }, {}],
        initialDelayOver: { guard: 'hasMembers', target: 'PreparingRebalance' },
      },
    },
    PreparingRebalance: {
      on: {
        JOIN_GROUP: {},
        sessionExpired: {},
        check: [
          { guard: 'allRejoined', target: 'Stable', actions: 'startGeneration' },
          { guard: 'noMemberLeft', target: 'Empty', actions: 'startGeneration' },
        ],
      },
    },
    Stable: {
      on: { JOIN_GROUP: 'PreparingRebalance', LEAVE_GROUP: 'PreparingRebalance', sessionExpired: 'PreparingRebalance' },
    },
  },
})

export const groupChart = instanceChart(groupMachine, ACTIONS)
