// The accounts of Raft's elections going wrong: a node votes twice in a term, or a term has two leaders.

import type { NodeContext, NodeState, TraceEvent } from '../../sim/trace.ts'
import type { Account, AccountStep, LanesDiagram, Violation } from '../../sim/violation.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { diskLossLimit, findRestarts } from '../accounts/dataLoss.ts'
import { arrowOf } from '../accounts/diagrams.ts'
import { required } from '../accounts/events.ts'
import { type RaftTrace, voterFields } from './trace.ts'
import { type Vote, voteIn } from './votes.ts'

export const RAFT_NEEDS_DISKS: LocalizedText = {
  en: 'Raft assumes that disks keep their data. A server that has lost some must rejoin the cluster as a new member.',
  fr: 'Raft suppose que les disques conservent leurs données. Un serveur qui en a perdu doit rejoindre le cluster comme un nouveau membre.',
}

export interface Election {
  readonly event: NodeState
  readonly term: number
}

/** Every election won, oldest first. */
export function listElections({ trace }: Violation): Election[] {
  const terms = new Map<string, number>()
  const elections: Election[] = []
  for (const event of trace) {
    const { term } = voterFields.changedBy(event)
    if (event.type === 'node.context' && term !== undefined) terms.set(event.node, term)
    if (event.type === 'node.state' && event.state === 'leader')
      elections.push({ event, term: terms.get(event.node) ?? 0 })
  }
  return elections
}

export function electionStep({ event, term }: Election): AccountStep {
  const says = {
    en: `@${event.node} is elected leader of term ${term}.`,
    fr: `@${event.node} remporte l’élection du mandat ${term}.`,
  }
  return { event, says }
}

// ── Two votes in one term ──

export function explainSecondVote(violation: Violation): Account {
  const [first, second] = [
    required(voteIn(required(violation.evidence[0]))),
    required(voteIn(required(violation.evidence[1]))),
  ]
  const { voter, term } = second
  const [one, other] = [nameCandidate(first), nameCandidate(second)]
  const restart = findForgottenVote(violation, first, second)
  const says = {
    en: `@${voter} votes for ${one.en} in term ${term}.`,
    fr: `@${voter} vote pour ${one.fr} au mandat ${term}.`,
  }
  return {
    what: {
      en: `@${voter} voted twice in term ${term}, first for ${one.en} and then for ${other.en}.`,
      fr: `@${voter} a voté deux fois au mandat ${term}, d’abord pour ${one.fr}, puis pour ${other.fr}.`,
    },
    marks: [{ node: voter, label: VOTED_TWICE, isWrong: true }],
    steps: [{ event: first.event, says }, ...secondVoteSteps(first, second, restart)],
    diagram: drawVotes(violation, [first, second], restart),
    limit: diskLossLimit(violation, restart, RAFT_NEEDS_DISKS),
  }
}

const VOTED_TWICE = { en: 'voted twice', fr: 'a voté deux fois' }

function nameCandidate({ voter, candidate }: Vote): LocalizedText {
  return voter === candidate ? { en: 'itself', fr: 'lui-même' } : { en: `@${candidate}`, fr: `@${candidate}` }
}

/** Returns the restart between the two votes after which the voter had no record of the first. */
function findForgottenVote(violation: Violation, first: Vote, second: Vote): NodeContext | undefined {
  return findRestarts(violation, voterFields).find(({ event, after: { term = 0, votedFor } }) => {
    const isBetween = event.node === first.voter && event.t >= first.event.t && event.t <= second.event.t
    return isBetween && (term < first.term || (term === first.term && votedFor !== first.candidate))
  })?.event
}

function secondVoteSteps(first: Vote, second: Vote, restart: NodeContext | undefined): AccountStep[] {
  const { voter, term } = second
  const [one, other] = [nameCandidate(first), nameCandidate(second)]
  const forgets = {
    en: `@${voter} comes back with no record of its vote for ${one.en}.`,
    fr: `@${voter} revient sans aucune trace de son vote pour ${one.fr}.`,
  }
  const votes = {
    en: `@${voter} votes again in term ${term}, this time for ${other.en}.`,
    fr: `@${voter} vote de nouveau au mandat ${term}, cette fois pour ${other.fr}.`,
  }
  return [...(restart ? [{ event: restart, says: forgets }] : []), { event: second.event, says: votes }]
}

