import type { Term } from '../../../pattern-api/term.ts'

export const terms: readonly Term[] = [
  {
    id: 'scatter-gather',
    name: { en: 'scatter-gather', fr: 'scatter-gather (diffusion puis agrégation)' },
    definition: {
      en: 'Sending a request to many servers in parallel and combining their results into one response.',
      fr: 'Envoi d’une requête à de nombreux serveurs en parallèle, suivi de l’agrégation de leurs résultats en une seule réponse.',
    },
    example: { pattern: 'scatter-gather', situation: 'the-slowest-decides' },
  },
  {
    id: 'tail-latency',
    name: { en: 'tail latency', fr: 'tail latency (latence de queue de distribution)' },
    definition: {
      en: 'The latency of the slowest few requests, usually measured at a high percentile such as p99.',
      fr: 'Latence des quelques requêtes les plus lentes, mesurée en général à un percentile élevé comme le p99.',
    },
    example: { pattern: 'scatter-gather', situation: 'a-hundred-leaves' },
  },
  {
    id: 'tail-latency-amplification',
    name: { en: 'tail latency amplification', fr: 'amplification de la tail latency' },
    definition: {
      en: 'The tendency of rare slow calls to delay most requests when each request depends on many calls.',
      fr: 'Phénomène par lequel de rares appels lents retardent la plupart des requêtes quand chacune dépend de nombreux appels.',
    },
    example: { pattern: 'scatter-gather', situation: 'a-hundred-leaves' },
  },
  {
    id: 'straggler',
    name: { en: 'straggler', fr: 'retardataire (straggler)' },
    definition: {
      en: 'A task that takes much longer than the others running in parallel, and so delays the overall result.',
      fr: 'Tâche bien plus lente que celles qui s’exécutent en parallèle, et qui retarde donc le résultat global.',
    },
    example: { pattern: 'scatter-gather', situation: 'the-slowest-decides' },
  },
  {
    id: 'hedged-request',
    name: { en: 'hedged request', fr: 'hedged request (requête de couverture)' },
    forms: ['hedging'],
    definition: {
      en: 'A copy of a slow request, sent to another server so that the caller can use whichever response arrives first.',
      fr: 'Copie d’une requête qui tarde, envoyée à un autre serveur afin de retenir la première réponse reçue.',
    },
    example: { pattern: 'scatter-gather', situation: 'hedged' },
  },
]
