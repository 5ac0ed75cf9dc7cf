// The monitors of the election restriction (figure 2, RequestVote; §5.4.1).
import { isUpToDate, type LastEntry } from '../../../pattern-parts/raft/log.ts'
import { type ServerLog, termOf } from '../../../patterns/consensus/claims/serverLogs.ts'
import type { Monitor } from '../../../sim/claim.ts'
import type { MessageSent } from '../../../sim/trace.ts'
import { ruleMonitor } from '../../common/ruleMonitor.ts'
import { isGrant } from '../../raft-election/monitors/members.ts'
import { grantsFreeVote } from '../../raft-election/monitors/votes.ts'
import { type ProgramTrace, sending } from '../../raft-election/trace.ts'
import {
  callAnsweredBy,
  foldWithReplicas,
  type Replicas,
  replicasFold,
  serverOf,
  type WithReplicas,
} from './replicas.ts'

const isVoteResponse = sending('RequestVoteResponse')

const lastEntryOf = ({ log }: ServerLog): LastEntry => ({ lastLogIndex: log.length, lastLogTerm: termOf(log.at(-1)) })

export const describesLastEntry = ruleMonitor(replicasFold, sending('RequestVote'), ({ from, message }, replicas) => {
  const { lastLogIndex, lastLogTerm } = lastEntryOf(serverOf(replicas, from))
  return message.lastLogIndex === lastLogIndex && message.lastLogTerm === lastLogTerm
})

function isCandidateBehind(response: MessageSent<ProgramTrace>, replicas: Replicas): boolean {
  const call = callAnsweredBy(response, replicas)
  if (call?.type !== 'RequestVote') return false
  const { lastLogIndex, lastLogTerm } = call
  if (lastLogIndex === undefined || lastLogTerm === undefined) return false
  return !isUpToDate({ lastLogIndex, lastLogTerm }, lastEntryOf(serverOf(replicas, response.from)))
}

/** Once a term has a leader, a voter's log may have grown, and it is free to repeat the vote that it has already cast. */
export const refusesOutdatedLog = ruleMonitor(replicasFold, isVoteResponse, (event, replicas) =>
  isCandidateBehind(event, replicas) && !replicas.leaders[event.message.term] ? !isGrant(event.message) : null,
)

/** The rule of `raft-election`, which is not shown the responses to candidates that are behind. */
export const grantsDeservedVote: Monitor<WithReplicas<unknown>, ProgramTrace> = {
  ...foldWithReplicas(grantsFreeVote.start, (state, event, id, replicas) =>
    isVoteResponse(event) && isCandidateBehind(event, replicas) ? state : grantsFreeVote.next(state, event, id),
  ),
  judge: ({ state }) => grantsFreeVote.judge(state),
}
