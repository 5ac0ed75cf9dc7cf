// The fold that the picture, the captions and the metrics share: what each proposer has asked for and received, the
// votes that the learner has counted, and the values that are chosen.

import { withKey, withoutKey } from '../../../pattern-parts/node/records.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { MessageDelivered, MessageSent, TraceEvent } from '../../../sim/trace.ts'
import type { PaxosSettings } from '../parameters.ts'
import { type Accepted, LEARNER, majorityOf, type Promised, requestedValue, type Value } from '../protocol/messages.ts'
import type { PaxosTrace } from '../protocol/trace.ts'
import { type Votes, votesFold } from './safety.ts'

/** A response, with the acceptor that sent it. */
export type From<Message> = Message & { readonly from: string }

export interface Ballot {
  readonly number: number
  /** The responses that the proposer has counted in each phase, oldest first. It stops counting at a majority. */
  readonly promises: readonly From<Promised>[]
  readonly votes: readonly From<Accepted>[]
  /** The value of phase 2, or null before it starts. */
  readonly value: Value | null
  readonly isAbandoned: boolean
}

export interface Request {
  readonly id: number
  readonly wanted: Value
  /** Its latest ballot, or null until the first Prepare has left. */
  readonly ballot: Ballot | null
  readonly ballotCount: number
  /** The value that the proposer has returned, or null while it is still trying. */
  readonly result: Value | null
}

export interface History {
  readonly votes: Votes
  readonly ballotCount: number
  /** The ballot of each proposer's latest Prepare. */
  readonly lastPrepared: Readonly<Record<string, number>>
  /** The latest request that each proposer took on. A crash erases it. */
  readonly requests: Readonly<Record<string, Request>>
  /** The distinct values requested so far, oldest first. */
  readonly values: readonly string[]
  /** The last value that each acceptor accepted, even if it has since forgotten it. */
  readonly lastAccepted: Readonly<Record<string, Value>>
  /** The learner's tallies, by ballot, or by value if it mixes up ballots. */
  readonly tallies: Readonly<Record<string, readonly From<Accepted>[]>>
  /** The learner's tally that is closest to a majority. Among equals, it is the latest ballot or the first value. */
  readonly bestTally: readonly From<Accepted>[]
}

/** Returns the promise that reports the value from the highest ballot, if any reports a value. */
export function highestReport({ promises }: Ballot): From<Promised> | undefined {
  const reports = promises.filter(({ acceptedValue }) => acceptedValue !== null)
  return reports.toSorted((a, b) => b.acceptedBallot - a.acceptedBallot)[0]
}

export function historyFold(settings: PaxosSettings): TraceFold<History, PaxosTrace> {
  const fold = votesFold(settings)
  return {
    start: {
      votes: fold.start,
      ballotCount: 0,
      lastPrepared: {},
      requests: {},
      values: [],
      lastAccepted: {},
      tallies: {},
      bestTally: [],
    },
    next: (before, event, id) => {
      const votes = fold.next(before.votes, event, id)
      return applyEvent(votes === before.votes ? before : { ...before, votes }, event, settings)
    },
  }
}

function applyEvent(history: History, event: TraceEvent<PaxosTrace>, settings: PaxosSettings): History {
  const { requests } = history
  switch (event.type) {
    case 'operation.invoked': {
      if (requests[event.client]?.result === null) return history
      const wanted = requestedValue(event.client, event.operation)
      const request = { id: event.id, wanted, ballot: null, ballotCount: 0, result: null }
      const values = [...new Set([...history.values, String(wanted)])]
      return { ...history, values, requests: withKey(requests, event.client, request) }
    }
    case 'operation.completed':
      if (requests[event.client]?.id !== event.id) return history
      return event.outcome === 'ok'
        ? updateRequest(history, event.client, { result: event.value })
        : { ...history, requests: withoutKey(requests, event.client) }
    case 'node.state':
      return event.state === 'backingOff' ? updateBallot(history, event.node, { isAbandoned: true }) : history
    case 'node.crashed':
      if (event.node !== LEARNER) return { ...history, requests: withoutKey(requests, event.node) }
      return { ...history, tallies: {}, bestTally: [] }
    case 'message.sent':
      return afterSending(history, event)
    case 'message.delivered':
      return event.to === LEARNER ? countAtLearner(history, event, settings) : countAtProposer(history, event, settings)
    default:
      return history
  }
}

function afterSending(history: History, { from, message }: MessageSent<PaxosTrace>): History {
  if (message.type === 'Prepare' && startsBallot(history, from, message.ballot)) {
    const ballot = { number: message.ballot, promises: [], votes: [], value: null, isAbandoned: false }
    const lastPrepared = withKey(history.lastPrepared, from, message.ballot)
    const ballotCount = (history.requests[from]?.ballotCount ?? 0) + 1
    return {
      ...updateRequest(history, from, { ballot, ballotCount }),
      lastPrepared,
      ballotCount: history.ballotCount + 1,
    }
  }
  if (message.type === 'Accept') return updateBallot(history, from, { value: message.value })
  if (message.type !== 'Accepted') return history
  return { ...history, lastAccepted: withKey(history.lastAccepted, from, message.value) }
}

/** In the exercise, a program may send its Prepare to any acceptors, send it again, or reuse its number. */
function startsBallot({ lastPrepared, requests }: History, proposer: string, number: number): boolean {
  return lastPrepared[proposer] !== number || requests[proposer]?.ballot === null
}

function countAtProposer(history: History, event: MessageDelivered<PaxosTrace>, { acceptors }: PaxosSettings): History {
  const { from, to, message } = event
  const ballot = history.requests[to]?.ballot
  if (ballot?.number !== message.ballot || ballot.isAbandoned) return history
  if (message.type === 'Promise')
    return updateBallot(history, to, { promises: withResponse(ballot.promises, { ...message, from }, acceptors) })
  if (message.type !== 'Accepted') return history
  return updateBallot(history, to, { votes: withResponse(ballot.votes, { ...message, from }, acceptors) })
}

function countAtLearner(
  history: History,
  { from, message }: MessageDelivered<PaxosTrace>,
  settings: PaxosSettings,
): History {
  const { tallies, bestTally } = history
  if (message.type !== 'Accepted' || bestTally.length >= majorityOf(settings.acceptors)) return history
  const vote = { ...message, from }
  const key = JSON.stringify(settings.countPerBallot ? vote.ballot : vote.value)
  const tally = withResponse(tallies[key] ?? [], vote, settings.acceptors)
  const isBest = settings.countPerBallot ? tally.length >= bestTally.length : tally.length > bestTally.length
  return { ...history, tallies: withKey(tallies, key, tally), bestTally: isBest ? tally : bestTally }
}

/** A duplicate does not count, and neither does a response that arrives after the majority. */
function withResponse<Message>(counted: readonly From<Message>[], response: From<Message>, acceptors: number) {
  const isNeeded = counted.length < majorityOf(acceptors) && counted.every(({ from }) => from !== response.from)
  return isNeeded ? [...counted, response] : counted
}

function updateBallot(history: History, proposer: string, changes: Partial<Ballot>): History {
  const ballot = history.requests[proposer]?.ballot
  return ballot ? updateRequest(history, proposer, { ballot: { ...ballot, ...changes } }) : history
}

function updateRequest(history: History, proposer: string, changes: Partial<Request>): History {
  const request = history.requests[proposer]
  return request ? { ...history, requests: withKey(history.requests, proposer, { ...request, ...changes }) } : history
}
