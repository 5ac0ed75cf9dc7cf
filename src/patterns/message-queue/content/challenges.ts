import type { Challenge } from '../../../pattern-api/challenge.ts'
import { happens, NETWORK, once, violates } from '../../../pattern-parts/goals.ts'
import type { QueueSettings } from '../parameters.ts'
import { queueFields } from '../protocol/queue.ts'

export const challenges: readonly Challenge<QueueSettings>[] = [
  {
    id: 'gone-with-the-consumer',
    title: { en: 'Lose an accepted message', fr: 'Perdez un message accepté' },
    task: {
      en: 'The queue deletes each message on delivery, without waiting for an acknowledgement. The producer sends a message at 1 s. Prevent the workers from ever finishing it.',
      fr: 'La file supprime chaque message dès sa livraison, sans attendre d’acquittement. Le producteur envoie un message à 1 s. Faites en sorte qu’il ne soit jamais traité.',
    },
    hint: {
      en: 'While a worker is processing the message, that worker has the only copy.',
      fr: 'Pendant qu’un worker traite le message, il en détient la seule copie.',
    },
    setup: {
      variant: 'lease',
      parameters: { acknowledge: false, requestRate: 0, serviceTime: 2000 },
      untilMs: 6000,
      interventions: ['ask producer send at 1s'],
    },
    limits: { most: 1, kinds: ['crash'], spared: ['queue'] },
    goal: violates('not-lost'),
  },
  {
    id: 'two-on-one',
    title: { en: 'Make two workers process one message', fr: 'Faites traiter un même message par deux workers' },
    task: {
      en: 'The visibility timeout is 3 s. Make two workers process the same message at the same time.',
      fr: 'Le délai de visibilité est de 3 s. Amenez deux workers à traiter le même message en même temps.',
    },
    hint: {
      en: 'The queue redelivers a message after 3 s, even if the first worker is only slow.',
      fr: 'La file relivre un message au bout de 3 s, même si le premier worker est simplement lent.',
    },
    setup: { variant: 'lease', parameters: { requestRate: 1 }, untilMs: 8000 },
    limits: { most: 1, kinds: ['slow', 'slowCall'] },
    goal: violates('one-at-a-time'),
  },
  {
    id: 'innocent-dead-letter',
    title: { en: 'Dead-letter a valid message', fr: 'Envoyez un message valide dans la dead-letter queue' },
    task: {
      en: 'The producer sends a valid message at 1 s, and every worker is healthy. Use network faults to get this message moved to the dead-letter queue.',
      fr: 'Le producteur envoie un message valide à 1 s, et tous les workers fonctionnent. Perturbez le réseau pour que ce message finisse dans la dead-letter queue.',
    },
    hint: {
      en: 'The queue gives up after three deliveries without an acknowledgement. A delivery counts even if the network loses it.',
      fr: 'La file abandonne après trois livraisons sans acquittement. Une livraison compte même si le réseau la perd.',
    },
    setup: {
      variant: 'lease',
      parameters: { requestRate: 0, visibilityTimeout: 1000 },
      untilMs: 10_000,
      interventions: ['ask producer send at 1s'],
    },
    limits: { most: 3, kinds: NETWORK },
    goal: once(
      happens('node.context', (event) => Boolean(queueFields.changedBy(event).setAside?.length)),
      { en: 'the message is moved to the dead-letter queue', fr: 'le message est déplacé dans la dead-letter queue' },
    ),
  },
]
