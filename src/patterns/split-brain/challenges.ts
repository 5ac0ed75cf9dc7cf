// What learners are asked to bring about with faults of their own, from easy to hard.
import type { Challenge } from '../challenge.ts'
import { LOSS, violates } from '../common/goals.ts'

export const challenges: readonly Challenge[] = [
  {
    id: 'two-writers',
    title: { en: 'Let two leaders write', fr: 'Laissez écrire deux leaders' },
    task: {
      en: 'The storage checks no tokens. Have it accept a write of the old leader after a new one has reached it.',
      fr: 'Le stockage ne vérifie aucun jeton. Faites-lui accepter une écriture de l’ancien leader après l’arrivée du nouveau.',
    },
    hint: {
      en: 'Separate the nodes from each other, but not from the client or the storage.',
      fr: 'Séparez les nœuds entre eux, mais pas du client ni du stockage.',
    },
    setup: { variant: 'generation', parameters: { fencing: false }, untilMs: 12_000 },
    limits: { most: 2, kinds: LOSS },
    goal: violates('no-stale-write-accepted'),
  },
  {
    id: 'sleep-through-the-lease',
    title: { en: 'Sleep through a lease', fr: 'Dormez plus longtemps que le bail' },
    task: {
      en: 'A lock with a lease of 3 s names the leader, and the storage checks no tokens. Have n1 write after its successor.',
      fr: 'Un verrou à bail de 3 s désigne le leader, et le stockage ne vérifie aucun jeton. Faites écrire n1 après son successeur.',
    },
    hint: {
      en: 'n1 checks its lease, works, then writes. Time may pass in between.',
      fr: 'n1 vérifie son bail, travaille, puis écrit. Bien du temps peut passer entre ces étapes.',
    },
    setup: {
      variant: 'lease',
      parameters: { fencing: false, requestRate: 0, serviceTime: 500 },
      untilMs: 10_000,
      interventions: ['ask client sell to=n1 at 1s', 'ask client sell to=n2 at 6s', 'ask client sell to=n3 at 6s'],
    },
    limits: { most: 1, kinds: ['pause'] },
    goal: violates('no-stale-write-accepted'),
  },
  {
    id: 'same-token-twice',
    title: { en: 'Hand out a token twice', fr: 'Distribuez deux fois le même jeton' },
    task: {
      en: 'Fencing is on, and rests on numbers that only grow. Have a node lead with a number that was used before.',
      fr: 'Les jetons sont vérifiés, ce qui suppose des numéros toujours croissants. Faites diriger un nœud avec un numéro déjà utilisé.',
    },
    hint: {
      en: 'Who counts the tokens, and where is that count kept?',
      fr: 'Qui compte les jetons, et où ce compte est-il gardé ?',
    },
    setup: { variant: 'lease', untilMs: 12_000 },
    limits: { most: 2, kinds: ['crash', 'diskLose'] },
    goal: violates('generation-monotonic'),
  },
]
