// What learners are asked to bring about with faults of their own, from easy to hard.
import type { Challenge } from '../challenge.ts'
import { DELAY, NETWORK, violates } from '../common/goals.ts'
import { BY_HAND, bank } from './situations.ts'

export const challenges: readonly Challenge[] = [
  {
    id: 'effect-before-cause',
    title: { en: 'Show an effect before its cause', fr: 'Montrez un effet avant sa cause' },
    task: {
      en: 'In the eventual store, Dan writes x, Cleo reads it and writes y, then Ann reads both. Make the causal judge object.',
      fr: 'En cohérence à terme, Dan écrit x, Cleo le lit et écrit y, puis Ann lit les deux. Faites protester le juge causal.',
    },
    hint: {
      en: 'x is a cause of y only if Cleo has seen it. Who must not see it?',
      fr: 'x n’est une cause de y que si Cleo l’a vu. Qui ne doit pas le voir ?',
    },
    setup: {
      variant: 'eventual',
      parameters: BY_HAND,
      untilMs: 4000,
      interventions: ['ask dan put x=1 at 1s', 'ask cleo get at 1500ms', 'ask cleo put y=2 at 2s', 'ask ann get at 3s'],
    },
    limits: { most: 1, kinds: NETWORK },
    goal: violates('causal'),
  },
  {
    id: 'overdraw',
    title: { en: 'Overdraw the accounts', fr: 'Mettez les comptes à découvert' },
    task: {
      en: 'Under snapshot isolation, Ben withdraws 80 of the 100 € at 1 s, and Cleo tries the same at 2 s. Cause write skew.',
      fr: 'Sous isolation par instantané, Ben retire 80 des 100 € à 1 s, et Cleo tente de même à 2 s. Provoquez une écriture biaisée.',
    },
    hint: {
      en: 'Both must read at the primary, Ann, before either commits.',
      fr: 'Tous deux doivent lire chez Ann, le primaire, avant la première validation.',
    },
    setup: bank('snapshot', ['ask ben withdraw x=80 at 1s', 'ask cleo withdraw y=80 at 2s']),
    limits: { most: 1, kinds: DELAY },
    goal: violates('serializable'),
  },
  {
    id: 'fork-by-delay',
    title: { en: 'Fork history with delays alone', fr: 'Faites bifurquer l’historique par des retards' },
    task: {
      en: 'In the causal store, Ann writes x at 1 s and Cleo y at 2 s. At 3 s, have Ben and Dan each see only one write, and not the same.',
      fr: 'En cohérence causale, Ann écrit x à 1 s et Cleo y à 2 s. À 3 s, Ben et Dan doivent chacun voir une seule écriture, et pas la même.',
    },
    hint: {
      en: 'Once x has reached Cleo, her write depends on it, and no replica shows y alone.',
      fr: 'Dès que x a atteint Cleo, son écriture en dépend, et aucune réplique ne montre y seul.',
    },
    setup: {
      variant: 'causal',
      parameters: BY_HAND,
      untilMs: 4000,
      interventions: ['ask ann put x=1 at 1s', 'ask cleo put y=2 at 2s', 'ask ben get at 3s', 'ask dan get at 3s'],
    },
    limits: { most: 3, kinds: DELAY },
    goal: violates('snapshotIsolation'),
  },
]
