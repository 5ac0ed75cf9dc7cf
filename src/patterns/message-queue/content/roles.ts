// The roles (producer, queue and consumer): how their states, fields and messages are displayed.

import { defineRole, type Role } from '../../../pattern-api/role.ts'
import { createClientRole } from '../../../pattern-parts/roles/client.ts'
import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import type { QueueSettings } from '../parameters.ts'
import { consumerFields, consumerMachine } from '../protocol/consumer.ts'
import { queueFields, queueMachine } from '../protocol/queue.ts'
import type { QueueTrace } from '../protocol/trace.ts'
import { messageInstances } from './messageChart.ts'

const producer: Role = {
  ...createClientRole<QueueSettings, QueueTrace>({
    buildRequest: ({ poison = false }) => ({ to: 'queue', message: { type: 'send', poison } }),
    outcomes: { sent: 'ok', full: 'fail' },
    timeoutMs: (settings) => 1000 + 2 * maxLatencyMs(settings),
    messages: {
      send: {
        name: { en: 'a message', fr: 'un message' },
        title: { en: 'Adds a message to the queue.', fr: 'Ajoute un message à la file.' },
        tone: 'request',
      },
    },
  }),
  title: { en: 'Producer', fr: 'Producteur' },
}

const queue = defineRole({
  title: { en: 'Queue', fr: 'File de messages' },
  kind: 'broker',
  machine: queueMachine,
  instances: messageInstances,
  possible: ({ acknowledge }) => ({ allInFlight: acknowledge === true }),
  usesDisk: true,
  syncMs: 0,
  show: queueFields.show,
  states: {
    empty: { title: { en: 'empty', fr: 'vide' }, tone: 'neutral', condition: null },
    holding: {
      title: { en: 'all delivered', fr: 'tout est livré' },
      tone: 'good',
      condition: { en: 'awaits the acknowledgements', fr: 'attend les acquittements' },
    },
    waiting: {
      title: { en: 'backlog', fr: 'en attente' },
      tone: 'waiting',
      condition: { en: 'a message awaits a consumer', fr: 'un message attend un consommateur' },
    },
  },
  fields: {
    waiting: { en: 'Waiting messages', fr: 'Messages en attente' },
    handedOut: { en: 'Delivered messages awaiting acknowledgement', fr: 'Messages livrés, en attente d’acquittement' },
    setAside: { en: 'Dead-letter queue', fr: 'Dead-letter queue (DLQ)' },
  },
  labels: [{ field: 'waiting', title: { en: 'waiting', fr: 'en attente' }, states: ['waiting'] }],
  messages: {
    sent: {
      name: { en: 'a confirmation', fr: 'une confirmation' },
      title: {
        en: 'Confirms that the queue has stored the message.',
        fr: 'Confirme que la file a enregistré le message.',
      },
      tone: 'answer',
    },
    full: {
      name: { en: 'a rejection', fr: 'un rejet' },
      title: {
        en: 'Rejects the message because the queue is full.',
        fr: 'Rejette le message, car la file est pleine.',
      },
      tone: 'error',
    },
    message: {
      name: { en: 'a message', fr: 'un message' },
      title: { en: 'Delivers a message to a worker.', fr: 'Livre un message à un worker.' },
      tone: 'command',
    },
    nothing: {
      name: { en: 'an empty response', fr: 'une réponse vide' },
      title: { en: 'Reports that no message is available.', fr: 'Signale qu’aucun message n’est disponible.' },
      tone: 'news',
    },
  },
})

const consumer = defineRole({
  title: { en: 'Consumer', fr: 'Consommateur' },
  kind: 'worker',
  work: 'heavy',
  machine: consumerMachine,
  answersErrors: true,
  show: consumerFields.show,
  states: {
    idle: {
      title: { en: 'idle', fr: 'libre' },
      tone: 'calm',
      condition: { en: 'holds no message', fr: 'ne détient aucun message' },
    },
    working: {
      title: { en: 'processing', fr: 'en traitement' },
      tone: 'good',
      condition: { en: 'holds a message', fr: 'détient un message' },
    },
  },
  fields: {
    holds: {
      en: 'Messages held (the first is being processed)',
      fr: 'Messages détenus (le premier est en cours de traitement)',
    },
    done: { en: 'Messages processed', fr: 'Messages traités' },
    failed: { en: 'Failed attempts', fr: 'Tentatives en échec' },
  },
  labels: [{ field: 'holds', title: { en: 'messages', fr: 'messages' }, one: { en: 'message', fr: 'message' } }],
  messages: {
    receive: {
      name: { en: 'a receive request', fr: 'une demande de message' },
      title: { en: 'Asks the queue for a message.', fr: 'Demande un message à la file.' },
      tone: 'probe',
    },
    delete: {
      name: { en: 'an acknowledgement', fr: 'un acquittement' },
      title: {
        en: 'Acknowledges a message, so that the queue can delete it (ack).',
        fr: 'Acquitte un message, pour que la file puisse le supprimer (ack).',
      },
      tone: 'answer',
    },
    release: {
      name: { en: 'a negative acknowledgement', fr: 'un acquittement négatif' },
      title: {
        en: 'Returns a failed message to the queue (nack).',
        fr: 'Rend à la file un message dont le traitement a échoué (nack).',
      },
      tone: 'error',
    },
    extend: {
      name: { en: 'an extension request', fr: 'une demande de prolongation' },
      title: {
        en: 'Extends the visibility timeout of a message.',
        fr: 'Prolonge le délai de visibilité d’un message.',
      },
      tone: 'news',
    },
  },
})

export const roles: Readonly<Record<string, Role>> = { producer, queue, consumer }
