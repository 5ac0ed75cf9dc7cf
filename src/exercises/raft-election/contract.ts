import type { ElectionTrace } from '../../patterns/leader-election/protocol/trace.ts'
import { displayLeader, ELECTION_TIMERS, heartbeatInterval, leaderField, startElection } from '../common/elections.ts'
import type { Display, Field, Fields, StepSummary } from '../contract.ts'
import { defineContract } from '../defineContract.ts'

const role = 'raftNode'

const term: Field = {
  type: 'integer',
  help: { en: 'The sender’s current term.', fr: 'Le mandat courant de l’expéditeur.' },
}

const currentTerm: Field = {
  type: 'integer',
  help: { en: 'The highest term that this node has seen.', fr: 'Le mandat le plus élevé que ce nœud a vu.' },
}

const votedFor: Field = {
  type: { orNull: 'node' },
  help: {
    en: 'The candidate that this node has voted for in its current term, or `null`.',
    fr: 'Le candidat pour lequel ce nœud a voté dans son mandat courant, ou `null`.',
  },
}

const vote = {
  term,
  voteGranted: {
    type: 'boolean',
    help: { en: 'True if the sender votes for the candidate.', fr: 'Vrai si l’expéditeur vote pour le candidat.' },
  },
} satisfies Fields

/** Every node both sends and receives each of these. */
export const messages = {
  RequestVote: {
    help: { en: 'A candidate requests a vote.', fr: 'Un candidat sollicite un vote.' },
    fields: { term },
    to: [role],
  },
  RequestVoteResponse: {
    help: { en: 'Grants or refuses a vote.', fr: 'Accorde ou refuse un vote.' },
    fields: vote,
    to: [role],
  },
  AppendEntries: {
    help: {
      en: 'The leader’s heartbeat. It carries no log entries in this exercise.',
      fr: 'Le heartbeat du leader. Dans cet exercice, il ne porte aucune entrée de journal.',
    },
    fields: { term },
    to: [role],
  },
  AppendEntriesResponse: {
    help: {
      en: 'The reply to a heartbeat. It tells an outdated leader about the newer term.',
      fr: 'La réponse à un heartbeat. Elle signale le nouveau mandat à un leader dépassé.',
    },
    fields: { term },
    to: [role],
  },
}

/** The picture draws any node that has votes as a candidate or a leader, so a follower's old votes are hidden. */
export function displayElection(step: StepSummary): Display {
  const { state, fields } = displayLeader(step)
  return { state, fields: { ...fields, votes: state === 'follower' ? [] : (fields.votes ?? []) } }
}

export const contract = defineContract<ElectionTrace>()({
  role,
  states: ['follower', 'candidate', 'leader'],
  fields: {
    term: currentTerm,
    votedFor,
    leader: leaderField,
    votes: {
      type: { listOf: 'node' },
      optional: true,
      help: {
        en: 'The nodes that have voted for this candidate, including itself. The picture shows them.',
        fr: 'Les nœuds qui ont voté pour ce candidat, lui-même compris. L’illustration les affiche.',
      },
    },
  },
  settings: {
    heartbeatInterval,
    electionTimeoutMin: {
      type: 'integer',
      help: { en: 'The shortest election timeout, in ms.', fr: 'Le timeout d’élection minimal, en ms.' },
    },
    electionTimeoutMax: {
      type: 'integer',
      help: { en: 'The longest election timeout, in ms.', fr: 'Le timeout d’élection maximal, en ms.' },
    },
  },
  receives: { ...messages, startElection },
  sends: messages,
  timers: ELECTION_TIMERS,
  records: { currentTerm, votedFor },
  display: displayElection,
})
