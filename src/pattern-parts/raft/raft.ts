// Raft (Ongaro and Ousterhout 2014, extended version; "the dissertation" is Ongaro's, 2014). This file is the
// statechart: it says which rule handles each event in each state. To read a rule of figure 2, start here:
//
//   State                                           state.ts        Voter, Server
//   Arguments and results of the two RPCs           messages.ts
//   RequestVote RPC, receiver's steps 1 and 2       election.ts     onRequestVote
//   AppendEntries RPC, receiver's steps 1 to 5      replication.ts  onAppendEntries, acceptEntries (*)
//   Rules for Servers
//     All servers  apply committed entries          replication.ts  commitUpTo
//                  adopt a newer term               election.ts     adoptTerm
//     Followers    campaign after a timeout         election.ts     becomeFollower, campaign
//     Candidates   start an election                election.ts     becomeCandidate
//                  win with a majority              election.ts     onVote
//                  follow a new leader              replication.ts  onAppendEntries
//                  retry after a timeout            election.ts     campaignAgain
//     Leaders      send heartbeats and entries      replication.ts  becomeLeader, sendEntries
//                  append a client's command        replication.ts  handleRequest
//                  update nextIndex and matchIndex  replication.ts  handleResponse
//                  advance commitIndex              replication.ts  advanceCommitIndex
//
// (*) The leader-election pattern, whose entries have no content, has its own `acceptEntries` (steps 2 to 4) and its own
// handlers for leaders, in patterns/leader-election/protocol/raft.ts.
//
// Beyond figure 2, see snapshots.ts (§7), clients.ts (§8), membership.ts (dissertation, §4), and the end of election.ts
// for Pre-Vote and CheckQuorum. log.ts, progress.ts and stateMachine.ts are the data structures,
// and trace.ts declares what a node puts in the trace.
//
// A rule is a list of transitions, followed by its guards and handlers. The first transition whose guard holds is taken,
// and one with neither a target nor actions ignores the event. A guard is the function of the same name.
// Simplified: no leadership transfer.
import { cancel, setup } from 'xstate'
import type { NodeInput } from '../../sim/model.ts'
import { effects, type NodeMachine, type Received, type Signal } from '../../sim/node.ts'
import type { Settings } from '../../sim/run.ts'
import { HEARTBEAT_TIMER } from '../election/timing.ts'
import { handlerActions } from '../node/handlerActions.ts'
import { mapValues } from '../node/records.ts'
import { type Request, redirect } from '../roles/leaderClient.ts'
import {
  becomeCandidate,
  becomeFollower,
  becomePreCandidate,
  campaign,
  campaignAgain,
  electionGuards,
  onNewerTerm,
  onPreVote,
  onPreVoteResponse,
  onQuorumTimeout,
  onRequestVote,
  onRequestVoteAsFollower,
  onResponseAsFollower,
  onVote,
} from './election.ts'
import {
  leaderMembershipTransitions,
  type MembershipEvent,
  membershipGuards,
  membershipTransitions,
  repeatJoin,
  waitToBeAdded,
} from './membership.ts'
import type { RaftMessage } from './messages.ts'
import {
  becomeLeader,
  onAppendEntries,
  onAppendEntriesResponse,
  onInstallSnapshot,
  type Replication,
} from './replication.ts'
import type { Server, Voter } from './state.ts'
import type { VoterTimer } from './trace.ts'

type RaftEvent =
  Received<RaftMessage | Request> | MembershipEvent | Signal<'startElection'> | VoterTimer | Signal<'heartbeat'>

interface RaftOptions<Node extends Voter, S extends Settings> {
  start(input: NodeInput<S>): Node
  readonly replication: Replication<Node>
  /** The next two options need a node that has the whole state of a `Server`. */
  readonly hasSnapshots: Node extends Server ? boolean : false
  readonly hasMembershipChanges: Node extends Server ? boolean : false
}

/**
 * Creates the statechart of figure 4. Its timers are `electionTimeout` (follower, preCandidate, candidate), and
 * `heartbeatInterval` and `quorumTimeout` (leader). `startElection` is an operator's action.
 */
