import type { Term } from '../../../pattern-api/term.ts'

export const terms: readonly Term[] = [
  {
    id: 'local-transaction',
    name: { en: 'local transaction', fr: 'transaction locale' },
    forms: ['transactions locales'],
    definition: {
      en: 'A transaction in a single database, whose changes are committed all together or not at all.',
      fr: 'Transaction limitée à une seule base de données, dont les modifications sont validées toutes ensemble ou pas du tout.',
    },
    example: { pattern: 'saga', situation: 'roll-back' },
  },
  {
    id: 'compensating-transaction',
    name: { en: 'compensating transaction', fr: 'transaction de compensation' },
    forms: ['compensation', 'transaction compensatoire'],
    definition: {
      en: 'A new transaction that reverses the effect of a committed one, as a refund reverses a payment.',
      fr: 'Nouvelle transaction qui annule l’effet d’une transaction déjà validée, comme un remboursement annule un paiement.',
    },
    example: { pattern: 'saga', situation: 'roll-back' },
  },
  {
    id: 'orchestration',
    name: { en: 'orchestration', fr: 'orchestration' },
    forms: ['orchestrator', 'orchestrateur'],
    definition: {
      en: 'A way to run a saga in which a central node, the orchestrator, tells each service what to do and tracks the progress.',
      fr: 'Organisation d’une saga dans laquelle un nœud central, l’orchestrateur, dit à chaque service quoi faire et suit l’avancement.',
    },
    example: { pattern: 'saga', situation: 'orchestrator-returns' },
  },
  {
    id: 'choreography',
    name: { en: 'choreography', fr: 'chorégraphie' },
    definition: {
      en: 'A way to run a saga without a central node, in which each service reacts to the events that other services publish.',
      fr: 'Organisation d’une saga sans nœud central, dans laquelle chaque service réagit aux événements publiés par les autres.',
    },
    example: { pattern: 'saga', situation: 'events-only' },
  },
  {
    id: 'saga-progress-log',
    name: { en: 'progress log', fr: 'journal de progression' },
    forms: ['saga log'],
    definition: {
      en: 'The record on disk of the step that each saga has reached, which lets the orchestrator resume after a crash.',
      fr: 'Trace sur disque de l’étape atteinte par chaque saga, qui permet à l’orchestrateur de reprendre après un crash.',
    },
    example: { pattern: 'saga', situation: 'orchestrator-returns' },
  },
  {
    id: 'transactional-outbox',
    name: { en: 'transactional outbox', fr: 'outbox transactionnelle' },
    forms: ['outbox'],
    definition: {
      en: 'A table in which a service stores its outgoing events, in the same transaction as its data, so that a crash cannot lose them.',
      fr: 'Table dans laquelle un service enregistre ses événements à publier, dans la même transaction que ses données, pour qu’un crash ne puisse pas les perdre.',
    },
    example: { pattern: 'transactional-outbox', situation: 'service-crash' },
  },
  {
    id: 'transaction-isolation',
    name: { en: 'isolation (transactions)', fr: 'isolation (transactions)' },
    definition: {
      en: 'The guarantee that concurrent transactions do not see one another’s intermediate states.',
      fr: 'Garantie qu’une transaction ne voit pas les états intermédiaires des transactions concurrentes.',
    },
    example: { pattern: 'saga', situation: 'dirty-reads' },
  },
  {
    id: 'dirty-read',
    name: { en: 'dirty read', fr: 'lecture sale (dirty read)' },
    forms: ['lectures sales'],
    definition: {
      en: 'A read that sees the changes of an unfinished transaction or saga, which may still be undone.',
      fr: 'Lecture qui voit les modifications d’une transaction ou d’une saga inachevée, alors qu’elles peuvent encore être annulées.',
    },
    example: { pattern: 'saga', situation: 'dirty-reads' },
  },
  {
    id: 'semantic-lock',
    name: { en: 'semantic lock', fr: 'verrou sémantique' },
    definition: {
      en: 'A status such as “pending” that warns readers that a saga has not finished with a record.',
      fr: 'Statut, tel que « en attente », qui prévient les lecteurs qu’une saga n’a pas fini de traiter une donnée.',
    },
    example: { pattern: 'saga', situation: 'dirty-reads' },
  },
  {
    id: 'pivot-transaction',
    name: { en: 'pivot transaction', fr: 'transaction pivot' },
    definition: {
      en: 'The last step of a saga that can be rejected, after which the remaining steps are retried until they succeed.',
      fr: 'Dernière étape d’une saga qui puisse être refusée, après laquelle les étapes restantes sont relancées jusqu’à ce qu’elles aboutissent.',
    },
    example: { pattern: 'saga', situation: 'roll-back' },
  },
]
