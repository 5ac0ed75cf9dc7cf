import type { Challenge } from '../../../pattern-api/challenge.ts'
import { enters, LOSS, times, violates } from '../../../pattern-parts/goals.ts'
import type { ConsensusSettings } from '../parameters.ts'

export const challenges: readonly Challenge<ConsensusSettings>[] = [
  {
    id: 'deaf-server',
    title: { en: 'Keep deposing the leader', fr: 'Renversez les leaders à répétition' },
    task: {
      en: 'Pre-Vote is off. Make the cluster elect a leader four times. You may only disrupt network links.',
      fr: 'Pre-Vote est désactivé. En agissant uniquement sur les liens, amenez le cluster à élire un leader quatre fois.',
    },
    hint: {
      en: 'What makes a follower start an election, and what does a leader do when it sees a higher term?',
      fr: 'Qu’est-ce qui pousse un serveur à lancer une élection, et que fait le leader quand il voit un mandat plus élevé ?',
    },
    secondHint: {
      en: 'A link can fail in just one direction. A follower that can send messages but receives no heartbeats keeps starting elections.',
      fr: 'Un lien peut être coupé dans un seul sens. Un follower qui peut émettre mais ne reçoit aucun heartbeat lance sans cesse des élections.',
    },
    setup: {
      variant: 'raft',
      parameters: { nodes: 3, preVote: false, checkQuorum: false, requestRate: 2 },
      untilMs: 4000,
    },
    limits: { most: 2, kinds: ['cut', 'drop'] },
    goal: times(4, enters('leader'), {
      en: 'a leader is elected four times',
      fr: 'un leader est élu à quatre reprises',
    }),
  },
  {
    id: 'deposed-leader-reads',
    title: { en: 'Get a stale read', fr: 'Obtenez une lecture obsolète' },
    task: {
      en: 'The leader serves reads locally. @client writes x=1, then x=2. Make @client2 read the old value at 3.5 s, after x=2 has been acknowledged.',
      fr: 'Le leader traite les lectures localement. @client écrit x=1, puis x=2. Faites en sorte que @client2 lise l’ancienne valeur à 3,5 s, alors que x=2 a déjà été confirmé.',
    },
    hint: {
      en: 'How does a leader find out that it has been replaced?',
      fr: 'Comment un leader apprend-il qu’il a été remplacé ?',
    },
    secondHint: {
      en: 'An isolated leader does not know that it has been replaced. Partition the network between the two writes, and keep @client2 on the old leader’s side.',
      fr: 'Un leader isolé ignore qu’il a été remplacé. Partitionnez le réseau entre les deux écritures, en laissant @client2 du côté de l’ancien leader.',
    },
    setup: {
      variant: 'raft',
      parameters: { nodes: 3, reads: 'memory', checkQuorum: false, requestRate: 0 },
      untilMs: 4000,
      interventions: [
        'do s1 startElection at 50ms',
        'ask client put x=1 at 500ms',
        'ask client put x=2 at 2s',
        'ask client2 get key=x at 3500ms',
      ],
    },
    limits: { most: 2, kinds: LOSS },
    goal: violates('linearizable'),
  },
  {
    id: 'lose-a-commit',
    title: { en: 'Lose a committed entry', fr: 'Perdez une entrée validée' },
    task: {
      en: 'All of Raft’s safeguards are on, but @s2 may lose its disk. Make the cluster elect a leader that lacks a committed entry.',
      fr: 'Toutes les protections de Raft sont actives, mais @s2 peut perdre son disque. Faites élire un leader auquel il manque une entrée validée.',
    },
    hint: {
      en: 'The majority that commits an entry overlaps the one that elects the next leader. How small can that overlap be?',
      fr: 'La majorité qui valide une entrée recoupe celle qui élit le leader suivant. Combien de serveurs ont-elles en commun, au minimum ?',
    },
    secondHint: {
      en: 'Keep @s3 from receiving x=1, so that only @s1 and @s2 store it. Then erase the disk of @s2, and let @s2 and @s3 hold an election without @s1.',
      fr: 'Empêchez @s3 de recevoir x=1, pour que seuls @s1 et @s2 l’enregistrent. Effacez ensuite le disque de @s2, puis laissez @s2 et @s3 tenir une élection sans @s1.',
    },
    setup: {
      variant: 'raft',
      parameters: { nodes: 3, requestRate: 0 },
      untilMs: 4000,
      interventions: ['do s1 startElection at 50ms', 'ask client put x=1 at 1s'],
    },
    limits: { most: 4, kinds: ['crash', 'diskLose', ...LOSS], spared: ['s1', 's3'] },
    goal: violates('leader-completeness'),
  },
]
