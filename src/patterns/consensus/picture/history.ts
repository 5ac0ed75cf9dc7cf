// The fold that the picture, the captions and the metrics share: the servers' logs, the entries committed so far, and
// the votes that each candidate has received.

import type { PreVote, RequestVote } from '../../../pattern-parts/raft/messages.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { TraceEvent, TraceTypes } from '../../../sim/trace.ts'
import { entryAt, nextServerLogs, type ServerLogs } from '../claims/serverLogs.ts'
import type { ConsensusTrace } from '../protocol/trace.ts'

export interface Ballot {
  readonly candidate: string
  readonly term: number
  readonly type: (RequestVote | PreVote)['type']
  /** The servers that granted their vote, including the candidate. */
  readonly voters: readonly string[]
}

export interface History {
  readonly logs: ServerLogs
  /** The first entry to be committed at each position. */
  readonly committed: readonly string[]
  /** The ballots of the current candidates and leaders, oldest first. */
  readonly ballots: readonly Ballot[]
}

export const historyFold: TraceFold<History, ConsensusTrace> = {
  start: { logs: {}, committed: [], ballots: [] },
  next: (history, event) => {
    const logs = nextServerLogs(history.logs, event)
    const ballots = nextBallots(history.ballots, event)
    if (logs === history.logs && ballots === history.ballots) return history
    const server = 'node' in event && event.node !== undefined ? logs[event.node] : undefined
    const from = history.committed.length
    const added = server?.log.slice(from - server.compacted, Math.max(from, server.committed) - server.compacted) ?? []
    return { logs, ballots, committed: added.length > 0 ? [...history.committed, ...added] : history.committed }
  },
}

export const historyOf = (trace: Iterable<TraceEvent<TraceTypes>>) => foldTrace(historyFold, trace)

function nextBallots(ballots: readonly Ballot[], event: TraceEvent<ConsensusTrace>): readonly Ballot[] {
  const without = (node: string) => ballots.filter(({ candidate }) => candidate !== node)
  const isFollower = event.type === 'node.state' && event.state === 'follower'
  if (isFollower || event.type === 'node.crashed' || event.type === 'node.away')
    return ballots.some(({ candidate }) => candidate === event.node) ? without(event.node) : ballots
  if (event.type !== 'message.sent' && event.type !== 'message.delivered') return ballots
  const { from, to, message } = event
  if (event.type === 'message.sent') {
    if (message.type !== 'RequestVote' && message.type !== 'PreVote') return ballots
    const { type, term } = message
    const isKnown = ballots.some((ballot) => ballot.candidate === from && ballot.term === term && ballot.type === type)
    return isKnown ? ballots : [...without(from), { candidate: from, term, type, voters: [from] }]
  }
  if ((message.type !== 'RequestVoteResponse' && message.type !== 'PreVoteResponse') || !message.voteGranted)
    return ballots
  const { type, term } = message
  return ballots.map((ballot) => {
    const isForBallot = ballot.candidate === to && ballot.term === term && type === `${ballot.type}Response`
    return isForBallot && !ballot.voters.includes(from) ? { ...ballot, voters: [...ballot.voters, from] } : ballot
  })
}

/** Counts the servers that have this entry at this position, including those that are down. */
export function countCopies(logs: ServerLogs, position: number, entry: string): number {
  return Object.values(logs).filter((log) => entryAt(log, position) === entry).length
}
