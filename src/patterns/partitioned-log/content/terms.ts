import type { Term } from '../../../pattern-api/term.ts'

export const terms: readonly Term[] = [
  {
    id: 'kafka-broker',
    name: { en: 'broker (Kafka)', fr: 'broker (Kafka)' },
    definition: {
      en: 'A Kafka server, which stores partitions and handles the requests of producers and consumers.',
      fr: 'Serveur Kafka, qui stocke des partitions et répond aux requêtes des producteurs et des consommateurs.',
    },
    example: { pattern: 'partitioned-log', situation: 'two-groups' },
  },
  {
    id: 'kafka-producer',
    name: { en: 'producer (Kafka)', fr: 'producteur (Kafka)' },
    definition: {
      en: 'A client that appends records to the partitions of a topic.',
      fr: 'Client qui ajoute des messages aux partitions d’un topic.',
    },
    example: { pattern: 'partitioned-log', situation: 'two-groups' },
  },
  {
    id: 'kafka-consumer',
    name: { en: 'consumer (Kafka)', fr: 'consommateur (Kafka)' },
    definition: {
      en: 'A client that reads and processes the records of the partitions assigned to it.',
      fr: 'Client qui lit et traite les messages des partitions qui lui sont attribuées.',
    },
    example: { pattern: 'partitioned-log', situation: 'two-groups' },
  },
  {
    id: 'kafka-partition',
    name: { en: 'partition (Kafka)', fr: 'partition (Kafka)' },
    definition: {
      en: 'One of the ordered, append-only logs into which a topic is split.',
      fr: 'Partie d’un topic, stockée sous la forme d’un journal ordonné où chaque nouveau message s’ajoute à la fin.',
    },
    example: { pattern: 'partitioned-log', situation: 'two-groups' },
  },
  {
    id: 'kafka-partition-key',
    name: { en: 'partition key (Kafka)', fr: 'clé de partitionnement (Kafka)' },
    definition: {
      en: 'The field of a record whose hash selects its partition, so that records with the same key stay in order.',
      fr: 'Champ d’un message dont le hachage détermine la partition, si bien que les messages de même clé restent dans l’ordre.',
    },
    example: { pattern: 'partitioned-log', situation: 'hot-key' },
  },
  {
    id: 'offset',
    name: { en: 'offset', fr: 'offset' },
    definition: {
      en: 'The position of a record in its partition, counted from 0.',
      fr: 'Position d’un message dans sa partition, comptée à partir de 0.',
    },
    example: { pattern: 'partitioned-log', situation: 'two-groups' },
  },
  {
    id: 'committed-offset',
    name: { en: 'committed offset', fr: 'offset validé (curseur)' },
    forms: ['offset commit', 'offsets validés', 'commit d’offset'],
    definition: {
      en: 'The position that a consumer group saves so that it can resume reading a partition after a crash or a rebalance.',
      fr: 'Position qu’un groupe de consommateurs enregistre pour savoir où reprendre la lecture d’une partition après un crash ou un rebalance.',
    },
    example: { pattern: 'partitioned-log', situation: 'duplicates' },
  },
  {
    id: 'consumer-group',
    name: { en: 'consumer group', fr: 'groupe de consommateurs (consumer group)' },
    forms: ['groupes de consommateurs', 'groupe de consommation'],
    definition: {
      en: 'A set of consumers that share the partitions of a topic, so that each partition is read by only one of them.',
      fr: 'Ensemble de consommateurs qui se répartissent les partitions d’un topic, chacune n’étant lue que par l’un d’eux.',
    },
    example: { pattern: 'partitioned-log', situation: 'scale-out' },
  },
  {
    id: 'consumer-lag',
    name: { en: 'consumer lag', fr: 'lag (retard du consommateur)' },
    definition: {
      en: 'The number of records between a group’s committed offset and the end of the partition, or the age of the oldest of them.',
      fr: 'Nombre de messages entre l’offset validé d’un groupe et la fin de la partition, ou âge du plus ancien de ces messages.',
    },
    example: { pattern: 'partitioned-log', situation: 'overload' },
  },
  {
    id: 'kafka-rebalance',
    name: { en: 'rebalance (consumer group)', fr: 'rebalance (rééquilibrage d’un groupe)' },
    definition: {
      en: 'The reassignment of a group’s partitions after a consumer joins, leaves or fails.',
      fr: 'Réattribution des partitions d’un groupe après l’arrivée, le départ ou la panne d’un consommateur.',
    },
    example: { pattern: 'partitioned-log', situation: 'rebalance' },
  },
  {
    id: 'kafka-retention',
    name: { en: 'retention (Kafka)', fr: 'rétention (Kafka)' },
    definition: {
      en: 'The age or size limit beyond which a partition deletes its oldest records, whether or not they have been read.',
      fr: 'Limite d’âge ou de taille au-delà de laquelle une partition supprime ses messages les plus anciens, lus ou non.',
    },
    example: { pattern: 'partitioned-log', situation: 'retention' },
  },
  {
    id: 'acks',
    name: { en: 'acks', fr: 'acks' },
    definition: {
      en: 'The producer setting that says which replicas must have a record before it is acknowledged: none (0), the leader (1) or every in-sync replica (all).',
      fr: 'Réglage du producteur qui indique quels réplicas doivent avoir un message avant son acquittement : aucun (0), le leader (1) ou tous les réplicas synchronisés (all).',
    },
    example: { pattern: 'partitioned-log', situation: 'acks-one' },
  },
  {
    id: 'in-sync-replicas',
    name: { en: 'in-sync replicas (ISR)', fr: 'ISR (réplicas synchronisés)' },
    definition: {
      en: 'The leader of a partition and the followers that are keeping up with it.',
      fr: 'Ensemble formé du leader d’une partition et des followers qui ne sont pas en retard sur lui.',
    },
    example: { pattern: 'partitioned-log', situation: 'too-few-replicas' },
  },
  {
    id: 'high-watermark',
    name: { en: 'high watermark', fr: 'high watermark (limite des messages lisibles)' },
    definition: {
      en: 'The offset that marks how far consumers can read, because every in-sync replica has copied the records before it.',
      fr: 'Offset qui indique jusqu’où les consommateurs peuvent lire, car tous les réplicas synchronisés ont copié les messages qui le précèdent.',
    },
    example: { pattern: 'partitioned-log', situation: 'acks-one' },
  },
  {
    id: 'unclean-leader-election',
    name: { en: 'unclean leader election', fr: 'unclean leader election (élection d’un réplica hors ISR)' },
    definition: {
      en: 'The choice of an out-of-date replica as leader, which restores availability but can lose acknowledged records.',
      fr: 'Élection qui désigne comme leader un réplica en retard, et rétablit ainsi la disponibilité au risque de perdre des messages acquittés.',
    },
    example: { pattern: 'partitioned-log', situation: 'unclean-election' },
  },
  {
    id: 'kafka-controller',
    name: { en: 'controller (Kafka)', fr: 'contrôleur (Kafka)' },
    definition: {
      en: 'The node that tracks which brokers are alive and chooses the leader of each partition.',
      fr: 'Nœud qui surveille les brokers et désigne le leader de chaque partition.',
    },
    example: { pattern: 'partitioned-log', situation: 'leader-dies' },
  },
  {
    id: 'kraft',
    name: { en: 'KRaft', fr: 'KRaft' },
    definition: {
      en: 'The variant of Raft that Kafka’s controllers use to replicate their decisions, in place of ZooKeeper.',
      fr: 'Variante de Raft que les contrôleurs de Kafka utilisent pour répliquer leurs décisions, à la place de ZooKeeper.',
    },
    example: { pattern: 'partitioned-log', situation: 'leader-dies' },
  },
]