export function raftMachine<Node extends Voter, S extends Settings>(options: RaftOptions<Node, S>): NodeMachine<Node> {
  const hasSnapshots: boolean = options.hasSnapshots
  const hasMembershipChanges: boolean = options.hasMembershipChanges
  return setupRaft(options.replication, hasMembershipChanges).createMachine({
    id: 'raftNode',
    // The chart of a smaller node has none of the transitions that read the rest of a server's state.
    context: ({ input }) => options.start(input as NodeInput<S>) as Voter as Server,
    initial: 'follower',
    // These apply in every state, unless the state has a transition of its own for the event.
    on: {
      RequestVote: onRequestVote,
      PreVote: onPreVote,
      AppendEntries: onAppendEntries,
      ...(hasSnapshots && { InstallSnapshot: onInstallSnapshot }),
      RequestVoteResponse: onNewerTerm,
      PreVoteResponse: onNewerTerm,
      AppendEntriesResponse: onNewerTerm,
      // §8: a server that is not the leader tells the client which one is.
      request: { actions: redirect },
      ...(hasMembershipChanges && membershipTransitions),
    },
    states: {
      follower: {
        entry: becomeFollower,
        exit: cancel('electionTimeout'),
        on: {
          electionTimeout: hasMembershipChanges ? [waitToBeAdded, ...campaign] : campaign,
          startElection: campaign,
          RequestVote: onRequestVoteAsFollower,
          RequestVoteResponse: onResponseAsFollower,
          PreVoteResponse: onResponseAsFollower,
          AppendEntriesResponse: onResponseAsFollower,
        },
      },
      preCandidate: {
        entry: becomePreCandidate,
        exit: cancel('electionTimeout'),
        on: {
          electionTimeout: { target: 'preCandidate', reenter: true },
          startElection: { target: 'preCandidate', reenter: true },
          PreVoteResponse: onPreVoteResponse,
        },
      },
      candidate: {
        entry: becomeCandidate,
        exit: cancel('electionTimeout'),
        on: {
          electionTimeout: campaignAgain,
          startElection: campaignAgain,
          RequestVoteResponse: onVote,
        },
      },
      leader: {
        entry: becomeLeader,
        exit: [cancel(HEARTBEAT_TIMER), cancel('quorumTimeout')],
        on: {
          heartbeat: { actions: 'sendEntries' },
          quorumTimeout: onQuorumTimeout,
          // Ignore AppendEntries from a second leader in the same term, as etcd's leader does. The paper has no rule
          // for this, because it cannot occur there.
          AppendEntries: { guard: 'sameTerm' },
          AppendEntriesResponse: onAppendEntriesResponse,
          request: { actions: 'handleRequest' },
          ...(hasMembershipChanges && leaderMembershipTransitions),
        },
      },
      ...(hasMembershipChanges && { left: { type: 'final' } }),
    },
  })
}

const toAction = handlerActions<Voter>()

/** Declares what the transitions refer to by name: the guards, and the handlers that depend on the options. */
function setupRaft(replication: Replication<Voter>, hasMembershipChanges: boolean) {
  return setup({
    types: {} as { context: Server; events: RaftEvent; input: NodeInput },
    guards: toGuards({ ...electionGuards, ...membershipGuards }),
    actions: {
      ...effects,
      acceptEntries: toAction(replication.acceptEntries),
      startTerm: toAction(replication.startTerm),
      sendEntries: toAction(replication.sendEntries),
      handleRequest: toAction(replication.handleRequest),
      handleResponse: toAction(replication.handleResponse),
      repeatJoin: hasMembershipChanges ? handlerActions<Server>()(repeatJoin) : toAction(() => ({})),
    },
  })
}

type Condition = (server: Server, event: never) => boolean
type Guard = (args: { readonly context: Server; readonly event: RaftEvent }) => boolean

function toGuards<Name extends string>(conditions: Readonly<Record<Name, Condition>>): Record<Name, Guard> {
  // The cast is safe because the chart tests each condition only on the events that it expects.
  const toGuard = (holds: Condition): Guard => {
    return ({ context, event }) => holds(context, event as never)
  }
  return mapValues(conditions, toGuard) as Record<Name, Guard>
}
