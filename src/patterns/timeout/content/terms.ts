import type { Term } from '../../../pattern-api/term.ts'

export const terms: readonly Term[] = [
  {
    id: 'per-hop-timeout',
    name: { en: 'per-hop timeout', fr: 'timeout par appel' },
    definition: {
      en: 'A timeout that covers one call in a chain, and is set independently of the other calls.',
      fr: 'Timeout qui porte sur un seul appel d’une chaîne, et qui est fixé indépendamment des autres.',
    },
    example: { pattern: 'timeout', situation: 'one-slow-answer' },
  },
  {
    id: 'deadline-propagation',
    name: { en: 'deadline propagation', fr: 'propagation de la deadline' },
    definition: {
      en: 'Passing a request’s remaining time along with every call, so that all servers stop when the client does.',
      fr: 'Transmission, à chaque appel, du temps qui reste à une requête, pour que tous les serveurs s’arrêtent en même temps que le client.',
    },
    example: { pattern: 'timeout', situation: 'all-stop-together' },
  },
  {
    id: 'time-budget',
    name: { en: 'time budget', fr: 'budget de temps' },
    definition: {
      en: 'The time that a request has left before its deadline.',
      fr: 'Temps qui reste à une requête avant sa deadline.',
    },
    example: { pattern: 'timeout', situation: 'all-stop-together' },
  },
  {
    id: 'cancellation',
    name: { en: 'cancellation', fr: 'annulation' },
    definition: {
      en: 'Stopping the work on a request whose result is no longer needed.',
      fr: 'Arrêt du traitement d’une requête dont le résultat n’est plus attendu.',
    },
    example: { pattern: 'timeout', situation: 'all-stop-together' },
  },
  {
    id: 'wasted-work',
    name: { en: 'wasted work', fr: 'travail inutile' },
    definition: {
      en: 'Server time spent on a request that its client has already abandoned.',
      fr: 'Temps qu’un serveur consacre à une requête que son client a déjà abandonnée.',
    },
    example: { pattern: 'timeout', situation: 'one-slow-answer' },
  },
  {
    id: 'unknown-outcome',
    name: { en: 'unknown outcome', fr: 'résultat indéterminé' },
    definition: {
      en: 'The result of a request that got no response: it may or may not have been executed.',
      fr: 'Résultat d’une requête restée sans réponse : elle a pu être exécutée ou non.',
    },
    example: { pattern: 'timeout', situation: 'done-and-not-known' },
  },
]
