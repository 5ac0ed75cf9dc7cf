import type { Challenge } from '../../../pattern-api/challenge.ts'
import { enters, inOrder, LOSS, NETWORK, once, reaches, violates } from '../../../pattern-parts/goals.ts'
import type { ElectionSettings } from '../parameters.ts'
import { raftFields } from '../protocol/raft.ts'

export const challenges: readonly Challenge<ElectionSettings>[] = [
  {
    id: 'two-leaders',
    title: { en: 'Make two leaders appear', fr: 'Faites apparaître deux leaders' },
    task: {
      en: 'In the bully algorithm, the highest-ranked node that responds becomes the leader. Using a single network fault, make two leaders coexist for longer than a normal change of leader takes.',
      fr: 'Avec l’algorithme Bully, le nœud de plus haut rang qui répond devient leader. À l’aide d’une seule panne réseau, faites coexister deux leaders plus longtemps que lors d’un changement de leader ordinaire.',
    },
    hint: {
      en: 'How does a node decide that the leader has crashed? Can it be wrong?',
      fr: 'Comment un nœud conclut-il que le leader est en panne ? Peut-il se tromper ?',
    },
    secondHint: {
      en: 'A node cannot tell a crashed leader from an unreachable one. Keep the leader’s heartbeats from reaching some of the nodes.',
      fr: 'Un nœud ne distingue pas un leader en panne d’un leader injoignable. Empêchez les heartbeats du leader d’atteindre une partie des nœuds.',
    },
    setup: { variant: 'bully', untilMs: 4000 },
    limits: { most: 1, kinds: NETWORK },
    goal: violates('one-leader'),
  },
  {
    id: 'tenth-term',
    title: { en: 'Jump to the tenth term', fr: 'Atteignez le dixième mandat' },
    task: {
      en: 'In Raft, every election starts a new term. Make one node reach term 10, then let the cluster elect a leader.',
      fr: 'Dans Raft, chaque élection ouvre un nouveau mandat. Amenez un nœud au mandat 10, puis laissez le cluster élire un leader.',
    },
    hint: {
      en: 'What does a candidate do when its election gives no result?',
      fr: 'Que fait un candidat quand son élection n’aboutit pas ?',
    },
    secondHint: {
      en: 'An isolated node starts a new term each time its election timeout expires. Isolate one node for a few seconds, then reconnect it.',
      fr: 'Un nœud isolé ouvre un nouveau mandat chaque fois que son timeout d’élection expire. Isolez un nœud pendant quelques secondes, puis reconnectez-le.',
    },
    setup: { variant: 'raft', untilMs: 5000 },
    limits: { most: 1, kinds: LOSS },
    goal: inOrder(
      reaches(
        10,
        { field: raftFields.name('term') },
        { en: 'a node reaches term 10', fr: 'un nœud atteint le mandat 10' },
      ),
      once(enters('leader'), { en: 'a leader is elected', fr: 'un leader est élu' }),
    ),
  },
  {
    id: 'twice-in-one-term',
    title: { en: 'Elect two leaders in one term', fr: 'Faites élire deux leaders dans le même mandat' },
    task: {
      en: 'Votes are not written to disk. @n1 becomes a candidate at 0.5 s, and @n3 at 2 s. Make them both win the same term.',
      fr: 'Les votes ne sont pas écrits sur disque. @n1 se porte candidat à 0,5 s, et @n3 à 2 s. Faites en sorte qu’ils soient tous deux élus pour le même mandat.',
    },
    hint: {
      en: 'Two majorities always share a node. What normally stops that node from voting twice?',
      fr: 'Deux majorités ont toujours un nœud en commun. Qu’est-ce qui l’empêche normalement de voter deux fois ?',
    },
    secondHint: {
      en: 'Both candidates need the vote of @n2, which forgets its first vote if it restarts. Keep @n1 from ever reaching @n3. After @n2 has voted for @n1, crash and restart @n2, then cut its link to @n1 too.',
      fr: 'Les deux candidats ont besoin de la voix de @n2, qui oublie son premier vote s’il redémarre. Empêchez @n1 de joindre @n3. Quand @n2 a voté pour @n1, faites-le planter et redémarrer, puis coupez aussi son lien avec @n1.',
    },
    setup: {
      variant: 'raft',
      parameters: {
        nodes: 3,
        votesOnDisk: false,
        requestRate: 0,
        heartbeatInterval: 300,
        electionTimeoutMin: 3000,
        electionTimeoutMax: 4000,
      },
      untilMs: 3000,
      interventions: ['do n1 startElection at 500ms', 'do n3 startElection at 2s'],
    },
    limits: { most: 3, kinds: ['crash', ...LOSS] },
    goal: violates('one-leader-per-term'),
  },
]
