// What learners are asked to bring about with faults of their own, from easy to hard.
import type { Challenge } from '../challenge.ts'
import { DELAY, LOSS, NETWORK, violates } from '../common/goals.ts'

export const challenges: readonly Challenge[] = [
  {
    id: 'spend-it-twice',
    title: { en: 'Withdraw the same money twice', fr: 'Retirez deux fois le même argent' },
    task: {
      en: 'The machines would rather answer than be right. The account is emptied at a at 2 s: have b pay out at 4 s as well.',
      fr: 'Les distributeurs préfèrent répondre qu’avoir raison. Le compte est vidé en a à 2 s : faites aussi payer b à 4 s.',
    },
    hint: {
      en: 'Each machine trusts its own copy until it hears otherwise.',
      fr: 'Chaque distributeur se fie à sa copie tant qu’il n’apprend rien d’autre.',
    },
    setup: {
      variant: 'ap',
      parameters: { requestRate: 0 },
      untilMs: 6000,
      interventions: ['ask a withdraw amount=100 at 2s', 'ask b withdraw amount=100 at 4s'],
    },
    limits: { most: 1, kinds: NETWORK },
    goal: violates('linearizable'),
  },
  {
    id: 'late-is-enough',
    title: { en: 'Lose availability without a cut', fr: 'Perdez la disponibilité sans coupure' },
    task: {
      en: 'The machines would rather be right. Leave the customer of 2 s unserved, though no message is lost.',
      fr: 'Les distributeurs préfèrent avoir raison. Laissez le client de 2 s sans service, alors qu’aucun message n’est perdu.',
    },
    hint: {
      en: 'To a machine that waits one second, what does a partition look like?',
      fr: 'Pour un distributeur qui attend une seconde, à quoi ressemble une partition ?',
    },
    setup: {
      variant: 'cp',
      parameters: { requestRate: 0 },
      untilMs: 6000,
      interventions: ['ask b withdraw amount=100 at 2s'],
    },
    limits: { most: 1, kinds: DELAY },
    goal: violates('always-answers'),
  },
  {
    id: 'majority-forgets',
    title: { en: 'Fool a majority', fr: 'Trompez une majorité' },
    task: {
      en: 'Two of three machines must agree. Have the account emptied at a at 1 s, and again at c at 5 s.',
      fr: 'Deux distributeurs sur trois doivent s’accorder. Faites vider le compte en a à 1 s, puis de nouveau en c à 5 s.',
    },
    hint: {
      en: 'Two majorities always share a machine. That helps only as long as it remembers.',
      fr: 'Deux majorités ont toujours un distributeur en commun. Cela n’aide que s’il se souvient.',
    },
    setup: {
      variant: 'cp',
      parameters: { machines: 3, requestRate: 0 },
      untilMs: 8000,
      interventions: ['ask a withdraw amount=100 at 1s', 'ask c withdraw amount=100 at 5s'],
    },
    limits: { most: 4, kinds: ['crash', 'diskLose', ...LOSS], spared: ['a', 'c'] },
    goal: violates('linearizable'),
  },
]
