// The parameters. Times are about a tenth of Kafka’s defaults, so that their effects can be watched.

import type { SettingsOf } from '../../pattern-api/parameter.ts'
import { choice, jitter, latency, number, requestRate, safeguard, toggle } from '../../pattern-parts/parameters.ts'
import { consuming, keys } from './content/clientParameters.ts'

const sizes = [
  number('partitions', null, [1, 24], 3, {
    title: { en: 'Partitions', fr: 'Partitions' },
    help: {
      en: 'The number of partitions in the topic. It limits how many consumers in a group can work in parallel.',
      fr: 'Nombre de partitions du topic. Il limite le nombre de consommateurs d’un groupe qui peuvent travailler en parallèle.',
    },
    // With another number, a record gets another leader, which the fault may spare.
    isNoRemedyFor: 'violations',
  }),
  number('brokers', 'nodes', [1, 7], 3, {
    title: { en: 'Brokers', fr: 'Brokers' },
    help: {
      en: 'The number of servers that store the partitions.',
      fr: 'Nombre de serveurs qui stockent les partitions.',
    },
  }),
  number('replicationFactor', null, [1, 5], 3, {
    title: { en: 'Replication factor', fr: 'Facteur de réplication' },
    help: {
      en: 'The number of copies (replicas) of each partition, each on a different broker. One replica, the leader, receives the writes. The other replicas, called followers, copy the leader’s records.',
      fr: 'Nombre de copies (réplicas) de chaque partition, chacune sur un broker différent. L’un des réplicas, le leader, reçoit les écritures. Les autres, appelés followers, copient ses messages.',
    },
  }),
  number('producers', 'nodes', [1, 6], 2, {
    title: { en: 'Producers', fr: 'Producteurs' },
    help: {
      en: 'The number of clients that write records to the topic. All records with the same key come from the same producer.',
      fr: 'Nombre de clients qui écrivent des messages dans le topic. Tous les messages d’une même clé viennent du même producteur.',
    },
  }),
  number('groups', null, [1, 3], 2, {
    title: { en: 'Consumer groups', fr: 'Groupes de consommateurs' },
    help: {
      en: 'The number of applications that read the topic. Each one is a group of consumers that reads every record, at its own pace.',
      fr: 'Nombre d’applications qui lisent le topic. Chacune forme un groupe de consommateurs, qui lit tous les messages, à son propre rythme.',
    },
  }),
  number('consumers', 'nodes', [1, 16], 2, {
    title: { en: 'Consumers per group', fr: 'Consommateurs par groupe' },
    help: {
      en: 'The number of consumers that share the partitions within each group.',
      fr: 'Nombre de consommateurs qui se partagent les partitions dans chaque groupe.',
    },
  }),
]

const durability = [
  choice(
    'acks',
    {
      '0': { en: 'acks=0 (none)', fr: 'acks=0 (aucun)' },
      '1': { en: 'acks=1 (leader)', fr: 'acks=1 (le leader)' },
      all: { en: 'acks=all (in-sync replicas)', fr: 'acks=all (réplicas synchronisés)' },
    },
    'all',
    {
      safeguard: true,
      title: { en: 'Acknowledgements (acks)', fr: 'Acquittements (acks)' },
      help: {
        en: 'The producer waits for no acknowledgement (0), for the leader’s (1), or until all in-sync replicas have its record (all). With 0 or 1, a crash of the leader can lose records.',
        fr: 'Le producteur n’attend aucun acquittement (0), attend celui du leader (1), ou attend que tous les réplicas synchronisés aient son message (all). Avec 0 ou 1, un crash du leader peut faire perdre des messages.',
      },
    },
  ),
  number('minInsyncReplicas', null, [1, 5], 2, {
    safeguard: true,
    title: { en: 'Minimum in-sync replicas', fr: 'Minimum de réplicas synchronisés' },
    help: {
      en: 'With acks=all, the leader rejects records if fewer replicas are in sync, itself included (min.insync.replicas). At 1, an acknowledged record may have a single copy, and be lost with it.',
      fr: 'Avec acks=all, le leader rejette les messages s’il y a moins de réplicas à jour, lui compris (min.insync.replicas). À 1, un message acquitté peut n’avoir qu’une copie, et disparaître avec elle.',
    },
  }),
  toggle('uncleanLeaderElection', false, {
    safeguard: true,
    isUnsafeWhenOn: true,
    title: { en: 'Unclean leader election', fr: 'Élection d’un réplica hors ISR' },
    help: {
      en: 'If on, an out-of-date replica may become leader when no other is left (unclean.leader.election.enable). The partition is available again, but the records that this replica lacks are lost.',
      fr: 'Si l’option est activée, un réplica en retard peut devenir leader faute de mieux (unclean.leader.election.enable). La partition redevient disponible, mais les messages qui manquent à ce réplica sont perdus.',
    },
  }),
  number('flushInterval', 'ms', [0, 30_000], 1000, {
    title: { en: 'Flush interval', fr: 'Intervalle d’écriture sur disque' },
    help: {
      en: 'How often a broker writes new records from memory to disk. In a crash, it loses the records that are still only in memory. At 0, it writes each record to disk before it responds.',
      fr: 'Temps entre deux écritures sur le disque. Lors d’un crash, un broker perd les messages qui ne sont encore qu’en mémoire. À 0, il écrit chaque message sur le disque avant de répondre.',
    },
  }),
  number('retentionRecords', null, [64, 10_000], 1000, {
    title: { en: 'Retention (records)', fr: 'Rétention (en messages)' },
    help: {
      en: 'The number of records that a partition keeps. Older records are deleted 32 at a time, even if they have not been read. Kafka sets this limit in bytes (retention.bytes).',
      fr: 'Nombre de messages que conserve une partition. Les plus anciens sont supprimés par blocs de 32, même s’ils n’ont pas été lus. Kafka exprime cette limite en octets (retention.bytes).',
    },
  }),
  number('retentionTime', 's', [0, 3600], 0, {
    title: { en: 'Retention (time)', fr: 'Rétention (en durée)' },
    help: {
      en: 'How long a partition keeps a record (retention.ms). At 0, there is no time limit.',
      fr: 'Durée de conservation d’un message dans une partition (retention.ms). À 0, cette durée est illimitée.',
    },
    zeroMeans: { en: 'no limit', fr: 'sans limite' },
  }),
  safeguard('enableIdempotence', {
    title: { en: 'Idempotent producer', fr: 'Producteur idempotent' },
    help: {
      en: 'The producer numbers its records (enable.idempotence), which works only with acks=all. If off, a record that it resends can be appended twice, or out of order.',
      fr: 'Le producteur numérote ses messages (enable.idempotence), ce qui ne fonctionne qu’avec acks=all. Sinon, un message renvoyé peut être ajouté deux fois, ou dans le désordre.',
    },
  }),
]

