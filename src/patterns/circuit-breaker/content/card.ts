import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'circuit-breaker',
  family: 'resilience',
  title: { en: 'Circuit breaker', fr: 'Circuit breaker (disjoncteur)' },
  summary: {
    en: 'Stops calling a failing service, so that callers fail fast and the service can recover. A few trial calls then check whether it is back.',
    fr: 'Suspend les appels à un service défaillant, pour ne plus l’attendre et le laisser se rétablir. Quelques appels de test vérifient ensuite son état.',
  },
  synonyms: [
    'fail fast',
    'fallback',
    'cascading failure',
    'half-open',
    'Resilience4j',
    'Hystrix',
    'opossum',
    'Polly',
    'disjoncteur',
    'coupe-circuit',
    'échec rapide',
    'repli',
    'panne en cascade',
    'semi-ouvert',
    'demi-ouvert',
    'reliability',
    'fiabilité',
    'disjoncteur adaptatif',
    'disjoncteur manuel',
    'disjoncteur temporisé',
    'compteur d’erreurs',
    'jauge d’erreur',
  ],
  symptoms: [
    {
      says: { en: 'One slow service takes down all the others', fr: 'Un service lent fait tomber tous les autres' },
      situation: 'cascade',
    },
    {
      says: {
        en: 'Calls are rejected although the service is healthy',
        fr: 'Des appels sont rejetés alors que le service fonctionne',
      },
      situation: 'false-positive',
    },
  ],
}
