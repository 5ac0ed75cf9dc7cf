// What learners are asked to bring about with faults of their own, from easy to hard.
import type { Challenge } from '../challenge.ts'
import { DELAY, LOSS, NETWORK, violates } from '../common/goals.ts'

export const challenges: readonly Challenge[] = [
  {
    id: 'miss-your-own-write',
    title: { en: 'Hide a write from its author', fr: 'Cachez une écriture à son auteur' },
    task: {
      en: 'The client writes at 1 s and reads at f1 at 2 s. Have it miss its own write.',
      fr: 'Le client écrit à 1 s et lit chez f1 à 2 s. Faites-lui manquer sa propre écriture.',
    },
    hint: { en: '“Saved” says nothing of the followers.', fr: '« Enregistré » ne dit rien des suiveurs.' },
    setup: {
      variant: 'async',
      parameters: { readFromLeader: false, requestRate: 0 },
      untilMs: 4000,
      interventions: ['ask client put x=1 at 1s', 'ask client get key=x by=f1 at 2s'],
    },
    limits: { most: 1, kinds: DELAY },
    goal: violates('read-your-writes'),
  },
  {
    id: 'time-runs-backwards',
    title: { en: 'Make time run backwards', fr: 'Faites reculer le temps' },
    task: {
      en: 'The client reads at f1, then at f2. Have the second read return an older value than the first.',
      fr: 'Le client lit chez f1, puis chez f2. Faites rendre à la seconde lecture une valeur plus ancienne qu’à la première.',
    },
    hint: { en: 'Followers do not lag by the same amount.', fr: 'Les suiveurs n’ont pas tous le même retard.' },
    setup: {
      variant: 'async',
      parameters: { readFromLeader: false, requestRate: 0 },
      untilMs: 5000,
      interventions: [
        'ask client put x=1 at 500ms',
        'ask client put x=2 at 1500ms',
        'ask client get key=x by=f1 at 2500ms',
        'ask client get key=x by=f2 at 3s',
      ],
    },
    limits: { most: 1, kinds: NETWORK },
    goal: violates('monotonic-reads'),
  },
  {
    id: 'semi-sync-gives-up',
    title: { en: 'Lose a write under semi-sync', fr: 'Perdez une écriture en semi-synchrone' },
    task: {
      en: 'The leader waits for a follower before it says “saved”, for up to 1 s. Have a saved write missing on its successor.',
      fr: 'Le leader attend un suiveur avant de dire « enregistré », 1 s au plus. Faites manquer une écriture enregistrée à son successeur.',
    },
    hint: {
      en: 'What does the leader do once it is tired of waiting?',
      fr: 'Que fait le leader quand il en a assez d’attendre ?',
    },
    setup: { variant: 'semiSync', parameters: { timeout: 1000, requestRate: 2 }, untilMs: 9000 },
    limits: { most: 3, kinds: ['crash', ...LOSS] },
    goal: violates('acked-survives-failover'),
  },
]
