import type { SituationSpec } from '../../../pattern-api/definePattern.ts'
import { YOUR_TURN } from '../../../pattern-parts/yourTurn.ts'
import type { ScatterGatherSettings } from '../parameters.ts'

const HUNDRED_LEAVES = { leaves: 100, needed: 95, latency: 1, jitter: 0 }

export const situations: readonly SituationSpec<ScatterGatherSettings>[] = [
  {
    id: 'the-last-part',
    title: { en: 'Waiting for the last part', fr: 'En attendant la dernière partie' },
    summary: {
      en: 'The root splits each request among five leaves and gathers their results. Then @w3 slows down.',
      fr: 'La racine répartit chaque requête entre cinq feuilles, puis rassemble leurs résultats. Ensuite, @w3 ralentit.',
    },
    tryThis: {
      en: 'Switch to the “Partial results” variant. Does the root still wait for @w3?',
      fr: 'Passez à la variante « Résultats partiels ». La racine attend-elle encore @w3 ?',
    },
    showMe: {
      variant: 'quorum',
      fromMs: 1900,
      answeredAtMs: 2400,
      answer: {
        en: 'No. It responds as soon as it has 4 of the 5 parts, and says that part 3 is missing.',
        fr: 'Non. Elle répond dès qu’elle a 4 parties sur 5, et signale qu’il manque la partie 3.',
      },
    },
    variant: 'all',
    parameters: {
      requestRate: 1,
      arrivals: 'regular',
      latency: 40,
      serviceTime: 40,
      workers: 1,
      slowPercent: 0,
      hedgingDelay: 220,
    },
    seed: 2,
    untilMs: 8000,
    interventions: ['slow w3 x15 from 1950ms'],
    atMs: 995,
    point: {
      mainEventMs: 1950,
      madeAtMs: 2730,
      says: {
        en: 'The root waits for every leaf, so the slowest one sets the response time.',
        fr: 'La racine attend toutes les feuilles : la plus lente dicte le temps de réponse.',
      },
    },
  },
  {
    ...YOUR_TURN,
    summary: {
      en: 'The root splits each request among five leaves, and waits for all their results.',
      fr: 'La racine répartit chaque requête entre cinq feuilles, et attend tous leurs résultats.',
    },
    tryThis: {
      en: 'Crash one leaf. How many of the requests are slowed down?',
      fr: 'Faites planter une feuille. Combien de requêtes sont ralenties ?',
    },
    yourTurn: { speed: 0.35 },
    parameters: {
      arrivals: 'regular',
      jitter: 0,
      requestRate: 1,
      latency: 120,
      serviceTime: 150,
      slowPercent: 0,
      partTimeout: 600,
      deadline: 2000,
    },
    untilMs: 21_000,
    atMs: 950,
    interventions: [],
  },
  {
    id: 'the-slowest-decides',
    title: { en: 'One straggler', fr: 'Un retardataire' },
    summary: {
      en: 'One of five leaves becomes slow. Four parts arrive quickly, but every response has to wait for the fifth.',
      fr: 'L’une des cinq feuilles ralentit. Quatre parties arrivent vite, mais chaque réponse doit attendre la cinquième.',
    },
    variant: 'all',
    parameters: { slowPercent: 0 },
    untilMs: 10_000,
    interventions: ['slow w3 x30 from 2s'],
    atMs: 1490,
  },
  {
    id: 'another-leaf-steps-in',
    title: { en: 'A leaf crashes', fr: 'Une feuille plante' },
    summary: {
      en: '@w3 crashes. After the timeout, the root requests its part from another leaf, so the response is late but complete.',
      fr: '@w3 plante. Après le timeout, la racine demande sa partie à une autre feuille : la réponse est tardive, mais complète.',
    },
    variant: 'all',
    parameters: { slowPercent: 0, partTimeout: 500 },
    untilMs: 10_000,
    interventions: ['crash w3 at 2s'],
  },
  {
    id: 'a-hundred-leaves',
    title: {
      en: 'Tail latency amplification',
      fr: 'Amplification de la tail latency',
    },
    summary: {
      en: 'Each of 100 leaves is slow on one call in 100. The root needs them all, so in theory 63% of responses take a second. In this run, 30 out of 37 do.',
      fr: 'Chacune des 100 feuilles est lente une fois sur 100. Comme la racine les attend toutes, 63 % des réponses prennent une seconde en théorie. Ici, c’est le cas de 30 sur 37.',
    },
    variant: 'all',
    parameters: HUNDRED_LEAVES,
    untilMs: 20_000,
    interventions: [],
  },
  {
    id: 'hedged',
    title: { en: 'Hedging cuts the tail', fr: 'Le hedging réduit la tail latency' },
    summary: {
      en: 'With 100 leaves, the root hedges any part that is missing after 20 ms. Hardly any response is slow.',
      fr: 'Avec 100 feuilles, la racine redemande ailleurs toute partie qui manque après 20 ms. Presque aucune réponse n’est lente.',
    },
    variant: 'hedged',
    parameters: { ...HUNDRED_LEAVES, hedgingDelay: 20 },
    untilMs: 20_000,
    interventions: [],
  },
  {
    id: 'most-are-enough',
    title: { en: 'Partial results: 95 of 100', fr: 'Résultats partiels : 95 sur 100' },
    summary: {
      en: 'The root responds as soon as 95 of the 100 parts have arrived, and lists the missing parts.',
      fr: 'La racine répond dès qu’elle a reçu 95 parties sur 100, et signale celles qui manquent.',
    },
    variant: 'quorum',
    parameters: HUNDRED_LEAVES,
    untilMs: 20_000,
    interventions: [],
  },
  {
    id: 'the-costliest-is-doubled',
    title: { en: 'Hedging expensive work', fr: 'Hedging d’un calcul coûteux' },
    summary: {
      en: 'Here some parts are slow on every leaf. Hedging saves no time, and duplicates the most expensive calls.',
      fr: 'Ici, certaines parties sont lentes sur toutes les feuilles. Le hedging ne fait rien gagner et duplique les appels les plus coûteux.',
    },
    variant: 'hedged',
    parameters: { ...HUNDRED_LEAVES, hedgingDelay: 20, slowBy: 'part' },
    untilMs: 20_000,
    interventions: [],
  },
  {
    id: 'hedges-drown-the-leaves',
    title: { en: 'Hedging overloads the leaves', fr: 'Le hedging surcharge les feuilles' },
    summary: {
      en: 'Every leaf becomes slightly slower than the hedging delay, so every part is requested twice. The leaves cannot handle the extra load.',
      fr: 'Toutes les feuilles dépassent légèrement le délai de hedging : chaque partie est donc demandée deux fois, et les feuilles saturent.',
    },
    variant: 'hedged',
    parameters: { requestRate: 20, workers: 1, slowPercent: 0, hedgingDelay: 20, latency: 1, jitter: 0 },
    untilMs: 15_000,
    interventions: [1, 2, 3, 4, 5].map((leaf) => `slow w${leaf} x3 from 3s to 6s`),
  },
  {
    id: 'the-gap-is-hidden',
    demonstrates: ['gaps'],
    title: { en: 'An unmarked partial result', fr: 'Un résultat partiel non signalé' },
    summary: {
      en: '@w3 crashes and no other leaf takes over. The response does not say that a part is missing, so the client assumes that it is complete.',
      fr: '@w3 plante et aucune feuille ne prend le relais. La réponse ne signale pas la partie manquante : le client la croit complète.',
    },
    variant: 'all',
    parameters: { gaps: 'hidden', maxAttempts: 1, deadline: 500, slowPercent: 0 },
    untilMs: 8000,
    interventions: ['crash w3 at 2s'],
  },
  {
    id: 'all-or-nothing',
    demonstrates: ['gaps'],
    title: { en: 'All or nothing', fr: 'Tout ou rien' },
    summary: {
      en: '@w3 crashes and no other leaf takes over. Partial results are not allowed, so every request fails although four parts have arrived.',
      fr: '@w3 plante et aucune feuille ne prend le relais. Les résultats partiels étant interdits, chaque requête échoue alors que quatre parties sont arrivées.',
    },
    variant: 'all',
    parameters: { gaps: 'refused', maxAttempts: 1, deadline: 500, slowPercent: 0 },
    untilMs: 8000,
    interventions: ['crash w3 at 2s'],
  },
]
