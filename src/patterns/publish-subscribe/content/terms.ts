import type { Term } from '../../../pattern-api/term.ts'

export const terms: readonly Term[] = [
  {
    id: 'publisher',
    name: { en: 'publisher', fr: 'éditeur (publisher)' },
    definition: {
      en: 'A program that sends messages to a broker without knowing who will receive them.',
      fr: 'Programme qui envoie des messages à un broker sans savoir qui les recevra.',
    },
    example: { pattern: 'publish-subscribe', situation: 'subscribed-later' },
  },
  {
    id: 'subscriber',
    name: { en: 'subscriber', fr: 'abonné (subscriber)' },
    definition: {
      en: 'A program that has asked a broker for a copy of every message on a topic.',
      fr: 'Programme qui a demandé à un broker une copie de chaque message d’un topic.',
    },
    example: { pattern: 'publish-subscribe', situation: 'subscribed-later' },
  },
  {
    id: 'broker',
    name: { en: 'broker', fr: 'broker (courtier de messages)' },
    forms: ['message broker', 'broker de messages'],
    definition: {
      en: 'A server that receives messages from their senders, stores them if necessary, and delivers them to their recipients.',
      fr: 'Serveur qui reçoit les messages des expéditeurs, les conserve au besoin et les livre à leurs destinataires.',
    },
    example: { pattern: 'publish-subscribe', situation: 'ten-seconds-away' },
  },
  {
    id: 'quality-of-service',
    name: { en: 'quality of service (QoS)', fr: 'qualité de service (QoS)' },
    forms: ['QoS'],
    definition: {
      en: 'In MQTT, the delivery guarantee between a client and the broker: at most once (0), at least once (1) or exactly once (2).',
      fr: 'En MQTT, garantie de livraison entre un client et le broker : au plus une fois (0), au moins une fois (1) ou exactement une fois (2).',
    },
    example: { pattern: 'publish-subscribe', situation: 'lower-of-two' },
  },
  {
    id: 'at-most-once',
    name: { en: 'at-most-once delivery', fr: 'livraison au plus une fois' },
    forms: ['at most once', 'au plus une fois'],
    definition: {
      en: 'A guarantee that a message is never delivered twice, although it may be lost.',
      fr: 'Garantie qu’un message n’est jamais livré deux fois, quitte à ce qu’il soit perdu.',
    },
    example: { pattern: 'publish-subscribe', situation: 'qos-0-waits-for-nobody' },
  },
  {
    id: 'persistent-session',
    name: { en: 'persistent session', fr: 'session persistante' },
    forms: ['durable subscription', 'abonnement durable', 'sessions persistantes'],
    definition: {
      en: 'A session that outlives its connection, so that the broker queues messages while the subscriber is disconnected.',
      fr: 'Session qui survit à la connexion, si bien que le broker conserve les messages pendant que l’abonné est déconnecté.',
    },
    example: { pattern: 'publish-subscribe', situation: 'ten-seconds-away' },
  },
  {
    id: 'clean-session',
    name: { en: 'clean session', fr: 'session temporaire (clean session)' },
    definition: {
      en: 'A session that ends with its connection, so that the broker forgets a disconnected subscriber.',
      fr: 'Session qui prend fin avec la connexion, si bien que le broker oublie un abonné déconnecté.',
    },
    example: { pattern: 'publish-subscribe', situation: 'ten-seconds-away' },
  },
  {
    id: 'retained-message',
    name: { en: 'retained message', fr: 'message retenu (retained message)' },
    definition: {
      en: 'The latest message of a topic, which the broker keeps and sends to each new subscriber.',
      fr: 'Dernier message d’un topic, que le broker conserve et envoie à chaque nouvel abonné.',
    },
    example: { pattern: 'publish-subscribe', situation: 'subscribed-later' },
  },
  {
    id: 'event-bus',
    name: { en: 'event bus', fr: 'bus d’événements' },
    definition: {
      en: 'A broker through which services publish events and subscribe to the events of other services.',
      fr: 'Broker par lequel des services publient des événements et s’abonnent à ceux des autres services.',
    },
    example: { pattern: 'publish-subscribe', situation: 'over-the-bus' },
  },
]
