import type { Term } from '../../../pattern-api/term.ts'

const pattern = 'transactional-outbox'

export const terms: readonly Term[] = [
  {
    id: 'domain-event',
    name: { en: 'event (messaging)', fr: 'événement (messagerie)' },
    forms: ['domain event'],
    definition: {
      en: 'A message that tells other services that something has happened, such as “order A was created”.',
      fr: 'Message qui annonce aux autres services qu’un fait s’est produit, par exemple « la commande A a été créée ».',
    },
    example: { pattern, situation: 'broker-outage' },
  },
  {
    id: 'phantom-event',
    name: { en: 'phantom event', fr: 'événement fantôme' },
    definition: {
      en: 'A published event that announces a change that the database has not committed.',
      fr: 'Événement publié qui annonce une modification que la base de données n’a pas validée.',
    },
    example: { pattern, situation: 'phantom-event' },
  },
  {
    id: 'message-relay',
    name: { en: 'message relay', fr: 'relais de messages' },
    forms: ['relay', 'relais'],
    definition: {
      en: 'The process that reads events from an outbox and publishes them to a message broker.',
      fr: 'Processus qui lit les événements d’une outbox et les publie sur un broker de messages.',
    },
    example: { pattern, situation: 'service-crash' },
  },
  {
    id: 'polling-publisher',
    name: { en: 'polling publisher', fr: 'polling publisher (relais par interrogation périodique)' },
    definition: {
      en: 'A message relay that finds new events by querying the outbox table at regular intervals.',
      fr: 'Relais de messages qui trouve les nouveaux événements en interrogeant la table outbox à intervalles réguliers.',
    },
    example: { pattern, situation: 'broker-outage' },
  },
  {
    id: 'outbox-sequence-number',
    name: { en: 'sequence number (outbox)', fr: 'numéro de séquence (outbox)' },
    forms: ['numéros de séquence'],
    definition: {
      en: 'An increasing number that the database gives to a row when it is inserted, before its transaction commits.',
      fr: 'Numéro croissant que la base attribue à une ligne dès son insertion, avant la validation de sa transaction.',
    },
    example: { pattern, situation: 'skipped-event' },
  },
  {
    id: 'log-tailing',
    name: { en: 'transaction log tailing', fr: 'log tailing (lecture du journal des transactions)' },
    forms: ['log tailing'],
    definition: {
      en: 'Finding new events by continuously reading the database’s transaction log, instead of querying a table.',
      fr: 'Lecture continue du journal des transactions d’une base, pour y trouver les nouveaux événements sans interroger de table.',
    },
    example: { pattern, situation: 'log-tailing' },
  },
  {
    id: 'relay-offset',
    name: { en: 'offset (message relay)', fr: 'offset (relais de messages)' },
    definition: {
      en: 'The position in the log that a relay saves after publishing an event, so that it can resume from there after a crash.',
      fr: 'Position dans le journal que le relais enregistre après chaque publication, pour reprendre au même endroit après un crash.',
    },
    example: { pattern, situation: 'log-tailing' },
  },
  {
    id: 'idempotent-consumer',
    name: { en: 'idempotent consumer', fr: 'consommateur idempotent' },
    definition: {
      en: 'A consumer that applies each message only once, usually by storing message ids so that it can recognize duplicates.',
      fr: 'Consommateur qui n’applique chaque message qu’une fois, en général en conservant les identifiants des messages pour reconnaître les doublons.',
    },
    example: { pattern, situation: 'published-twice' },
  },
]
