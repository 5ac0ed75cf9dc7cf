import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'saga',
  family: 'transactions',
  title: { en: 'Saga', fr: 'Saga' },
  summary: {
    en: 'Splits a transaction across services into a sequence of local transactions. If one step fails, compensating transactions undo the earlier steps.',
    fr: 'Remplace une transaction distribuée par une suite de transactions locales, une par service. Si une étape échoue, des transactions de compensation annulent les précédentes.',
  },
  synonyms: [
    'long-lived transaction',
    'compensation',
    'compensating transaction',
    'orchestration',
    'choreography',
    'process manager',
    'workflow',
    'Camunda',
    'Temporal',
    'backward recovery',
    'Garcia-Molina',
    'microservices',
    'eventual consistency',
    'dirty read',
    'transaction compensatrice',
    'transaction distribuée',
    'chorégraphie',
    'orchestrateur',
    'cohérence des données',
    'lecture sale',
    'échec et compensation',
  ],
  symptoms: [
    { says: { en: 'An order is left half finished', fr: 'Une commande reste inachevée' }, situation: 'forgotten' },
    { says: { en: 'A customer is charged twice', fr: 'Un client est débité deux fois' }, situation: 'charged-twice' },
    {
      says: { en: 'A lost event stalls a workflow', fr: 'Un événement perdu bloque un processus' },
      situation: 'lost-event',
    },
  ],
}
