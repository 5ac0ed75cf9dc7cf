import type { ChallengeContent } from '../challenge.ts'

export const slowRecommendations: ChallengeContent = {
  task: {
    en: 'At 4 s, the Suggestions service becomes 100 times slower, and checkout stalls too. Keep the shop fast. Pages (browse) may go without suggestions, but only during the slowdown.',
    fr: 'À 4 s, le service Suggestions devient 100 fois plus lent, et le paiement (checkout) se bloque aussi. La boutique doit rester rapide. La navigation (browse) peut se passer de suggestions, mais seulement pendant le ralentissement.',
  },
  hints: [
    {
      en: 'Checkout never calls Suggestions. What do the two routes share?',
      fr: 'Le paiement n’appelle jamais Suggestions. Que partagent les deux routes ?',
    },
    {
      en: 'A request keeps its API worker while it waits. Limit how long it waits, or how many may wait.',
      fr: 'Une requête qui attend occupe un worker de l’API. Limitez la durée de l’attente, ou le nombre de requêtes qui attendent.',
    },
    {
      en: 'Make the call to Suggestions optional, and give its connection a short timeout or a bulkhead.',
      fr: 'Rendez l’appel à Suggestions facultatif, et donnez à sa connexion un timeout court ou un bulkhead.',
    },
  ],
  debrief: {
    en: 'Calls to one slow service held the API’s workers, so checkout stalled too: a cascading failure. A timeout or a bulkhead limits the workers that it can hold. Serving the page without suggestions is graceful degradation, which only suits calls that are not essential.',
    fr: 'Les appels à un seul service lent occupaient les workers de l’API, ce qui bloquait aussi le paiement : une panne en cascade. Un timeout ou un bulkhead limite les workers ainsi retenus. Servir la page sans suggestions est un mode dégradé, à réserver aux appels non essentiels.',
  },
  start: {
    components: [
      {
        id: 'clients',
        name: 'Clients',
        kind: 'client',
        rate: 45,
        routes: { browse: 70, checkout: 30 },
        writes: ['checkout'],
      },
      {
        id: 'api',
        name: 'API',
        kind: 'service',
        workers: 12,
        timeMs: 5,
        routes: { browse: [{ call: 'suggestions' }], checkout: [{ call: 'db' }] },
      },
      { id: 'suggestions', name: 'Suggestions', kind: 'service', workers: 4, timeMs: 30, shape: 'fixed' },
      { id: 'db', name: 'DB', kind: 'database', workers: 4 },
    ],
    connections: [
      { from: 'clients', to: 'api', timeoutMs: 6000 },
      { from: 'api', to: 'suggestions', timeoutMs: 5000 },
      { from: 'api', to: 'db', timeoutMs: 500 },
    ],
    objectives: [
      { kind: 'success', route: 'checkout', percent: 99, withinMs: 300 },
      { kind: 'success', route: 'browse', percent: 90, withinMs: 1000 },
    ],
  },
  faults: ['slow suggestions x100 from 4s to 16s'],
  untilMs: 16_000,
  budget: 28,
  fixedSize: ['suggestions'],
  dispensable: 'suggestions',
}
