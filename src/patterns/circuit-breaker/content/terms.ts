import type { Term } from '../../../pattern-api/term.ts'

export const terms: readonly Term[] = [
  {
    id: 'circuit-breaker',
    name: { en: 'circuit breaker', fr: 'circuit breaker (disjoncteur)' },
    forms: ['disjoncteur'],
    definition: {
      en: 'A component that stops calls to a failing service for a while, then tests the service before letting calls through again.',
      fr: 'Composant qui suspend un temps les appels à un service défaillant, puis teste ce service avant de les laisser repasser.',
    },
    example: { pattern: 'circuit-breaker', situation: 'outage' },
  },
  {
    id: 'half-open',
    name: { en: 'half-open', fr: 'semi-ouvert (half-open)' },
    definition: {
      en: 'The state in which a circuit breaker lets a few trial calls through, to decide whether to close or to reopen.',
      fr: 'État dans lequel un disjoncteur laisse passer quelques appels de test, pour décider s’il se referme ou se rouvre.',
    },
    example: { pattern: 'circuit-breaker', situation: 'half-open' },
  },
  {
    id: 'breaker-probe',
    name: { en: 'probe (circuit breaker)', fr: 'appel de test (sonde)' },
    forms: ['trial call', 'appels de test'],
    definition: {
      en: 'A call that a half-open circuit breaker lets through to check whether the service has recovered.',
      fr: 'Appel qu’un disjoncteur semi-ouvert laisse passer pour vérifier si le service est rétabli.',
    },
    example: { pattern: 'circuit-breaker', situation: 'half-open' },
  },
  {
    id: 'failure-rate-threshold',
    name: { en: 'failure rate threshold', fr: 'seuil de taux d’échec' },
    definition: {
      en: 'The percentage of failures among recent calls at which a circuit breaker opens.',
      fr: 'Pourcentage d’échecs parmi les derniers appels à partir duquel un disjoncteur s’ouvre.',
    },
    example: { pattern: 'circuit-breaker', situation: 'outage' },
  },
  {
    id: 'breaker-sliding-window',
    name: { en: 'sliding window (circuit breaker)', fr: 'fenêtre glissante (disjoncteur)' },
    definition: {
      en: 'The most recent calls, over which a circuit breaker computes its failure rate.',
      fr: 'Ensemble des appels les plus récents, sur lequel un disjoncteur calcule son taux d’échec.',
    },
    example: { pattern: 'circuit-breaker', situation: 'outage' },
  },
  {
    id: 'slow-call',
    name: { en: 'slow call', fr: 'appel lent' },
    forms: ['appels lents'],
    definition: {
      en: 'A call that takes longer than a set duration, and that can count against a service even if it succeeds.',
      fr: 'Appel qui dépasse une durée fixée et qui peut contribuer à ouvrir le disjoncteur même s’il réussit.',
    },
    example: { pattern: 'circuit-breaker', situation: 'false-positive' },
  },
  {
    id: 'fallback',
    name: { en: 'fallback', fr: 'fallback (solution de repli)' },
    forms: ['solution de repli'],
    definition: {
      en: 'A substitute result, such as a cached or default value, that a caller uses when a call fails or is rejected.',
      fr: 'Résultat de remplacement, par exemple une valeur en cache ou par défaut, qu’un appelant utilise quand un appel échoue ou est rejeté.',
    },
    example: { pattern: 'circuit-breaker', situation: 'cascade-stopped' },
  },
]
