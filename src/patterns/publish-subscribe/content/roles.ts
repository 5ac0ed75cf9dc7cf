// The roles (publisher, broker, subscriber, caller and handler): how their states, fields and messages are displayed.

import { defineRole, type Role } from '../../../pattern-api/role.ts'
import { NO_REQUEST, SOME_REQUEST } from '../../../pattern-parts/roles/conditions.ts'
import { createServerRole, SERVER_LABELS } from '../../../pattern-parts/roles/server.ts'
import { merge } from '../../../sim/merge.ts'
import { brokerFields, brokerMachine, sessionFields } from '../protocol/broker.ts'
import { clientMachine } from '../protocol/client.ts'
import { publisherFields, subscriberFields } from '../protocol/clientHandlers.ts'
import { callerFields, callerMachine, handlerFields, handlerOptions } from '../protocol/directCalls.ts'
import { copyInstances } from './copyChart.ts'

const CLIENT_MESSAGES = {
  CONNECT: {
    title: { en: 'Opens a connection to the broker.', fr: 'Ouvre une connexion avec le broker.' },
    tone: 'command',
  },
  SUBSCRIBE: {
    title: { en: 'Subscribes to the topic.', fr: 'Demande un abonnement au topic.' },
    tone: 'command',
  },
  PUBLISH: { title: { en: 'Carries a published message.', fr: 'Transporte un message publié.' }, tone: 'news' },
  PUBACK: { title: { en: 'Acknowledges a QoS 1 message.', fr: 'Acquitte un message de QoS 1.' }, tone: 'answer' },
  PUBREC: {
    title: { en: 'Confirms that a QoS 2 message was received.', fr: 'Confirme la réception d’un message de QoS 2.' },
    tone: 'answer',
  },
  PUBREL: {
    title: {
      en: 'Tells the receiver that it can forget the identifier of a QoS 2 message.',
      fr: 'Indique au destinataire qu’il peut oublier l’identifiant d’un message de QoS 2.',
    },
    tone: 'command',
  },
  PUBCOMP: {
    title: { en: 'Completes the delivery of a QoS 2 message.', fr: 'Termine la livraison d’un message de QoS 2.' },
    tone: 'answer',
  },
  PINGREQ: {
    title: { en: 'Checks that the connection is still alive.', fr: 'Vérifie que la connexion fonctionne toujours.' },
    tone: 'probe',
  },
} as const

const CONNECTS = { 'connecting -> connected': { en: 'the broker sends CONNACK', fr: 'le broker envoie CONNACK' } }

const mqttClient = {
  machine: clientMachine,
  states: {
    connecting: { title: { en: 'disconnected', fr: 'déconnecté' }, tone: 'warning' },
    connected: { title: { en: 'connected', fr: 'connecté' }, tone: 'good' },
  },
  messages: CLIENT_MESSAGES,
} satisfies Partial<Role>

const publisher = defineRole({
  ...mqttClient,
  title: { en: 'Publisher', fr: 'Éditeur' },
  client: true,
  arrows: () => ({
    ...CONNECTS,
    'connected -> connecting': { en: 'the connection breaks', fr: 'la connexion est rompue' },
  }),
  show: publisherFields.show,
  fields: { waiting: { en: 'Unacknowledged messages', fr: 'Messages non acquittés' } },
  usesDisk: true,
})

const subscriber = defineRole({
  ...mqttClient,
  title: { en: 'Subscriber', fr: 'Abonné' },
  answersErrors: true,
  arrows: () => ({
    ...CONNECTS,
    'connected -> connecting': {
      en: 'the connection breaks, or processing fails',
      fr: 'la connexion est rompue, ou un traitement échoue',
    },
  }),
  show: subscriberFields.show,
  fields: {
    got: { en: 'Messages processed since the last start', fr: 'Messages traités depuis le dernier démarrage' },
    value: { en: 'Latest message', fr: 'Dernier message' },
    retained: { en: 'The latest message was a retained one', fr: 'Le dernier message était un message retenu' },
    toDo: { en: 'Messages to process', fr: 'Messages à traiter' },
  },
  labels: [{ field: 'value', title: { en: 'latest', fr: 'dernier' } }],
  usesDisk: true,
  work: 'light',
})

const broker = defineRole({
  title: { en: 'Broker', fr: 'Broker' },
  kind: 'broker',
  machine: brokerMachine,
  instances: copyInstances,
  possible: ({ durable }) => ({ persistentSessionOffline: durable !== 'none' }),
  usesDisk: true,
  show: (context) => merge(brokerFields.show(context), sessionFields.show(context)),
  states: {
    forwarding: {
      title: { en: 'forwarding', fr: 'transmet' },
      tone: 'calm',
      condition: { en: 'no persistent session is offline', fr: 'aucune session persistante hors ligne' },
    },
    keeping: {
      title: { en: 'queuing messages', fr: 'met en attente' },
      tone: 'waiting',
      condition: { en: 'a persistent session is offline', fr: 'une session persistante est hors ligne' },
    },
  },
  fields: {
    retained: { en: 'Retained message', fr: 'Message retenu' },
    backlog: { en: 'Backlog per subscriber', fr: 'Messages en attente par abonné' },
  },
  messages: {
    CONNACK: { title: { en: 'Accepts the connection.', fr: 'Accepte la connexion.' }, tone: 'answer' },
    SUBACK: { title: { en: 'Confirms the subscription.', fr: 'Confirme l’abonnement.' }, tone: 'answer' },
    PINGRESP: { title: { en: 'Answers a keep-alive ping.', fr: 'Répond à un ping de keep-alive.' }, tone: 'probe' },
    DISCONNECT: {
      title: { en: 'Reports that the connection is closed.', fr: 'Signale que la connexion est fermée.' },
      tone: 'error',
    },
  },
})

const caller = defineRole({
  title: { en: 'Publisher', fr: 'Éditeur' },
  kind: 'server',
  client: true,
  machine: callerMachine,
  show: callerFields.show,
  states: {
    idle: { title: { en: 'idle', fr: 'au repos' }, tone: 'neutral', condition: NO_REQUEST },
    calling: { title: { en: 'calling a handler', fr: 'appel en cours' }, tone: 'waiting', condition: SOME_REQUEST },
  },
  fields: { open: { en: 'Events in progress', fr: 'Événements en cours' } },
  messages: {
    event: {
      name: { en: 'an event', fr: 'un événement' },
      title: { en: 'Announces a new sign-up.', fr: 'Annonce une nouvelle inscription.' },
      tone: 'news',
    },
  },
})

const server = createServerRole({
  ...handlerOptions,
  messages: {
    handled: {
      name: { en: 'a confirmation', fr: 'une confirmation' },
      title: { en: 'Confirms that the event was processed.', fr: 'Confirme que l’événement a été traité.' },
      tone: 'answer',
    },
    error: {
      name: { en: 'an error', fr: 'une erreur' },
      title: { en: 'Reports that the handler failed.', fr: 'Signale que le traitement a échoué.' },
      tone: 'error',
    },
  },
})

const handler = defineRole({
  ...server,
  title: { en: 'Event handler', fr: 'Gestionnaire d’événements' },
  show: handlerFields.show,
  fields: {
    got: { en: 'Events processed since the last start', fr: 'Événements traités depuis le dernier démarrage' },
    value: { en: 'Latest event', fr: 'Dernier événement' },
    ...server.fields,
  },
  labels: SERVER_LABELS,
})

export const roles: Readonly<Record<string, Role>> = { publisher, broker, subscriber, caller, handler }