function drawVotes(violation: Violation, votes: readonly Vote[], restart: NodeContext | undefined): LanesDiagram {
  const lookOf = (vote: Vote) =>
    vote === votes[0]
      ? { label: { en: 'vote', fr: 'vote' } }
      : { label: { en: 'second vote', fr: 'second vote' }, isWrong: true }
  const own = votes.filter(({ voter, candidate }) => voter === candidate)
  return {
    kind: 'lanes',
    arrows: votes.filter((vote) => !own.includes(vote)).map((vote) => arrowOf(violation, vote.event, lookOf(vote))),
    points: [
      ...own.map((vote) => ({ node: vote.voter, t: vote.event.t, ...lookOf(vote) })),
      ...(restart ? [{ node: restart.node, t: restart.t, label: { en: 'forgets', fr: 'oublie' } }] : []),
    ],
  }
}

// ── Two leaders in one term ──

export function explainTwoLeaders(violation: Violation): Account {
  const [first, second] = [leadershipAt(violation, 0), leadershipAt(violation, 1)]
  const { term } = first
  const votes = findDoubleVote(violation, term, first.node, second.node)
  const restart = votes && findForgottenVote(violation, ...votes)
  const label = { en: `leads term ${term}`, fr: `leader du mandat ${term}` }
  const marks = [
    { node: second.node, label, isWrong: true },
    { node: first.node, label },
  ]
  const isThirdNode = votes && marks.every(({ node }) => node !== votes[0].voter)
  const leads = {
    en: `@${first.node} becomes the leader of term ${term}.`,
    fr: `@${first.node} devient leader du mandat ${term}.`,
  }
  const leadsToo = {
    en: `@${second.node} also becomes the leader of term ${term}.`,
    fr: `@${second.node} devient lui aussi leader du mandat ${term}.`,
  }
  const diagram = drawVotes(violation, votes ?? [], restart)
  const victories = [first, second].map(({ node, event }) => ({
    node,
    t: event.t,
    label: 'leader',
    isWrong: node === second.node,
  }))
  return {
    what: {
      en: `@${first.node} and @${second.node} both became the leader of term ${term}, although a term can have only one.`,
      fr: `@${first.node} et @${second.node} sont tous deux devenus leader du mandat ${term}, alors qu’un mandat ne peut en avoir qu’un.`,
    },
    marks: [...marks, ...(isThirdNode ? [{ node: votes[0].voter, label: VOTED_TWICE }] : [])],
    steps: [
      { event: first.event, says: leads },
      ...(votes ? secondVoteSteps(...votes, restart) : []),
      { event: second.event, says: leadsToo },
    ],
    diagram: { ...diagram, points: [...(diagram.points ?? []), ...victories] },
    limit: diskLossLimit(violation, restart, RAFT_NEEDS_DISKS),
  }
}

/** The monitor cites a change of state or, for a program that does not show its state, a leader's message. */
function leadershipAt(violation: Violation, position: number) {
  const event = required(violation.evidence[position]) as TraceEvent<RaftTrace>
  if (event.type === 'message.sent' && 'term' in event.message)
    return { event, node: event.from, term: event.message.term }
  const election = required(listElections(violation).find((candidate) => candidate.event === event))
  return { event, node: election.event.node, term: election.term }
}

/** Returns the two votes, in order, of a node that has voted for both leaders. */
function findDoubleVote({ trace }: Violation, term: number, ...leaders: readonly string[]): [Vote, Vote] | undefined {
  const firstVotes = new Map<string, Vote>()
  for (const event of trace) {
    const vote = voteIn(event)
    if (vote?.term !== term || !leaders.includes(vote.candidate)) continue
    const first = firstVotes.get(vote.voter) ?? vote
    if (first.candidate !== vote.candidate) return [first, vote]
    firstVotes.set(vote.voter, first)
  }
  return undefined
}
