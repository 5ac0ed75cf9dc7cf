// What learners are asked to bring about with faults of their own, from easy to hard.
import type { Challenge } from '../challenge.ts'
import { LOSS, violates } from '../common/goals.ts'

export const challenges: readonly Challenge[] = [
  {
    id: 'one-handler-stops-all',
    title: { en: 'Starve a healthy handler', fr: 'Privez d’événement un gestionnaire sain' },
    task: {
      en: 'There is no bus: handlers are called in turn. Keep an event from a handler that is well.',
      fr: 'Il n’y a pas de bus : les gestionnaires sont appelés tour à tour. Privez d’un événement un gestionnaire qui va bien.',
    },
    hint: { en: 'The order of the calls matters.', fr: 'L’ordre des appels compte.' },
    setup: { variant: 'inTurn', untilMs: 12_000 },
    limits: { most: 1, kinds: ['crash'], spared: ['users'] },
    goal: violates('handlers-isolated'),
  },
  {
    id: 'at-least-twice',
    title: { en: 'Deliver a message twice', fr: 'Livrez un message deux fois' },
    task: {
      en: 'Under QoS 1, have a subscriber handle the message of 2 s twice.',
      fr: 'En QoS 1, faites traiter deux fois le message de 2 s par un abonné.',
    },
    hint: {
      en: 'Let the message through, and look at what goes back.',
      fr: 'Laissez passer le message, et regardez ce qui revient.',
    },
    setup: {
      variant: 'mqtt',
      parameters: { requestRate: 0 },
      untilMs: 8000,
      interventions: ['ask publisher publish at 2s'],
    },
    limits: { most: 1, kinds: LOSS },
    goal: violates('at-most-once'),
  },
  {
    id: 'exactly-never',
    title: { en: 'Break “exactly once”', fr: 'Brisez « exactement une fois »' },
    task: {
      en: 'QoS is 2, but the broker keeps everything in memory. Have a durable subscriber skip a message or handle one twice.',
      fr: 'La QoS est 2, mais le broker garde tout en mémoire. Faites qu’un abonné durable saute un message ou en traite un deux fois.',
    },
    hint: {
      en: 'Give the broker something to keep for an absent subscriber.',
      fr: 'Donnez au broker quelque chose à garder pour un abonné absent.',
    },
    setup: { variant: 'mqtt', parameters: { qos: '2', persistence: false, retain: false }, untilMs: 14_000 },
    limits: { most: 2, kinds: ['crash', ...LOSS] },
    goal: violates('exactly-once'),
  },
]
