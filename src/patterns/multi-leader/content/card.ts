import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'multi-leader',
  family: 'replication',
  title: { en: 'Multi-leader replication', fr: 'Réplication multi-maître' },
  summary: {
    en: 'Each site has its own leader, which accepts writes without consulting the others. Conflicting writes must be resolved later.',
    fr: 'Chaque site a son propre leader, qui accepte les écritures sans consulter les autres. Les conflits sont résolus après coup.',
  },
  synonyms: [
    'multi-master',
    'active-active',
    'master-master',
    'bidirectional replication',
    'geo-replication',
    'CRDT',
    'conflict resolution',
    'last write wins',
    'LWW',
    'PN-counter',
    'OR-set',
    'version vector',
    'clock skew',
    'CouchDB',
    'Riak',
    'Galera',
    'BDR',
    'Redis Active-Active',
    'DynamoDB global tables',
    'offline first',
    'multi-maître',
    'maître-maître',
    'actif-actif',
    'résolution de conflits',
    'dernière écriture',
    'horloge',
  ],
  symptoms: [
    {
      says: {
        en: 'My change was saved, and now it is gone',
        fr: 'Ma modification était enregistrée, mais elle a disparu',
      },
      situation: 'two-names',
    },
    {
      says: {
        en: 'An older change overwrote a newer one',
        fr: 'Une ancienne modification en a écrasé une plus récente',
      },
      situation: 'clock-ahead',
    },
    {
      says: {
        en: 'Two sites keep showing different data',
        fr: 'Deux sites affichent durablement des données différentes',
      },
      situation: 'never-compared',
    },
  ],
}
