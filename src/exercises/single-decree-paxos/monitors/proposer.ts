// What a proposer may conclude from the responses that it has received ("Paxos Made Simple", §2.2 and §2.3).
import { withKey } from '../../../pattern-parts/node/records.ts'
import type { PaxosSettings } from '../../../patterns/paxos/parameters.ts'
import {
  LEARNER,
  majorityOf,
  type PaxosMessage,
  type Proposal,
  requestedValue,
  type Value,
} from '../../../patterns/paxos/protocol/messages.ts'
import type { PaxosTrace } from '../../../patterns/paxos/protocol/trace.ts'
import { EMPTY, entriesIn, lookUp, type PersistentMap, put } from '../../../sim/persistentMap.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { OperationCompleted, TraceEvent } from '../../../sim/trace.ts'
import { ruleMonitor } from '../../common/ruleMonitor.ts'
import { sending } from '../sending.ts'

type Tally = Proposal & { readonly voters: readonly string[] }

/** It outlasts a crash, since a program may save any of it. */
interface Knowledge {
  readonly requested: readonly Value[]
  /** By ballot, then by acceptor: the accepted ballot that its first promise reported, or 0. */
  readonly promises: PersistentMap<Readonly<Record<string, number>>>
  /** The acceptors that are known to have accepted each proposal, from an Accepted or from a promise. */
  readonly tallies: PersistentMap<Tally>
}

const NOTHING: Knowledge = { requested: [], promises: EMPTY, tallies: EMPTY }

const knowledgeFold: TraceFold<Readonly<Record<string, Knowledge>>, PaxosTrace> = {
  start: {},
  next(proposers, event) {
    if (event.type === 'operation.invoked') {
      const known = proposers[event.client] ?? NOTHING
      const requested = [...new Set([...known.requested, requestedValue(event.client, event.operation)])]
      return withKey(proposers, event.client, { ...known, requested })
    }
    if (event.type !== 'message.delivered' || event.to === LEARNER) return proposers
    const known = proposers[event.to] ?? NOTHING
    const after = afterReceiving(known, event.from, event.message)
    return after === known ? proposers : withKey(proposers, event.to, after)
  },
}

function afterReceiving(known: Knowledge, from: string, message: PaxosMessage): Knowledge {
  if (message.type === 'Accepted') return withVote(known, from, message)
  if (message.type !== 'Promise') return known
  const { acceptedBallot: ballot, acceptedValue: value } = message
  const key = String(message.ballot)
  const reports = { [from]: value === null ? 0 : ballot, ...lookUp(known.promises, key) }
  const after = { ...known, promises: put(known.promises, key, reports) }
  return value === null ? after : withVote(after, from, { ballot, value })
}

function withVote(known: Knowledge, voter: string, { ballot, value }: Proposal): Knowledge {
  const key = JSON.stringify([ballot, value])
  const voters = [...new Set([...(lookUp(known.tallies, key)?.voters ?? []), voter])]
  return { ...known, tallies: put(known.tallies, key, { ballot, value, voters }) }
}

function reportedBallots({ promises }: Knowledge, ballot: number): number[] {
  return Object.values(lookUp(promises, String(ballot)) ?? {})
}

function hasTally({ tallies }: Knowledge, value: Value | null, isEnough: (tally: Tally) => boolean): boolean {
  for (const [, tally] of entriesIn(tallies)) if (tally.value === value && isEnough(tally)) return true
  return false
}

export const waitsForPromises = ({ acceptors }: PaxosSettings) =>
  ruleMonitor(
    knowledgeFold,
    sending('Accept'),
    ({ from, message }, proposers) =>
      reportedBallots(proposers[from] ?? NOTHING, message.ballot).length >= majorityOf(acceptors),
  )

/**
 * P2c (§2.2). Any majority of the promises will do, so the value is judged against the one that reports the least. The
 * value of a later proposal, known from an earlier attempt, is just as safe, because that proposal obeyed P2c too.
 */
export const adoptsHighestValue = ({ acceptors }: PaxosSettings) =>
  ruleMonitor(knowledgeFold, sending('Accept'), ({ from, message: { ballot, value } }, proposers) => {
    const known = proposers[from] ?? NOTHING
    const highest = reportedBallots(known, ballot)
      .sort((a, b) => a - b)
      .slice(0, majorityOf(acceptors))
      .at(-1)
    if (highest === undefined) return null
    return (
      (highest <= 0 && known.requested.includes(value)) || hasTally(known, value, (tally) => tally.ballot >= highest)
    )
  })

const isResult = (event: TraceEvent<PaxosTrace>): event is OperationCompleted<PaxosTrace> =>
  event.type === 'operation.completed' && event.outcome === 'ok'

export const returnsChosenValue = ({ acceptors }: PaxosSettings) =>
  ruleMonitor(knowledgeFold, isResult, ({ client, value }, proposers) =>
    hasTally(proposers[client] ?? NOTHING, value, ({ voters }) => voters.length >= majorityOf(acceptors)),
  )
