import type { Term } from '../../../pattern-api/term.ts'

export const terms: readonly Term[] = [
  {
    id: 'sharding',
    name: { en: 'sharding (horizontal partitioning)', fr: 'sharding (partitionnement horizontal)' },
    definition: {
      en: 'Splitting a data set across several machines, so that each machine stores and serves only some of the keys.',
      fr: 'Répartition d’un jeu de données sur plusieurs machines, dont chacune ne stocke et ne sert qu’une partie des clés.',
    },
    example: { pattern: 'sharding', situation: 'one-more' },
  },
  {
    id: 'shard',
    name: { en: 'shard', fr: 'shard' },
    definition: {
      en: 'One of the parts of a sharded data set, or the machine that stores that part.',
      fr: 'Une des parties d’un jeu de données partitionné, ou la machine qui stocke cette partie.',
    },
    example: { pattern: 'sharding', situation: 'one-is-down' },
  },
  {
    id: 'shard-key',
    name: { en: 'shard key', fr: 'clé de sharding' },
    definition: {
      en: 'The field of a record, such as a customer id, that determines which shard stores it.',
      fr: 'Champ d’un enregistrement, par exemple l’identifiant du client, qui détermine le shard où il est stocké.',
    },
    example: { pattern: 'sharding', situation: 'one-more' },
  },
  {
    id: 'hash-mod-n',
    name: { en: 'hash mod N', fr: 'hachage modulo N' },
    definition: {
      en: 'Choosing a key’s shard by dividing its hash by the number of shards, N, and taking the remainder.',
      fr: 'Choix du shard d’une clé d’après le reste de la division de son hash par le nombre de shards, N.',
    },
    example: { pattern: 'sharding', situation: 'one-more' },
  },
  {
    id: 'range-partitioning',
    name: { en: 'range partitioning', fr: 'partitionnement par plages' },
    definition: {
      en: 'Giving each shard a contiguous range of the sorted keys, so that neighbouring keys stay together.',
      fr: 'Attribution à chaque shard d’une plage continue de clés triées, si bien que les clés voisines restent ensemble.',
    },
    example: { pattern: 'sharding', situation: 'one-more' },
  },
  {
    id: 'consistent-hashing',
    name: { en: 'consistent hashing', fr: 'hachage cohérent (consistent hashing)' },
    definition: {
      en: 'Placing keys and nodes on a ring and giving each key to the next node, so that adding or removing a node moves few keys.',
      fr: 'Placement des clés et des nœuds sur un anneau, où chaque clé revient au nœud suivant, si bien qu’ajouter ou retirer un nœud déplace peu de clés.',
    },
    example: { pattern: 'sharding', situation: 'one-more-on-the-ring' },
  },
  {
    id: 'virtual-node',
    name: { en: 'virtual node (vnode)', fr: 'nœud virtuel (vnode)' },
    forms: ['nœuds virtuels'],
    definition: {
      en: 'One of the many points that a machine has on a hash ring, which together even out its share of the keys.',
      fr: 'Un des nombreux points qu’une machine occupe sur un anneau de hachage, afin d’équilibrer la répartition des clés.',
    },
    example: { pattern: 'sharding', situation: 'one-point-each' },
  },
  {
    id: 'jump-consistent-hash',
    name: { en: 'jump consistent hash', fr: 'jump consistent hash' },
    forms: ['jump hash'],
    definition: {
      en: 'A formula that maps a key to a shard number without any table, and moves few keys when a shard is added at the end.',
      fr: 'Formule qui associe une clé à un numéro de shard sans aucune table, et qui déplace peu de clés quand on ajoute un shard à la fin.',
    },
    example: { pattern: 'sharding', situation: 'not-the-last' },
  },
  {
    id: 'hash-slot',
    name: { en: 'hash slot', fr: 'slot de hachage (hash slot)' },
    forms: ['slots de hachage'],
    definition: {
      en: 'One of a fixed number of groups into which keys are hashed, and which is assigned to a shard as a whole.',
      fr: 'Un des groupes, en nombre fixe, entre lesquels le hachage répartit les clés, et que l’on attribue en bloc à un shard.',
    },
    example: { pattern: 'sharding', situation: 'ask-and-moved' },
  },
  {
    id: 'hash-tag',
    name: { en: 'hash tag', fr: 'hash tag' },
    definition: {
      en: 'In Redis Cluster, the part of a key between braces, which is hashed instead of the whole key so that related keys share a slot.',
      fr: 'Dans Redis Cluster, partie d’une clé entre accolades, hachée à la place de la clé entière pour que des clés liées partagent un slot.',
    },
    example: { pattern: 'sharding', situation: 'ask-and-moved' },
  },
  {
    id: 'shard-rebalancing',
    name: { en: 'rebalancing (resharding)', fr: 'rééquilibrage (resharding)' },
    forms: ['resharding'],
    definition: {
      en: 'Moving keys between shards after a shard has been added or removed.',
      fr: 'Déplacement de clés entre les shards après l’ajout ou le retrait d’un shard.',
    },
    example: { pattern: 'sharding', situation: 'one-more' },
  },
  {
    id: 'hot-key',
    name: { en: 'hot key', fr: 'clé chaude (hot key)' },
    forms: ['hot spot'],
    definition: {
      en: 'A key that receives so many requests that it overloads the machine that stores it.',
      fr: 'Clé qui reçoit tant de requêtes qu’elle surcharge la machine qui la stocke.',
    },
    example: { pattern: 'sharding', situation: 'hot-key' },
  },
  {
    id: 'cross-shard-query',
    name: { en: 'cross-shard query', fr: 'requête multi-shards' },
    definition: {
      en: 'A query that needs data from several shards, and so must contact each one and merge the results.',
      fr: 'Requête qui porte sur les données de plusieurs shards, et doit donc interroger chacun d’eux puis fusionner les résultats.',
    },
    example: { pattern: 'sharding', situation: 'one-more' },
  },
  {
    id: 'secondary-index',
    name: { en: 'secondary index', fr: 'index secondaire' },
    definition: {
      en: 'A structure that finds records by the value of a field other than their key.',
      fr: 'Structure qui permet de retrouver des enregistrements d’après la valeur d’un champ autre que leur clé.',
    },
    example: { pattern: 'scatter-gather', situation: 'the-slowest-decides' },
  },
  {
    id: 'local-secondary-index',
    name: { en: 'local secondary index', fr: 'index secondaire local' },
    forms: ['document-partitioned index'],
    definition: {
      en: 'An index that each shard keeps of its own records, so that a write touches one shard but a search queries them all.',
      fr: 'Index que chaque shard tient sur ses propres données : une écriture ne touche qu’un shard, mais une recherche les interroge tous.',
    },
    example: { pattern: 'scatter-gather', situation: 'the-slowest-decides' },
  },
  {
    id: 'global-secondary-index',
    name: { en: 'global secondary index', fr: 'index secondaire global' },
    forms: ['term-partitioned index'],
    definition: {
      en: 'An index that is sharded by the indexed value, so that a search queries one shard but a write may update several.',
      fr: 'Index réparti selon la valeur indexée : une recherche n’interroge qu’un shard, mais une écriture peut en modifier plusieurs.',
    },
    example: { pattern: 'two-phase-commit', situation: 'one-commit' },
  },
]