const times = [
  number('heartbeatInterval', 'ms', [50, 5000], 500, {
    title: { en: 'Heartbeat interval', fr: 'Intervalle des heartbeats' },
    help: {
      en: 'How often brokers and consumers tell the controller that they are alive (broker.heartbeat.interval.ms for brokers, heartbeat.interval.ms for consumers). Here, consumers commit their offsets at the same interval.',
      fr: 'Temps entre deux heartbeats, les signaux par lesquels les brokers et les consommateurs montrent au contrôleur qu’ils sont en vie (broker.heartbeat.interval.ms pour les brokers, heartbeat.interval.ms pour les consommateurs). Ici, les consommateurs valident leurs offsets au même rythme.',
    },
  }),
  number('sessionTimeout', 'ms', [50, 60_000], 2000, {
    title: { en: 'Session timeout', fr: 'Timeout de session' },
    help: {
      en: 'How long the controller waits for a heartbeat from a broker (broker.session.timeout.ms) or a consumer (session.timeout.ms). After that, it assumes that the node has crashed.',
      fr: 'Durée pendant laquelle le contrôleur attend le heartbeat d’un broker (broker.session.timeout.ms) ou d’un consommateur (session.timeout.ms). Passé ce délai, il considère que ce nœud est en panne.',
    },
  }),
  number('replicaLagTimeMax', 'ms', [50, 60_000], 1500, {
    title: { en: 'Max replica lag', fr: 'Retard maximal d’un réplica' },
    help: {
      en: 'How long a follower may stay behind its leader (replica.lag.time.max.ms). After that, it no longer counts as in sync, and the leader stops waiting for it.',
      fr: 'Durée pendant laquelle un follower peut rester en retard sur son leader (replica.lag.time.max.ms). Passé ce délai, il n’est plus considéré comme synchronisé, et le leader cesse de l’attendre.',
    },
  }),
  number('requestTimeout', 'ms', [50, 60_000], 1000, {
    title: { en: 'Request timeout', fr: 'Timeout des requêtes' },
    help: {
      en: 'How long a node waits for a response before it sends its request again (request.timeout.ms for producers and consumers).',
      fr: 'Durée pendant laquelle un nœud attend une réponse avant de renvoyer sa requête (request.timeout.ms pour les producteurs et les consommateurs).',
    },
  }),
  number('deliveryTimeout', 'ms', [50, 120_000], 10_000, {
    title: { en: 'Delivery timeout', fr: 'Timeout de livraison' },
    help: {
      en: 'How long a producer keeps retrying a record before it gives up (delivery.timeout.ms).',
      fr: 'Durée pendant laquelle un producteur réessaie d’envoyer un message avant d’abandonner (delivery.timeout.ms).',
    },
  }),
]

export const parameters = [
  ...sizes,
  ...keys,
  ...durability,
  ...consuming,
  ...times,
  requestRate(12, 1000),
  latency(10),
  jitter(2),
]

export type LogSettings = SettingsOf<typeof parameters>
