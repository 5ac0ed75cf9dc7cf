import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'cap',
  family: 'replication',
  title: { en: 'CAP theorem', fr: 'Théorème CAP' },
  summary: {
    en: 'When the network splits, a replicated system must choose between consistent responses and staying available.',
    fr: 'Quand le réseau est coupé en deux, un système répliqué doit choisir entre des réponses cohérentes et la disponibilité.',
  },
  synonyms: [
    'CP',
    'AP',
    'CA',
    'PACELC',
    'Brewer',
    'Gilbert and Lynch',
    'consistency or availability',
    'two of three',
    'partition tolerance',
    'network partition',
    'linearizable',
    'high availability',
    'ATM',
    'MongoDB',
    'cohérence ou disponibilité',
    'deux sur trois',
    'tolérance au partitionnement',
    'linéarisable',
    'CASPaxos',
  ],
  symptoms: [
    {
      says: {
        en: 'Two sites lost contact, and now their data differs',
        fr: 'Deux sites ont perdu le contact, et leurs données diffèrent',
      },
      situation: 'both-go-on',
    },
    {
      says: {
        en: 'The database is up, but refuses writes',
        fr: 'La base de données fonctionne, mais refuse les écritures',
      },
      situation: 'only-one-goes-on',
    },
  ],
}
