// What the bully and Raft exercises have in common.
import type { Captions } from '../../pattern-api/caption.ts'
import { ids } from '../../pattern-parts/topologies.ts'
import { captionsFromFold } from '../../pattern-parts/views/folds.ts'
import { type Cluster, clusterFold } from '../../patterns/leader-election/claims/cluster.ts'
import type { Settings } from '../../sim/run.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import type { Display, Field, IncomingEvent, Setting, StepSummary } from '../contract.ts'
import { NON_STALLING_FAULTS } from './toleratedFaults.ts'

/** The assumptions of a claim that relies on nodes reacting immediately. */
export const RESPONSIVE_NODES = {
  assumes: {
    en: 'No node pauses or slows down, no clock drifts, and the disks work.',
    fr: 'Aucun nœud n’est mis en pause ni ralenti, aucune horloge ne dérive, et les disques fonctionnent.',
  },
  tolerates: NON_STALLING_FAULTS,
  promised: () => true,
}

/** Scenes use `startElection` to stage an election, so an answer must not be able to avoid them by ignoring it. */
export const ELECTS_ON_REQUEST = {
  id: 'elects-on-request',
  kind: 'liveness',
  title: { en: 'Election on request', fr: 'Élection sur demande' },
  ...RESPONSIVE_NODES,
} as const

export const SENDS_HEARTBEATS = {
  id: 'sends-heartbeats',
  kind: 'liveness',
  title: { en: 'Regular heartbeats', fr: 'Heartbeats réguliers' },
  sentence: {
    en: 'A leader sends a heartbeat to every other node at least once per heartbeat interval.',
    fr: 'Un leader envoie un heartbeat à chacun des autres nœuds au moins une fois par intervalle de heartbeat.',
  },
} as const

/** A pattern whose nodes are not called n1, n2… adds `idPrefix` to the settings of its monitors. */
export const otherNodes = (node: string, { nodes, idPrefix = 'n' }: Settings) =>
  ids(String(idPrefix), Number(nodes)).filter((id) => id !== node)

export const leaderField: Field = {
  type: { orNull: 'node' },
  help: {
    en: 'The leader that this node follows, or `null` if it knows none.',
    fr: 'Le leader que suit ce nœud, ou `null` s’il n’en connaît pas.',
  },
}

export const heartbeatInterval: Setting = {
  type: 'integer',
  help: {
    en: 'The time between two heartbeats from the leader, in ms.',
    fr: 'Le délai entre deux heartbeats du leader, en ms.',
  },
}

export const startElection = {
  isAction: true,
  help: {
    en: 'An operator asks this node to start an election now.',
    fr: 'Un opérateur demande à ce nœud de lancer une élection sans attendre.',
  },
  fields: {},
} satisfies IncomingEvent

export const ELECTION_TIMERS = {
  electionTimeout: {
    en: 'The node has gone too long without a leader. The picture shows this timer as a ring.',
    fr: 'Le nœud est resté trop longtemps sans leader. L’illustration représente ce temporisateur par un anneau.',
  },
  heartbeatDue: {
    en: 'It is time for the leader to send its next heartbeat.',
    fr: 'Il est temps pour le leader d’envoyer son prochain heartbeat.',
  },
}

/** The pattern's monitors expect a leader to follow itself, and a node that is in an election to follow no leader. */
export function displayLeader({ display: { state, fields }, input }: StepSummary): Display {
  const leader = state === 'leader' ? input.id : state === 'follower' ? (fields.leader ?? null) : null
  return { state, fields: { ...fields, leader } }
}

function describeChange(node: string, state: string, before: Cluster): LocalizedText | null {
  if (state === 'leader') return { en: `@${node} becomes the leader.`, fr: `@${node} devient leader.` }
  if (before[node]?.state === 'leader')
    return { en: `@${node} steps down as leader.`, fr: `@${node} abandonne son rôle de leader.` }
  const isElecting = (name: string) => ['electing', 'waiting', 'candidate'].includes(name)
  const isFirst = isElecting(state) && !Object.values(before).some((member) => isElecting(member.state))
  return isFirst ? { en: `@${node} starts an election.`, fr: `@${node} lance une élection.` } : null
}

/** These captions report changes of state without explaining them, since only the learner knows the reason. */
export const electionCaptions: Captions = captionsFromFold(clusterFold, (event, before) => {
  if (event.type !== 'node.state') return null
  const says = describeChange(event.node, event.state, before)
  return says && { node: event.node, says }
})
