import type { Challenge } from '../../../pattern-api/challenge.ts'
import { LOSS, violates } from '../../../pattern-parts/goals.ts'
import type { PubSubSettings } from '../parameters.ts'

export const challenges: readonly Challenge<PubSubSettings>[] = [
  {
    id: 'one-handler-stops-all',
    title: {
      en: 'Make a healthy handler miss an event',
      fr: 'Faites manquer un événement à un service sain',
    },
    task: {
      en: 'There is no bus, so the service calls its three handlers in turn. Crash one handler so that another one misses an event.',
      fr: 'Il n’y a pas de bus : le service appelle ses trois gestionnaires l’un après l’autre. Faites planter l’un d’eux pour qu’un autre soit privé d’un événement.',
    },
    hint: {
      en: 'Watch the order of the calls. Which handlers depend on an earlier call?',
      fr: 'Observez l’ordre des appels. Lesquels dépendent d’un appel précédent ?',
    },
    secondHint: {
      en: 'The publishing service calls @email first, and stops as soon as a call fails.',
      fr: 'L’appelant commence par @email, et s’arrête dès qu’un appel échoue.',
    },
    setup: { variant: 'inTurn', untilMs: 12_000 },
    limits: { most: 1, kinds: ['crash'], spared: ['users'] },
    goal: violates('handlers-isolated'),
  },
  {
    id: 'at-least-twice',
    title: { en: 'Cause a duplicate delivery', fr: 'Provoquez une livraison en double' },
    task: {
      en: 'A message is published at 2 s with QoS 1. Make a subscriber process it twice.',
      fr: 'Un message est publié à 2 s en QoS 1. Amenez un abonné à le traiter deux fois.',
    },
    hint: {
      en: 'With QoS 1, how does a sender decide to send a message again?',
      fr: 'En QoS 1, comment l’émetteur décide-t-il de renvoyer un message ?',
    },
    secondHint: {
      en: 'Let the message arrive, but drop its acknowledgement, the PUBACK packet.',
      fr: 'Laissez le message arriver, mais faites perdre son acquittement, le paquet PUBACK.',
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
    title: { en: 'Break exactly-once delivery', fr: 'Mettez en défaut la livraison « exactement une fois »' },
    task: {
      en: 'Messages use QoS 2, but the broker only keeps them in memory. Make a subscriber with a persistent session skip a message or process one twice.',
      fr: 'Les messages sont en QoS 2, mais le broker ne les garde qu’en mémoire. Amenez un abonné qui a une session persistante à sauter un message, ou à en traiter un deux fois.',
    },
    hint: {
      en: 'When does the broker hold the only copy of a message?',
      fr: 'Dans quel cas le broker détient-il la seule copie d’un message ?',
    },
    secondHint: {
      en: 'Disconnect @sub1 so that the broker queues its messages. What happens to that queue if the broker crashes?',
      fr: 'Déconnectez @sub1 pour que le broker mette ses messages en attente. Que deviennent-ils si le broker plante ?',
    },
    setup: { variant: 'mqtt', parameters: { qos: '2', persistence: false, retain: false }, untilMs: 14_000 },
    limits: { most: 2, kinds: ['crash', ...LOSS] },
    goal: violates('exactly-once'),
  },
]
