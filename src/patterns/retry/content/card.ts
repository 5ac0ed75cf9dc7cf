import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'retry',
  family: 'resilience',
  title: { en: 'Retry', fr: 'Retry (nouvelle tentative)' },
  summary: {
    en: 'Sends a request again when it fails. Retries hide brief failures, but they can overwhelm a service that is already struggling.',
    fr: 'Renvoie une requête qui a échoué. Cela masque les pannes brèves, mais peut achever un service surchargé.',
  },
  synonyms: [
    'retries',
    'retry storm',
    'retry budget',
    'backoff',
    'exponential backoff',
    'jitter',
    'metastable failure',
    'thundering herd',
    'Tenacity',
    'Polly',
    'Resilience4j',
    'Finagle',
    'nouvelle tentative',
    'réessayer',
    'réessai',
    'tempête de réessais',
    'temporisation exponentielle',
    'défaillance métastable',
    'tempête de retries',
  ],
  symptoms: [
    {
      says: {
        en: 'The service stays down after a traffic spike',
        fr: 'Le service reste en panne après un pic de trafic',
      },
      situation: 'rush-without-budget',
    },
    {
      says: { en: 'One click, two orders', fr: 'Un clic, deux commandes' },
      situation: 'ordered-twice',
    },
  ],
}
