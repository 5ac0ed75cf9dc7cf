// Ready-made runs for the lesson, and the counterexample of the claim.
import type { SituationSpec } from '../../../pattern-api/definePattern.ts'
import { YOUR_TURN } from '../../../pattern-parts/yourTurn.ts'
import type { MessagingSettings } from '../parameters.ts'

/** Removes all randomness from arrivals and delays. */
const EXACT = { jitter: 0, arrivals: 'regular' } as const
export const WITHOUT_RETRIES = { ...EXACT, retry: false }
export const DATABASE_OUTAGE = ['crash db at 4s', 'restart db at 9s']
/** The queue crashes during the database's outage, while it holds a backlog. */
export const QUEUE_CRASH = [...DATABASE_OUTAGE, 'crash queue at 8.2s', 'restart queue at 8.4s']

export const situations: readonly SituationSpec<MessagingSettings>[] = [
  {
    id: 'orders-pile-up',
    title: { en: 'Orders wait in the queue', fr: 'Les commandes attendent dans la file' },
    summary: {
      en: 'The shop hands each order to a queue. The database goes down for a few seconds, but the customers still get their confirmations.',
      fr: 'La boutique confie chaque commande à une file. La base tombe en panne quelques secondes, mais les clients reçoivent toujours leur confirmation.',
    },
    tryThis: {
      en: 'Switch to the “Synchronous” variant. What do customers see during the outage?',
      fr: 'Passez à la variante « Synchrone ». Que voient les clients pendant la panne ?',
    },
    showMe: {
      variant: 'synchronous',
      fromMs: 2000,
      answeredAtMs: 5900,
      answer: {
        en: 'Timeouts. The shop cannot confirm an order without the database, so 6 orders are already lost. The queue lost none.',
        fr: 'Des timeouts. Sans la base, la boutique ne peut rien confirmer : 6 commandes sont déjà perdues. La file n’en perdait aucune.',
      },
    },
    variant: 'queued',
    // On this slow network, each order can be followed.
    parameters: { ...WITHOUT_RETRIES, latency: 300, workers: 3 },
    untilMs: 20_000,
    interventions: ['crash db at 2450ms', 'restart db at 6s'],
    atMs: 450,
    point: {
      mainEventMs: 2450,
      madeAtMs: 9400,
      says: {
        en: 'The queue hid the outage from the customers, and no order was lost.',
        fr: 'La file a masqué la panne aux clients, et aucune commande n’a été perdue.',
      },
    },
  },
  {
    ...YOUR_TURN,
    summary: {
      en: 'The shop confirms each order once it is in the queue, which then passes it on to the database.',
      fr: 'La boutique confirme chaque commande dès qu’elle est dans la file, qui la transmet ensuite à la base.',
    },
    tryThis: {
      en: 'Crash the database, and restart it a little later. Do the customers notice?',
      fr: 'Faites planter la base, puis redémarrez-la un peu plus tard. Les clients s’en aperçoivent-ils ?',
    },
    yourTurn: { speed: 0.6 },
    variant: 'queued',
    parameters: { arrivals: 'regular', latency: 300, workers: 3, callTimeout: 1500 },
    untilMs: 36_000,
    atMs: 490,
    interventions: [],
  },
  {
    id: 'away-queued',
    title: { en: 'An outage behind a queue', fr: 'Une panne masquée par la file' },
    summary: {
      en: 'The database is down for 5 s. Customers notice nothing and no order is lost, but the backlog takes longer to clear than the outage lasted.',
      fr: 'La base est en panne pendant 5 s. Les clients ne remarquent rien et aucune commande n’est perdue, mais le rattrapage dure plus longtemps que la panne.',
    },
    variant: 'queued',
    parameters: EXACT,
    untilMs: 24_000,
    interventions: DATABASE_OUTAGE,
    atMs: 2500,
  },
  {
    id: 'at-once',
    title: { en: 'Synchronous orders', fr: 'Des commandes synchrones' },
    summary: {
      en: 'Each customer waits 0.3 s, and then knows that the order is in the database.',
      fr: 'Chaque client attend 0,3 s, puis sait que sa commande est dans la base.',
    },
    variant: 'synchronous',
    parameters: WITHOUT_RETRIES,
    untilMs: 12_000,
    interventions: [],
  },
  {
    id: 'away-at-once',
    demonstrates: ['retry'],
    title: { en: 'An outage without a queue', fr: 'Une panne sans file' },
    summary: {
      en: 'The database is down for 5 s. The shop gives up on each order after one second, and the order is lost.',
      fr: 'La base est en panne pendant 5 s. La boutique abandonne chaque commande au bout d’une seconde, et la commande est perdue.',
    },
    variant: 'synchronous',
    parameters: WITHOUT_RETRIES,
    untilMs: 20_000,
    interventions: DATABASE_OUTAGE,
  },
  {
    id: 'customers-wait-along',
    title: { en: 'Retries keep customers waiting', fr: 'Les retries font attendre les clients' },
    summary: {
      en: 'The shop retries until the database is back, so no order is lost. But customers have to wait until the outage ends, and then until the earlier orders have been stored.',
      fr: 'La boutique réessaie jusqu’au retour de la base : aucune commande n’est perdue. Mais les clients doivent attendre la fin de la panne, puis l’enregistrement des commandes précédentes.',
    },
    variant: 'synchronous',
    parameters: EXACT,
    untilMs: 24_000,
    interventions: DATABASE_OUTAGE,
  },
  {
    id: 'nearly-full',
    title: { en: 'Catching up at 90% utilization', fr: 'Rattraper à 90 % d’utilisation' },
    summary: {
      en: 'Three orders per second keep the database busy 90% of the time. It goes down for just one second. Watch how long the backlog lasts.',
      fr: 'Trois commandes par seconde occupent la base 90 % du temps. Elle tombe en panne une seule seconde. Regardez combien de temps dure le backlog.',
    },
    variant: 'queued',
    parameters: { ...EXACT, requestRate: 3 },
    untilMs: 24_000,
    interventions: ['crash db at 4s', 'restart db at 5s'],
  },
  {
    id: 'accepted-and-gone',
    demonstrates: ['persistent'],
    title: { en: 'Accepted, then lost', fr: 'Acceptée, puis perdue' },
    summary: {
      en: 'This queue only keeps its orders in memory. When it crashes, it loses orders that it had already accepted.',
      fr: 'Cette file ne garde ses commandes qu’en mémoire. Quand elle plante, elle perd des commandes qu’elle avait déjà acceptées.',
    },
    variant: 'queued',
    parameters: { ...EXACT, persistent: false },
    untilMs: 20_000,
    interventions: QUEUE_CRASH,
  },
  {
    id: 'by-night',
    title: { en: 'A nightly batch', fr: 'Un batch de nuit' },
    summary: {
      en: 'Orders are collected all day and stored at night. An outage during the day has no effect.',
      fr: 'Les commandes s’accumulent toute la journée et sont enregistrées la nuit. Une panne en journée n’a aucun effet.',
    },
    variant: 'batch',
    parameters: EXACT,
    untilMs: 30_000,
    interventions: DATABASE_OUTAGE,
  },
  {
    id: 'away-by-night',
    title: { en: 'An outage during the batch', fr: 'Une panne à l’heure du batch' },
    summary: {
      en: 'The database is down when the batch starts, so a whole day’s orders have to wait.',
      fr: 'La base est en panne au lancement du batch : les commandes de toute la journée doivent attendre.',
    },
    variant: 'batch',
    parameters: EXACT,
    untilMs: 34_000,
    interventions: ['crash db at 15s', 'restart db at 20s'],
  },
]
