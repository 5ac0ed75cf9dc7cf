import type { Challenge } from '../../../pattern-api/challenge.ts'
import { DELAY, LOSS, NETWORK, violates } from '../../../pattern-parts/goals.ts'
import type { CapSettings } from '../parameters.ts'

export const challenges: readonly Challenge<CapSettings>[] = [
  {
    id: 'spend-it-twice',
    title: { en: 'Withdraw the same money twice', fr: 'Retirez deux fois le même argent' },
    task: {
      en: 'The ATMs put availability first. A customer empties the account in @a at 2 s. Make the ATM in @b pay out the same money at 4 s.',
      fr: 'Les distributeurs privilégient la disponibilité. Un client vide le compte à @a à 2 s. Faites en sorte que le distributeur de @b verse le même argent à 4 s.',
    },
    hint: {
      en: 'What does an ATM check before it pays out?',
      fr: 'Que vérifie un distributeur avant de délivrer des billets ?',
    },
    secondHint: {
      en: '@b trusts its own replica. Make sure that the update sent by @a does not reach it before 4 s.',
      fr: '@b se fie à son propre réplica. Empêchez la mise à jour de @a de lui parvenir avant 4 s.',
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
    title: { en: 'Lose availability without a partition', fr: 'Perdez la disponibilité sans partition' },
    task: {
      en: 'The ATMs put consistency first. A customer asks for money in @b at 2 s. Make that request time out without losing any message.',
      fr: 'Les distributeurs privilégient la cohérence. Un client demande de l’argent à @b à 2 s. Faites expirer cette requête sans perdre aucun message.',
    },
    hint: {
      en: 'How does an ATM decide that the other one is unreachable?',
      fr: 'Comment un distributeur conclut-il que l’autre est injoignable ?',
    },
    secondHint: {
      en: '@b waits only 1 s for a reply from @a. Delay the reply so that it arrives after that timeout.',
      fr: '@b n’attend la réponse de @a que pendant 1 s. Retardez cette réponse pour qu’elle arrive après le timeout.',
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
    title: { en: 'Make a quorum forget a withdrawal', fr: 'Faites oublier un retrait à un quorum' },
    task: {
      en: 'Each request needs two of the three ATMs. A customer empties the account in @a at 1 s. Make the ATM in @c pay out the same money at 5 s.',
      fr: 'Chaque requête exige l’accord de deux distributeurs sur trois. Un client vide le compte à @a à 1 s. Faites en sorte que le distributeur de @c verse le même argent à 5 s.',
    },
    hint: {
      en: 'Two majorities may share just one ATM. What does the protocol expect of that ATM?',
      fr: 'Deux majorités peuvent n’avoir qu’un distributeur en commun. Qu’est-ce que le protocole attend de lui ?',
    },
    secondHint: {
      en: 'Keep @c from learning of the first withdrawal, so that only @a and @b record it. Then make @b lose its disk, and make sure that @c consults only @b.',
      fr: 'Empêchez @c d’apprendre le premier retrait, pour que seuls @a et @b l’enregistrent. Effacez ensuite le disque de @b, et faites en sorte que @c ne consulte que @b.',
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
