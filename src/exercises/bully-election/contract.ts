import type { ElectionSettings } from '../../patterns/leader-election/parameters.ts'
import { coordinatorTimeoutMs, timingOf } from '../../patterns/leader-election/protocol/timing.ts'
import type { ElectionTrace } from '../../patterns/leader-election/protocol/trace.ts'
import { displayLeader, ELECTION_TIMERS, heartbeatInterval, leaderField, startElection } from '../common/elections.ts'
import { defineContract } from '../defineContract.ts'
import { nodesAbove, nodesBelow } from './ranks.ts'

const role = 'bullyNode'

/** Every node both sends and receives each of these. */
const messages = {
  ELECTION: {
    help: {
      en: 'Asks a higher-ranked node whether it is running.',
      fr: 'Demande à un nœud de rang supérieur s’il fonctionne.',
    },
    fields: {},
    to: [role],
  },
  ANSWER: {
    help: {
      en: 'The reply to `ELECTION`. The sender is running, and takes over the election.',
      fr: 'La réponse à `ELECTION`. L’expéditeur fonctionne, et reprend l’élection à son compte.',
    },
    fields: {},
    to: [role],
  },
  COORDINATOR: {
    help: { en: 'The sender announces that it is the leader.', fr: 'L’expéditeur annonce qu’il est le leader.' },
    fields: {},
    to: [role],
  },
  HEARTBEAT: {
    help: {
      en: 'The sender is the leader, and is still running.',
      fr: 'L’expéditeur est le leader, et il fonctionne toujours.',
    },
    fields: {},
    to: [role],
  },
}

export const contract = defineContract<ElectionTrace>()({
  role,
  states: ['follower', 'electing', 'waiting', 'leader'],
  fields: { leader: leaderField },
  settings: {
    higher: {
      type: { listOf: 'node' },
      help: { en: 'The nodes that rank above this one.', fr: 'Les nœuds de rang supérieur à celui-ci.' },
      value: ({ id, settings }) => nodesAbove(id, settings),
    },
    lower: {
      type: { listOf: 'node' },
      help: { en: 'The nodes that rank below this one.', fr: 'Les nœuds de rang inférieur à celui-ci.' },
      value: ({ id }) => nodesBelow(id),
    },
    heartbeatInterval,
    electionTimeout: {
      type: 'integer',
      help: {
        en: 'How long a follower waits for a heartbeat, in ms.',
        fr: 'La durée pendant laquelle un follower attend un heartbeat, en ms.',
      },
      value: ({ settings }) => Number(settings.electionTimeoutMin),
    },
    answerTimeout: {
      type: 'integer',
      help: {
        en: 'How long a node waits for an `ANSWER`, in ms.',
        fr: 'La durée pendant laquelle un nœud attend un message `ANSWER`, en ms.',
      },
    },
    coordinatorTimeout: {
      type: 'integer',
      help: {
        en: 'How long a node waits for `COORDINATOR` after an `ANSWER`, in ms.',
        fr: 'La durée pendant laquelle un nœud attend `COORDINATOR` après un message `ANSWER`, en ms.',
      },
      value: ({ settings }) => coordinatorTimeoutMs(timingOf(settings as ElectionSettings)),
    },
  },
  receives: { ...messages, startElection },
  sends: messages,
  timers: {
    ...ELECTION_TIMERS,
    answerTimeout: {
      en: 'No higher-ranked node has answered in time.',
      fr: 'Aucun nœud de rang supérieur n’a répondu à temps.',
    },
    coordinatorTimeout: {
      en: 'A higher-ranked node has answered, but no winner has been announced.',
      fr: 'Un nœud de rang supérieur a répondu, mais aucun vainqueur ne s’est annoncé.',
    },
  },
  display: displayLeader,
})
