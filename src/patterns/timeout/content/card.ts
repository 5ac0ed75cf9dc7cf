import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'timeout',
  family: 'resilience',
  title: { en: 'Timeout', fr: 'Timeout' },
  summary: {
    en: 'Limits how long a caller waits for a response. Passing the deadline along the call chain also stops work that is no longer needed.',
    fr: 'Limite l’attente d’une réponse. Transmise le long de la chaîne d’appels, la deadline arrête aussi le travail devenu inutile.',
  },
  synonyms: [
    'deadline',
    'deadline propagation',
    'deadline exceeded',
    'cancellation',
    'time limit',
    'gRPC',
    'grpc-timeout',
    'context.WithTimeout',
    '504 Gateway Timeout',
    'timeout',
    'délai d’attente',
    'délai d’expiration',
    'délai dépassé',
    'date limite',
    'annulation',
    'temporisation',
  ],
  symptoms: [
    {
      says: {
        en: 'The servers are busy, but every request times out',
        fr: 'Les serveurs sont occupés, mais toutes les requêtes expirent',
      },
      situation: 'one-slow-answer',
    },
    {
      says: {
        en: 'Everything hangs after a brief outage',
        fr: 'Tout reste bloqué après une courte panne',
      },
      situation: 'waiting-for-ever',
    },
    {
      says: {
        en: 'The request timed out, but was executed anyway',
        fr: 'La requête a expiré, mais a quand même été exécutée',
      },
      situation: 'done-and-not-known',
    },
  ],
}
