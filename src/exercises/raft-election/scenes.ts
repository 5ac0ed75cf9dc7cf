// The scenes stage their elections with `startElection`, before the shortest election timeout can expire. Some
// last long enough after their last fault for the deadline of `a-leader-emerges` to pass. The others stop early,
// which keeps grading quick.
import type { ElectionSettings } from '../../patterns/leader-election/parameters.ts'
import type { Exercise } from '../exercise.ts'

export const ELECTION_TIMING = { heartbeatInterval: 150, electionTimeoutMin: 300, electionTimeoutMax: 450 }

const N1_CAMPAIGNS = 'do n1 startElection at 20ms'

export const scenes: Exercise<ElectionSettings>['scenes'] = [
  {
    id: 'first-election',
    title: { en: 'Elects a leader, and keeps it', fr: 'Élit un leader, et le conserve' },
    // Without jitter, only random timeouts can break the symmetry between the nodes.
    parameters: { jitter: 0 },
    untilMs: 6800,
    interventions: [],
  },
  {
    id: 'leader-crashes',
    title: { en: 'Replaces a crashed leader on a slow network', fr: 'Remplace un leader en panne sur un réseau lent' },
    parameters: { nodes: 3, latency: 250, heartbeatInterval: 800, electionTimeoutMin: 1500, electionTimeoutMax: 2600 },
    untilMs: 38_000,
    interventions: [N1_CAMPAIGNS, 'crash n1 at 2s'],
  },
  {
    id: 'outdated-leader',
    title: { en: 'Steps down on seeing a newer term', fr: 'Cède sa place face à un mandat plus récent' },
    parameters: { nodes: 3 },
    untilMs: 8200,
    // n2 is elected while n1 is cut off. At first, n1 can learn of the newer term only from the responses of n3.
    interventions: [
      N1_CAMPAIGNS,
      'cut n1--n2 from 100ms to 1.5s',
      'cut n1--n3 from 100ms to 800ms',
      'do n2 startElection at 150ms',
    ],
  },
  {
    id: 'voter-restarts',
    title: { en: 'Remembers its vote after a crash', fr: 'Se souvient de son vote après un crash' },
    parameters: { nodes: 3 },
    untilMs: 1200,
    interventions: [
      'cut n1--n3 from 0s to 250ms',
      N1_CAMPAIGNS,
      'crash n2 at 80ms',
      'restart n2 at 100ms',
      'do n3 startElection at 120ms',
    ],
  },
  {
    id: 'duplicate-votes',
    title: { en: 'Needs a majority of distinct voters', fr: 'Exige une majorité de votants distincts' },
    parameters: { nodes: 4 },
    untilMs: 1600,
    interventions: [
      'partition n1,n2 | n3,n4 at 0s',
      'duplicate 100% on n1--n2 from 0s to 250ms',
      N1_CAMPAIGNS,
      'heal at 700ms',
    ],
  },
  {
    id: 'late-votes',
    title: { en: 'Ignores votes from an earlier term', fr: 'Ignore les voix d’un mandat précédent' },
    parameters: { nodes: 3 },
    untilMs: 1000,
    interventions: ['delay +100ms on *->n1 from 0s to 200ms', N1_CAMPAIGNS, 'do n1 startElection at 100ms'],
  },
  {
    id: 'late-request',
    title: { en: 'Refuses a candidate from an earlier term', fr: 'Refuse un candidat d’un mandat précédent' },
    parameters: { nodes: 3 },
    untilMs: 1000,
    // n3 first hears of term 2 from the heartbeat of n2, so it has not voted when the request for term 1 arrives.
    interventions: [
      'delay +200ms on n1->n3 from 0s to 25ms',
      'cut n2->n1 from 0s to 55ms',
      'cut n2->n3 from 0s to 75ms',
      N1_CAMPAIGNS,
      'do n2 startElection at 60ms',
    ],
  },
  {
    id: 'election-timer',
    title: {
      en: 'Restarts its election timer after voting or stepping down',
      fr: 'Relance son temporisateur d’élection après avoir voté ou cédé sa place',
    },
    parameters: { nodes: 3 },
    untilMs: 2400,
    // n3 votes for n1 just before its first timeout would expire, and then receives no heartbeat. Its own election
    // deposes n1, which is cut off before it can receive anything else.
    interventions: [
      'do n1 startElection at 250ms',
      'cut n1->n3 from 265ms to 1.6s',
      'cut n2->n3 from 0s to 1.6s',
      'cut n3->n1 from 400ms to 1.6s',
      'cut n2->n1 from 950ms to 1.6s',
    ],
  },
  {
    id: 'outdated-heartbeats',
    title: {
      en: 'Times out despite the heartbeats of an outdated leader',
      fr: 'Laisse expirer son timeout malgré les heartbeats d’un leader dépassé',
    },
    parameters: { nodes: 3 },
    untilMs: 1400,
    // n1 never learns of term 2. After voting for n2 in that term, n3 receives only the heartbeats of n1.
    interventions: [N1_CAMPAIGNS, 'cut *->n1 from 100ms', 'do n2 startElection at 150ms', 'cut n2->n3 from 165ms'],
  },
  {
    id: 'refused-votes',
    title: {
      en: 'Does not restart its election timer when it refuses a vote',
      fr: 'Ne relance pas son temporisateur d’élection quand il refuse sa voix',
    },
    parameters: { nodes: 4 },
    untilMs: 900,
    // n3 votes for n2 in term 1, and n4 in term 2. Just before they time out, both refuse the request of n1 for term 1.
    interventions: [
      'cut *->n1 from 0s',
      'cut *->n2 from 0s',
      'do n2 startElection at 20ms',
      'cut n2->n3 from 45ms',
      'do n2 startElection at 50ms',
      'cut n2->n4 from 75ms',
      'do n1 startElection at 280ms',
    ],
  },
  {
    id: 'repeated-elections',
    title: {
      en: 'Picks a new random timeout for each election',
      fr: 'Tire un nouveau timeout au hasard pour chaque élection',
    },
    parameters: { nodes: 3 },
    untilMs: 5200,
    interventions: ['partition n1 | n2 | n3 at 0s'],
  },
  {
    id: 'candidate-restarts',
    title: {
      en: 'Recovers from a crash during its own election',
      fr: 'Se rétablit après un crash pendant sa propre élection',
    },
    parameters: { nodes: 3 },
    untilMs: 1000,
    // The votes arrive after the restart.
    interventions: [N1_CAMPAIGNS, 'crash n1 at 25ms', 'restart n1 at 30ms'],
  },
  {
    id: 'clock-jumps',
    title: { en: 'Ignores changes to the time of day', fr: 'Ne tient pas compte des changements d’heure' },
    parameters: { nodes: 3 },
    untilMs: 1100,
    interventions: [
      N1_CAMPAIGNS,
      'skew n1 +2s at 100ms',
      'skew n2 +2s at 100ms',
      'crash n1 at 450ms',
      'skew n2 -5s at 470ms',
      'skew n3 -5s at 470ms',
    ],
  },
  {
    id: 'slow-disk',
    title: {
      en: 'Recovers from a sync that outlasts its timeout',
      fr: 'Se rétablit après une écriture plus longue que son timeout',
    },
    parameters: { nodes: 3, heartbeatInterval: 250, electionTimeoutMax: 400 },
    untilMs: 5700,
    // The request of n2 waits at n1, which handles it long after it began its own election.
    interventions: ['disk slow n1 x500 from 10ms to 100ms', N1_CAMPAIGNS, 'do n2 startElection at 30ms'],
  },
  {
    id: 'overtaken-request',
    title: {
      en: 'Refuses an old request from its own candidate',
      fr: 'Refuse une ancienne demande de son propre candidat',
    },
    parameters: { nodes: 3 },
    untilMs: 400,
    // n2 receives the request of n1 for term 2 before the one for term 1.
    interventions: [
      'delay +100ms on n1->n2 from 0s to 25ms',
      'reorder on n1->n2 from 0s to 25ms',
      N1_CAMPAIGNS,
      'do n1 startElection at 30ms',
    ],
  },
]
