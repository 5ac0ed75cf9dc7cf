import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'sharding',
  family: 'data',
  title: { en: 'Sharding', fr: 'Sharding (partitionnement)' },
  summary: {
    en: 'Splits data across several machines by key. The choice of strategy decides how much data must move when you add a machine.',
    fr: 'Répartit les données sur plusieurs machines selon leur clé. La stratégie choisie détermine le volume à déplacer quand on ajoute une machine.',
  },
  synonyms: [
    'sharding',
    'partitioning',
    'consistent hashing',
    'hash ring',
    'virtual nodes',
    'jump hash',
    'hash slots',
    'rebalancing',
    'resharding',
    'hot key',
    'Redis Cluster',
    'MongoDB',
    'memcached',
    'Vitess',
    'services partitionnés',
    'partitionnement',
    'hachage cohérent',
    'anneau de hachage',
    'nœuds virtuels',
    'rééquilibrage',
    'clé chaude',
    'réplication et sharding',
  ],
  symptoms: [
    {
      says: {
        en: 'We added a cache server, and most keys went missing',
        fr: 'Après l’ajout d’un serveur de cache, la plupart des clés sont introuvables',
      },
      situation: 'not-there-yet',
    },
    {
      says: {
        en: 'One shard is overloaded, and adding shards doesn’t help',
        fr: 'Un shard est surchargé, et en ajouter ne change rien',
      },
      situation: 'hot-key',
    },
  ],
}
