// A guide is a short lesson that compares related patterns, and helps to choose one. The interface calls it a comparison,
// a word that the code keeps for two runs side by side. Its text is in the folder named after its id.

import type { Family } from '../../../pattern-api/definePattern.ts'
import type { GUIDE_IDS } from '../../../runs/links/lessonIds.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'

export interface Guide {
  readonly id: (typeof GUIDE_IDS)[number]
  /** The family under which the catalogue lists it. */
  readonly family: Family
  /** The patterns that it compares. Their lessons link to it. */
  readonly patterns: readonly string[]
  readonly title: LocalizedText
  readonly summary: LocalizedText
  /** Search terms in both languages, beyond those of the title. */
  readonly keywords: string
}

export const guides: readonly Guide[] = [
  {
    id: 'choosing-resilience',
    family: 'resilience',
    patterns: ['timeout', 'retry', 'circuit-breaker', 'bulkhead', 'rate-limiter', 'load-shedding'],
    title: {
      en: 'Timeout, retry, breaker, bulkhead, rate limiter or shedding?',
      fr: 'Timeout, retry, disjoncteur, bulkhead, rate limiter ou délestage ?',
    },
    summary: {
      en: 'Four patterns protect a caller from the services that it calls, and two protect a service from its callers.',
      fr: 'Quatre patterns protègent un appelant des services qu’il appelle, et deux protègent un service de ses appelants.',
    },
    keywords: 'circuit load limiting throttling resilience limiteur débit cloisonnement',
  },
  {
    id: 'choosing-consensus',
    family: 'coordination',
    patterns: ['consensus', 'paxos', 'byzantine-agreement'],
    title: { en: 'Raft, Paxos or PBFT?', fr: 'Raft, Paxos ou PBFT ?' },
    summary: {
      en: 'All three make nodes agree. The choice depends on whether a faulty node only stops, or can also lie.',
      fr: 'Tous trois mettent des nœuds d’accord. Tout dépend de ce que fait un nœud défaillant : s’arrêter, ou aussi mentir.',
    },
    keywords: 'consensus byzantine byzantin BFT',
  },
  {
    id: 'choosing-messaging',
    family: 'messaging',
    patterns: ['message-queue', 'publish-subscribe', 'partitioned-log'],
    title: { en: 'Queue, pub-sub or log?', fr: 'File de messages, pub-sub ou journal ?' },
    summary: {
      en: 'All three carry messages through a broker. They differ in who receives a message, and in how long it is kept.',
      fr: 'Tous trois font passer les messages par un broker. Ils diffèrent par les destinataires d’un message, et par sa durée de conservation.',
    },
    keywords:
      'pubsub publish subscribe topic partitioned Kafka RabbitMQ MQTT attente publication abonnement partitionné',
  },
  {
    id: 'choosing-transactions',
    family: 'transactions',
    patterns: ['two-phase-commit', 'saga', 'transactional-outbox'],
    title: { en: 'Two-phase commit, saga or outbox?', fr: 'Validation en deux phases, saga ou outbox ?' },
    summary: {
      en: 'One operation must change several systems. You can lock them all, undo what was done, or notify them reliably.',
      fr: 'Une opération doit modifier plusieurs systèmes. On peut tous les verrouiller, compenser ce qui a été fait, ou les prévenir de façon fiable.',
    },
    keywords: '2PC transactional transactionnelle',
  },
  {
    id: 'choosing-replication',
    family: 'replication',
    patterns: ['leader-follower', 'multi-leader', 'quorum-store', 'chain-replication'],
    title: { en: 'Which kind of replication?', fr: 'Quel type de réplication ?' },
    summary: {
      en: 'One leader, several, none, or a chain. The choice decides who accepts a write, and what a failure does to it.',
      fr: 'Un leader, plusieurs, aucun, ou une chaîne. Ce choix détermine qui accepte une écriture, et ce qu’elle devient en cas de panne.',
    },
    keywords: 'single leader follower multi leaderless quorum chain master slave maître esclave sans chaîne',
  },
  {
    id: 'choosing-integration',
    family: 'edge',
    patterns: ['api-gateway', 'backend-for-frontend', 'api-composition', 'sidecar'],
    title: { en: 'Gateway, BFF, composition or sidecar?', fr: 'Gateway, BFF, composition ou sidecar ?' },
    summary: {
      en: 'All four stand between a caller and a service. They differ in where they run, and in whose work they take over.',
      fr: 'Tous quatre s’intercalent entre un appelant et un service. Ils diffèrent par leur emplacement, et par le travail qu’ils prennent en charge.',
    },
    keywords: 'API backend frontend aggregator service mesh passerelle agrégateur',
  },
]
