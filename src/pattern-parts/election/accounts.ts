// The steps that show why a cluster has no stable leader, for the accounts of its liveness claims.

import type { NodeState, TimerEnd, TraceEvent, TraceTypes } from '../../sim/trace.ts'
import type { AccountStep, Violation } from '../../sim/violation.ts'
import { formatDuration } from '../../text/durations.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { pluralize } from '../../text/pluralize.ts'
import { required } from '../accounts/events.ts'
import { listElections } from '../raft/accounts.ts'
import { type RaftTrace, voterFields } from '../raft/trace.ts'
import { voteIn } from '../raft/votes.ts'

/** Returns the latest step-down of these nodes since a time (µs), and their latest failed Raft election after it. */
export function findElectionTrouble(violation: Violation, nodes: readonly string[], since: number): AccountStep[] {
  const isConcerned = ({ node, t }: { node: string; t: number }) => t >= since && nodes.includes(node)
  const stepDown = violation
    .all('node.state')
    .findLast((event) => isConcerned(event) && event.previous === 'leader' && event.state !== 'left')
  const failure = findFailedCampaigns(violation).findLast(
    ({ event }) => isConcerned(event) && event.t >= (stepDown?.t ?? 0),
  )
  return [
    ...(stepDown ? [stepDownStep(violation, stepDown)] : []),
    ...(failure ? [failedCampaignStep(violation, failure)] : []),
  ]
}

const ELECTION_TIMER: RaftTrace['timer'] = 'electionTimeout'
const QUORUM_TIMER: RaftTrace['timer'] = 'quorumTimeout'

function stepDownStep({ all, trace }: Violation, event: NodeState): AccountStep {
  const { node, t, cause = -1 } = event
  const elected = all('node.state').findLast((one) => one.node === node && one.state === 'leader' && one.t <= t)
  const { en, fr } = formatDuration(t - required(elected).t)
  const reason = describeStepDown(trace[cause])
  const says = {
    en: `@${node} steps down after ${en} as the leader${reason.en}.`,
    fr: `@${node} cède sa place de leader au bout de ${fr}${reason.fr}.`,
  }
  return { event, says }
}

function describeStepDown(cause: TraceEvent<TraceTypes> | undefined): LocalizedText {
  if (cause?.type === 'timer.fired' && cause.timer === QUORUM_TIMER)
    return { en: ', because no majority has replied in time', fr: ', car aucune majorité n’a répondu à temps' }
  if (cause?.type === 'message.delivered')
    return { en: `, when it receives a message from @${cause.from}`, fr: `, en recevant un message de @${cause.from}` }
  return { en: '', fr: '' }
}

interface FailedCampaign {
  readonly event: TimerEnd<TraceTypes>
  readonly isPreVote: boolean
  readonly term: number
  readonly votes: number
}

function findFailedCampaigns({ trace }: Violation): FailedCampaign[] {
  const states = new Map<string, string>()
  const shown = new Map<string, ReturnType<typeof voterFields.of>>()
  const failures: FailedCampaign[] = []
  for (const event of trace) {
    if (event.type === 'node.state') states.set(event.node, event.state)
    if (event.type === 'node.context')
      shown.set(event.node, { ...shown.get(event.node), ...voterFields.changedBy(event) })
    if (event.type !== 'timer.fired' || event.timer !== ELECTION_TIMER) continue
    const state = states.get(event.node)
    const { term = 0, votes = [] } = shown.get(event.node) ?? {}
    // A learner's program need not show its votes.
    if ((state === 'candidate' || state === 'preCandidate') && votes.length > 0)
      failures.push({ event, isPreVote: state === 'preCandidate', term, votes: votes.length })
  }
  return failures
}

function failedCampaignStep(violation: Violation, { event, isPreVote, term, votes }: FailedCampaign): AccountStep {
  const { node } = event
  if (isPreVote) {
    const says = {
      en: `@${node} times out before a majority has answered yes to its pre-vote.`,
      fr: `Le timeout de @${node} expire avant qu’une majorité ait accepté son pré-vote.`,
    }
    return { event, says }
  }
  const candidacies = violation.trace
    .flatMap((one) => voteIn(one) ?? [])
    .filter((vote) => vote.term === term && vote.voter === vote.candidate)
  const candidates = new Set(candidacies.map(({ candidate }) => candidate)).size
  const split =
    candidates > 1 && listElections(violation).every((election) => election.term !== term)
      ? {
          en: ` The votes are split among ${candidates} candidates.`,
          fr: ` Les voix se partagent entre ${candidates} candidats.`,
        }
      : { en: '', fr: '' }
  const says = {
    en: `@${node} times out in term ${term} with only ${pluralize('en', votes, 'its own vote', `${votes} votes`)}.${split.en}`,
    fr: `Au mandat ${term}, @${node} n’a que ${pluralize('fr', votes, 'sa propre voix', `${votes} voix`)} quand son timeout expire.${split.fr}`,
  }
  return { event, says }
}
