// What learners are asked to bring about with faults of their own, from easy to hard.
import type { Challenge } from '../challenge.ts'
import { LOSS, NETWORK, violates } from '../common/goals.ts'

export const challenges: readonly Challenge[] = [
  {
    id: 'stale-read',
    title: { en: 'Read past an acknowledged write', fr: 'Lisez à côté d’une écriture acquittée' },
    task: {
      en: 'There are three copies, and R = W = 1. Have the read of 2 s miss the write acknowledged before it.',
      fr: 'Il y a trois copies, et R = W = 1. Faites manquer à la lecture de 2 s l’écriture acquittée avant elle.',
    },
    hint: {
      en: 'With R + W ≤ N, the node that answers need not be one that took the write.',
      fr: 'Avec R + W ≤ N, le nœud qui répond n’a pas forcément reçu l’écriture.',
    },
    setup: {
      variant: 'cassandra',
      parameters: { replicas: 3, R: 1, W: 1, requestRate: 0 },
      untilMs: 3000,
      interventions: ['ask client2 get key=x at 200ms', 'ask client put x=1 at 1s', 'ask client2 get key=x at 2s'],
    },
    limits: { most: 2, kinds: NETWORK },
    goal: violates('read-your-quorum'),
  },
  {
    id: 'lost-with-all-copies',
    title: { en: 'Lose a write that all have acknowledged', fr: 'Perdez une écriture acquittée par tous' },
    task: {
      en: 'All three replicas must acknowledge. Have the write of 2 s acknowledged and kept by none.',
      fr: 'Les trois réplicas doivent acquitter. Faites acquitter l’écriture de 2 s sans qu’aucun la garde.',
    },
    hint: {
      en: 'The newest timestamp wins. Who makes the timestamps?',
      fr: 'L’horodatage le plus récent gagne. Qui fabrique les horodatages ?',
    },
    setup: {
      variant: 'cassandra',
      parameters: { replicas: 3, R: 3, W: 3, requestRate: 0 },
      untilMs: 3000,
      interventions: ['ask client put x=1 at 1s', 'ask client2 put x=2 at 2s'],
    },
    limits: { most: 1, kinds: ['skew', 'drift'] },
    goal: violates('acked-not-lost'),
  },
  {
    id: 'quorums-that-miss',
    title: { en: 'Make two quorums miss each other', fr: 'Faites se manquer deux quorums' },
    task: {
      en: 'R + W > N, but the quorum is sloppy. Have the read of 2.5 s miss the write acknowledged before it.',
      fr: 'R + W > N, mais le quorum est souple. Faites manquer à la lecture de 2,5 s l’écriture acquittée avant elle.',
    },
    hint: {
      en: 'Stand-ins count towards a sloppy quorum. Give each client two nodes of its own, the one that it asks among them.',
      fr: 'Les remplaçants comptent dans un quorum souple. Donnez à chaque client deux nœuds à lui, dont celui qu’il interroge.',
    },
    setup: {
      variant: 'dynamo',
      parameters: { requestRate: 0 },
      untilMs: 4000,
      interventions: ['ask client2 get key=x at 200ms', 'ask client put x=1 at 1s', 'ask client2 get key=x at 2500ms'],
    },
    limits: { most: 2, kinds: LOSS },
    goal: violates('read-your-quorum'),
  },
]
