// Ready-made runs for the lesson, and the counterexamples of the claims. Several share one traffic spike, with round
// numbers: the service can handle 20 requests per second and receives 8, or 40 during the spike.
import type { SituationSpec } from '../../../pattern-api/definePattern.ts'
import { YOUR_TURN } from '../../../pattern-parts/yourTurn.ts'
import type { RetrySettings } from '../parameters.ts'

/** Removes all randomness from arrivals and delays. */
export const EXACT = { jitter: 0, arrivals: 'regular' } as const
const SPIKE = { untilMs: 60_000, interventions: ['traffic x5 from 10s to 20s'] } as const
const LOST_RESPONSE = { untilMs: 6000, interventions: ['drop 100% on service->client from 2s to 2.1s'] } as const

export const situations: readonly SituationSpec<RetrySettings>[] = [
  {
    id: 'retrying-together',
    title: { en: 'Waves of retries', fr: 'Des vagues de retries' },
    summary: {
      en: 'Eight requests arrive together, and the service only has room for two. The others all wait for the same delay, so they come back together and most of them are rejected again.',
      fr: 'Huit requêtes arrivent ensemble, et le service ne peut en accepter que deux. Les autres attendent toutes le même délai : elles reviennent donc ensemble, et la plupart sont de nouveau rejetées.',
    },
    tryThis: {
      en: 'Switch to the “Exponential backoff” variant, which adds jitter. How many requests fail now?',
      fr: 'Passez à la variante « Backoff exponentiel », qui ajoute du jitter. Combien de requêtes échouent ?',
    },
    showMe: {
      variant: 'exponential',
      answeredAtMs: 6000,
      answer: {
        en: 'None. Jitter spreads out the retries, so all 8 requests succeed, with 7 retries instead of 10.',
        fr: 'Aucune. Le jitter étale les retries : les 8 requêtes aboutissent, avec 7 retries au lieu de 10.',
      },
    },
    variant: 'fixed',
    parameters: {
      ...EXACT,
      retryBudget: false,
      requestRate: 0,
      latency: 400,
      serviceTime: 120,
      queue: 1,
      callTimeout: 2000,
      backoffBase: 1200,
    },
    seed: 5,
    untilMs: 8000,
    interventions: Array.from({ length: 8 }, (_, index) => `ask client request at ${100 + 15 * index}ms`),
    atMs: 80,
    point: {
      mainEventMs: 2130,
      madeAtMs: 5260,
      skippedMs: [4990],
      says: {
        en: 'The retries came in waves, so two requests failed although the service was mostly idle.',
        fr: 'Les retries sont arrivés par vagues : deux requêtes ont échoué, alors que le service était le plus souvent inactif.',
      },
    },
  },
  {
    ...YOUR_TURN,
    summary: {
      en: 'The client sends one request per second, and retries with exponential backoff if it fails.',
      fr: 'Le client envoie une requête par seconde, et réessaie avec un backoff exponentiel en cas d’échec.',
    },
    tryThis: {
      en: 'Crash the service, then restart it. How long an outage can retries hide?',
      fr: 'Faites planter le service, puis redémarrez-le. Quelle durée de panne les retries peuvent-ils masquer ?',
    },
    yourTurn: { speed: 0.75 },
    variant: 'exponential',
    parameters: {
      arrivals: 'regular',
      jitter: 0,
      requestRate: 1,
      latency: 300,
      callTimeout: 1300,
      backoffBase: 1000,
      retryReserve: 10,
      queue: 12,
    },
    untilMs: 45_000,
    atMs: 950,
    interventions: [],
  },
  {
    id: 'rush-without-budget',
    demonstrates: ['retryBudget', 'dropExpired'],
    title: { en: 'A retry storm', fr: 'Une tempête de retries' },
    summary: {
      en: 'Traffic spikes to five times its normal level for ten seconds. Long afterwards, every request still fails, because retries keep the service overloaded.',
      fr: 'Le trafic est multiplié par cinq pendant dix secondes. Longtemps après, toutes les requêtes échouent encore, car les retries entretiennent la surcharge.',
    },
    ...SPIKE,
    variant: 'immediate',
    parameters: { ...EXACT, retryBudget: false },
    atMs: 8000,
  },
  {
    id: 'rush-and-patience',
    title: { en: 'Backoff isn’t enough', fr: 'Le backoff ne suffit pas' },
    summary: {
      en: 'After the same spike, clients wait 1 s before the first retry and 2 s before the second. The retries arrive later, but there are just as many.',
      fr: 'Après le même pic, les clients attendent 1 s avant le premier retry et 2 s avant le second. Les retries arrivent plus tard, mais ils sont aussi nombreux.',
    },
    ...SPIKE,
    variant: 'exponential',
    parameters: { ...EXACT, retryBudget: false, backoffBase: 1000, backoffJitter: 'none' },
  },
  {
    id: 'rush-with-budget',
    title: { en: 'Recovering with a retry budget', fr: 'Se rétablir grâce au budget de retries' },
    summary: {
      en: 'A budget allows one retry for every ten requests. The queue drains, and the service recovers 22 s after the spike.',
      fr: 'Le budget autorise un retry pour dix requêtes. La file se vide, et le service se rétablit 22 s après le pic.',
    },
    ...SPIKE,
    variant: 'immediate',
    parameters: EXACT,
  },
  {
    id: 'rush-and-dropping',
    title: { en: 'Dropping expired attempts', fr: 'Écarter les tentatives expirées' },
    summary: {
      en: 'There is no budget, but the service drops attempts that have already timed out. It recovers 3 s after the spike.',
      fr: 'Il n’y a pas de budget, mais le service écarte les tentatives déjà expirées. Il se rétablit 3 s après le pic.',
    },
    ...SPIKE,
    variant: 'immediate',
    parameters: { ...EXACT, retryBudget: false, dropExpired: true },
  },
  {
    id: 'hours-after-a-hiccup',
    title: { en: 'Short glitch, long outage', fr: 'Petit incident, longue panne' },
    summary: {
      en: 'The network is slow for two seconds, and the service stays down until operators turn its traffic away. A similar outage hit Amazon DynamoDB for hours in 2015.',
      fr: 'Le réseau ralentit pendant deux secondes, et le service reste en panne jusqu’à ce que l’on coupe son trafic. En 2015, une panne de ce type a touché Amazon DynamoDB pendant des heures.',
    },
    variant: 'exponential',
    parameters: { retryBudget: false },
    untilMs: 60_000,
    interventions: ['delay +2s on client->service from 10s to 12s', 'traffic x0.01 from 30s to 45s'],
  },
  {
    id: 'one-answer-lost',
    title: { en: 'A lost response', fr: 'Une réponse perdue' },
    summary: {
      en: 'The order is placed, but the response is lost, so the client retries. The service recognizes the idempotency key and returns the existing order.',
      fr: 'La commande est enregistrée, mais la réponse se perd et le client réessaie. Le service reconnaît la clé d’idempotence et renvoie la commande existante.',
    },
    ...LOST_RESPONSE,
    variant: 'immediate',
    parameters: EXACT,
  },
  {
    id: 'ordered-twice',
    demonstrates: ['idempotencyKey'],
    title: { en: 'A duplicate order', fr: 'Une commande en double' },
    summary: {
      en: 'A response is lost, and the request has no idempotency key. The service treats the retry as a new order.',
      fr: 'Une réponse se perd, et la requête n’a pas de clé d’idempotence. Le service prend le retry pour une nouvelle commande.',
    },
    ...LOST_RESPONSE,
    variant: 'immediate',
    parameters: { ...EXACT, idempotencyKey: false },
  },
  {
    id: 'fails-for-good',
    title: { en: 'A permanent error', fr: 'Une erreur permanente' },
    summary: {
      en: 'The requested item no longer exists. The service returns a permanent error, so the client doesn’t retry.',
      fr: 'L’article demandé n’existe plus. Le service renvoie une erreur permanente, et le client ne réessaie donc pas.',
    },
    variant: 'immediate',
    parameters: EXACT,
    untilMs: 6000,
    interventions: ['do service failForGood at 2s'],
  },
  {
    id: 'tried-in-vain',
    demonstrates: ['tellErrorsApart'],
    title: { en: 'Pointless retries', fr: 'Des retries inutiles' },
    summary: {
      en: 'The client treats permanent errors as transient. It makes three attempts per request, and none of them can succeed.',
      fr: 'Le client traite les erreurs permanentes comme des erreurs transitoires. Il fait trois tentatives par requête, dont aucune ne peut aboutir.',
    },
    variant: 'immediate',
    parameters: { ...EXACT, tellErrorsApart: false, retryBudget: false },
    untilMs: 6000,
    interventions: ['do service failForGood at 2s'],
  },
]
