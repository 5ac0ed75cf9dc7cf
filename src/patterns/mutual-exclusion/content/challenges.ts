import type { Challenge } from '../../../pattern-api/challenge.ts'
import { LOSS, violates } from '../../../pattern-parts/goals.ts'
import type { MutexSettings } from '../parameters.ts'
import { SCRIPTED } from './situations.ts'

const LONG_STAY = { ...SCRIPTED, holdTime: 2500 }

export const challenges: readonly Challenge<MutexSettings>[] = [
  {
    id: 'stop-the-ring',
    title: { en: 'Stop the ring', fr: 'Bloquez l’anneau' },
    task: {
      en: '@n4 will ask to enter at 3 s. With one brief network fault, make it starve although the network has recovered.',
      fr: '@n4 demandera à entrer à 3 s. Avec une seule panne réseau passagère, provoquez sa famine alors que le réseau est rétabli.',
    },
    hint: {
      en: 'Which message does every entry depend on? The claim only applies once your fault has ended.',
      fr: 'De quel message toutes les entrées dépendent-elles ? La propriété ne s’applique qu’une fois votre panne terminée.',
    },
    setup: { variant: 'tokenRing', parameters: SCRIPTED, untilMs: 14_000, interventions: ['ask n4 enter at 3s'] },
    limits: { most: 1, kinds: LOSS },
    goal: violates('no-starvation'),
  },
  {
    id: 'fool-lamport',
    title: { en: 'Fool Lamport’s algorithm', fr: 'Trompez l’algorithme de Lamport' },
    task: {
      en: '@n1 asks at 1 s, while @n3 is inside. @n3 leaves, and asks again. With one network fault, get both into the critical section at once.',
      fr: '@n1 demande à entrer à 1 s, pendant que @n3 est dedans. @n3 sort, puis redemande à entrer. Avec une seule panne réseau, faites-les entrer ensemble en section critique.',
    },
    hint: {
      en: 'A peer acknowledges a request even while it is inside. So what makes @n3 wait?',
      fr: 'Un pair acquitte une requête même quand il est en section critique. Qu’est-ce qui fait donc attendre @n3 ?',
    },
    secondHint: {
      en: 'Lose the request of @n1 to @n3, but let the later messages through.',
      fr: 'Faites perdre la requête de @n1 à @n3, mais laissez passer les messages suivants.',
    },
    setup: {
      variant: 'lamport',
      parameters: LONG_STAY,
      untilMs: 8000,
      interventions: ['ask n3 enter at 500ms', 'ask n1 enter at 1s', 'ask n3 enter at 3500ms'],
    },
    limits: { most: 1, kinds: [...LOSS, 'reorder'] },
    goal: violates('mutual-exclusion'),
  },
  {
    id: 'forget-a-permission',
    title: { en: 'Defeat Ricart–Agrawala', fr: 'Déjouez Ricart et Agrawala' },
    task: {
      en: 'No network fault can get two peers inside. Do it with one crash and a restart. @n3, @n1 and @n2 ask in that order.',
      fr: 'Aucune panne réseau ne peut faire entrer deux pairs à la fois. Parvenez-y avec un crash et un redémarrage. @n3, @n1 et @n2 demandent à entrer dans cet ordre.',
    },
    hint: {
      en: 'After a peer has given its permission, what makes its own next request come later?',
      fr: 'Quand un pair a donné sa permission, qu’est-ce qui place sa prochaine requête après celle qu’il a autorisée ?',
    },
    secondHint: {
      en: 'Restart @n2 after it has replied to @n1, and before it asks. Its clock starts again at 0.',
      fr: 'Redémarrez @n2 après sa réponse à @n1, et avant sa propre requête. Son horloge repart de 0.',
    },
    setup: {
      variant: 'ricartAgrawala',
      parameters: LONG_STAY,
      untilMs: 9000,
      interventions: ['ask n3 enter at 500ms', 'ask n1 enter at 1s', 'ask n2 enter at 2800ms'],
    },
    limits: { most: 1, kinds: ['crash'] },
    goal: violates('mutual-exclusion'),
  },
]
