import type { Term } from '../../../pattern-api/term.ts'

export const terms: readonly Term[] = [
  {
    id: 'acknowledgement',
    name: { en: 'acknowledgement (ack)', fr: 'acquittement (ack)' },
    forms: ['ack', 'acknowledge', 'acquitter'],
    definition: {
      en: 'A message by which a receiver confirms that it has received or processed another message, so that the sender need not resend it.',
      fr: 'Message par lequel un destinataire confirme qu’il a reçu ou traité un autre message, ce qui évite à l’expéditeur de le renvoyer.',
    },
    example: { pattern: 'message-queue', situation: 'a-worker-crashes' },
  },
  {
    id: 'negative-acknowledgement',
    name: { en: 'negative acknowledgement (nack)', fr: 'acquittement négatif (nack)' },
    forms: ['nack'],
    definition: {
      en: 'A message by which a consumer tells the queue that it could not process a delivery.',
      fr: 'Message par lequel un consommateur signale à la file qu’il n’a pas pu traiter une livraison.',
    },
    example: { pattern: 'message-queue', situation: 'poison-set-aside' },
  },
  {
    id: 'redelivery',
    name: { en: 'redelivery', fr: 'relivraison' },
    forms: ['redeliver'],
    definition: {
      en: 'Delivering a message again because its previous delivery was not acknowledged.',
      fr: 'Nouvelle livraison d’un message dont la livraison précédente n’a pas été acquittée.',
    },
    example: { pattern: 'message-queue', situation: 'a-worker-crashes' },
  },
  {
    id: 'receipt-handle',
    name: { en: 'receipt handle', fr: 'receipt handle (identifiant de réception)' },
    definition: {
      en: 'The identifier of one delivery of a message, which a consumer must present to delete that message.',
      fr: 'Identifiant d’une livraison d’un message, que le consommateur doit présenter pour supprimer ce message.',
    },
    example: { pattern: 'message-queue', situation: 'longer-than-the-lease' },
  },
  {
    id: 'poison-message',
    name: { en: 'poison message', fr: 'message empoisonné' },
    forms: ['poison pill', 'messages empoisonnés'],
    definition: {
      en: 'A message that fails every time a consumer tries to process it.',
      fr: 'Message dont le traitement échoue à chaque tentative.',
    },
    example: { pattern: 'message-queue', situation: 'poison-at-the-head' },
  },
  {
    id: 'head-of-line-blocking',
    name: { en: 'head-of-line blocking', fr: 'blocage en tête de file' },
    definition: {
      en: 'A delay in which the first item in a queue holds up all the items behind it.',
      fr: 'Situation où le premier élément d’une file retarde tous ceux qui le suivent.',
    },
    example: { pattern: 'message-queue', situation: 'poison-at-the-head' },
  },
  {
    id: 'dead-letter-queue',
    name: { en: 'dead-letter queue (DLQ)', fr: 'dead-letter queue (DLQ, file de lettres mortes)' },
    forms: ['DLQ', 'file de lettres mortes', 'file de rebut'],
    definition: {
      en: 'A separate queue for messages that could not be processed, where someone can inspect them later.',
      fr: 'File à part qui recueille les messages impossibles à traiter, pour qu’on puisse les examiner plus tard.',
    },
    example: { pattern: 'message-queue', situation: 'poison-set-aside' },
  },
  {
    id: 'prefetch',
    name: { en: 'prefetch', fr: 'prefetch (préchargement)' },
    definition: {
      en: 'The number of unacknowledged messages that a consumer may hold at once.',
      fr: 'Nombre de messages non acquittés qu’un consommateur peut détenir à la fois.',
    },
    example: { pattern: 'message-queue', situation: 'one-hoards' },
  },
  {
    id: 'backpressure',
    name: { en: 'backpressure', fr: 'backpressure (contre-pression)' },
    forms: ['contre-pression'],
    definition: {
      en: 'A signal from an overloaded component, such as a full queue, that forces its senders to slow down.',
      fr: 'Signal par lequel un composant surchargé, par exemple une file pleine, oblige ses émetteurs à ralentir.',
    },
    example: { pattern: 'message-queue', situation: 'more-than-they-can-do' },
  },
]
