// Ready-made runs for the lesson, and the counterexample of each claim.
import type { SituationSpec } from '../../../pattern-api/definePattern.ts'
import { YOUR_TURN } from '../../../pattern-parts/yourTurn.ts'
import type { OutboxSettings } from '../parameters.ts'

/** No generated orders and no jitter, so an order placed at a whole second commits 21 ms later. */
export const SCRIPTED = { requestRate: 0, jitter: 0 } as const

/** A network slow enough to follow each message, or to aim a fault between two. An order commits 201 ms after it is placed. */
export const SLOW_MOTION = { ...SCRIPTED, latency: 100 } as const

/** The line that places an order. `order` is its id, followed by any other arguments. */
export const place = (order: string, atMs: number) => `ask client createOrder id=${order} at ${atMs}ms`

const THREE_ORDERS = [place('A', 1000), place('B', 2000), place('C', 3000)]

/** The service crashes after B has been committed, and before it learns the result. */
const SERVICE_CRASH = [...THREE_ORDERS, 'crash service at 2025ms', 'restart service at 2800ms']

/** The relay crashes after the broker has stored B's event, and before the acknowledgement arrives. */
const RELAY_CRASH = [...THREE_ORDERS, 'crash relay at 2235ms', 'restart relay at 2800ms']

/** B's transaction starts before C's, but commits several polls later. */
export const SLOW_TRANSACTION = [place('A', 1000), place('B hold=900', 2000), place('C', 2100)]

export const situations: readonly SituationSpec<OutboxSettings>[] = [
  {
    id: 'order-to-parcel',
    title: { en: 'Every order is shipped', fr: 'Chaque commande est expédiée' },
    summary: {
      en: 'The database saves each order together with its event, which a relay then publishes. The service crashes just after order B is committed, but B is still shipped.',
      fr: 'La base enregistre chaque commande avec son événement, qu’un relais publie ensuite. Le service plante juste après la validation de la commande B, mais B est tout de même expédiée.',
    },
    tryThis: {
      en: 'Switch to the “Dual write” variant, which has no outbox. Is order B still shipped?',
      fr: 'Passez à la variante « Double écriture », sans outbox. La commande B est-elle encore expédiée ?',
    },
    showMe: {
      variant: 'dualWrite',
      fromMs: 440,
      answeredAtMs: 2500,
      answer: {
        en: 'No. Order B is committed, but the service crashes before it publishes the event, and has forgotten it when it restarts.',
        fr: 'Non. La commande B est validée, mais le service plante avant de publier l’événement, et l’a oublié à son redémarrage.',
      },
    },
    parameters: { ...SLOW_MOTION, pollInterval: 300 },
    untilMs: 7500,
    interventions: [
      place('A', 100),
      place('B', 450),
      'crash service at 720ms',
      'restart service at 1500ms',
      place('C', 1600),
      place('D', 2800),
      place('E', 4000),
    ],
    atMs: 99,
    point: {
      mainEventMs: 720,
      madeAtMs: 1450,
      skippedMs: [601],
      says: {
        en: 'The event was saved with its order, so order B was shipped despite the crash.',
        fr: 'L’événement était enregistré avec sa commande : B a donc été expédiée malgré le crash.',
      },
    },
  },
  {
    ...YOUR_TURN,
    summary: {
      en: 'The database saves each order together with its event, which the relay then publishes.',
      fr: 'La base enregistre chaque commande avec son événement, que le relais publie ensuite.',
    },
    tryThis: {
      en: 'Crash the broker, then restart it. Is every order still shipped?',
      fr: 'Faites planter le broker, puis redémarrez-le. Toutes les commandes sont-elles expédiées ?',
    },
    yourTurn: { speed: 0.4 },
    parameters: { arrivals: 'regular', jitter: 0, requestRate: 1, latency: 100, pollInterval: 400 },
    untilMs: 24_000,
    atMs: 950,
    interventions: [],
  },
  {
    id: 'broker-outage',
    title: { en: 'Events wait in the outbox', fr: 'Les événements attendent dans l’outbox' },
    summary: {
      en: 'The broker is down for 3 s, but the service keeps taking orders. Their events wait in the outbox, and the relay publishes them when the broker is back.',
      fr: 'Le broker est en panne pendant 3 s, mais le service continue de prendre des commandes. Leurs événements attendent dans l’outbox, et le relais les publie au retour du broker.',
    },
    tryThis: {
      en: 'Stop waiting for the broker’s acknowledgement. Does every event still arrive?',
      fr: 'Désactivez l’attente de l’acquittement du broker. Tous les événements arrivent-ils encore ?',
    },
    showMe: {
      parameters: { awaitAck: false },
      fromMs: 1490,
      answeredAtMs: 6500,
      answer: {
        en: 'No. The relay marked 3 events as sent while the broker was down, so they will never be published.',
        fr: 'Non. Le relais a marqué 3 événements comme envoyés pendant la panne du broker : ils ne seront jamais publiés.',
      },
    },
    parameters: { requestRate: 1, arrivals: 'regular', jitter: 0 },
    untilMs: 10_500,
    interventions: ['crash broker at 1500ms', 'restart broker at 4500ms'],
    atMs: 999,
    point: {
      mainEventMs: 1500,
      madeAtMs: 6500,
      skippedMs: [1231],
      says: {
        en: 'The events waited in the outbox, and were all published once the broker was back.',
        fr: 'Les événements ont attendu dans l’outbox, puis ont tous été publiés au retour du broker.',
      },
    },
  },
  {
    id: 'lost-event',
    title: { en: 'A dual write loses an event', fr: 'La double écriture perd un événement' },
    summary: {
      en: 'The service crashes after order B is committed, but before it publishes the event. The warehouse never ships B.',
      fr: 'Le service plante après la validation de la commande B, mais avant d’en publier l’événement. L’entrepôt n’expédiera jamais B.',
    },
    variant: 'dualWrite',
    parameters: SCRIPTED,
    untilMs: 9000,
    interventions: SERVICE_CRASH,
  },
  {
    id: 'phantom-event',
    demonstrates: ['publishAfterCommit'],
    title: { en: 'A phantom event', fr: 'Un événement fantôme' },
    summary: {
      en: 'The service publishes each event before the commit. The transaction for order B is rolled back, but the warehouse ships B anyway.',
      fr: 'Le service publie chaque événement avant le commit. La transaction de la commande B est annulée, mais l’entrepôt expédie B quand même.',
    },
    variant: 'dualWrite',
    parameters: { ...SCRIPTED, publishAfterCommit: false },
    untilMs: 3000,
    interventions: [place('B rollback=true', 1000)],
  },
  {
    id: 'service-crash',
    title: { en: 'An event survives a crash', fr: 'Un événement survit à un crash' },
    summary: {
      en: 'The service crashes just after order B is committed. The event is already in the outbox, so the relay publishes it.',
      fr: 'Le service plante juste après la validation de la commande B. L’événement est déjà dans l’outbox, et le relais le publie.',
    },
    parameters: SCRIPTED,
    untilMs: 5000,
    interventions: SERVICE_CRASH,
  },
  {
    id: 'marked-too-early',
    demonstrates: ['awaitAck'],
    title: { en: 'An event marked as sent too early', fr: 'Un événement marqué trop tôt' },
    summary: {
      en: 'The relay marks events as sent without waiting for an acknowledgement. The network drops the event for order B, and the relay never resends it.',
      fr: 'Le relais marque les événements comme publiés sans attendre d’acquittement. Le réseau perd l’événement de la commande B, et le relais ne le renvoie jamais.',
    },
    parameters: { ...SCRIPTED, awaitAck: false },
    untilMs: 9000,
    interventions: [...THREE_ORDERS, 'cut relay--broker from 2s to 2500ms'],
  },
  {
    id: 'published-twice',
    title: { en: 'A duplicate event', fr: 'Un événement en double' },
    summary: {
      en: 'The relay publishes the event for order B, but crashes before marking it as sent. After restarting, it publishes the event again. The warehouse ignores the duplicate.',
      fr: 'Le relais publie l’événement de la commande B, mais plante avant de le marquer comme publié. Au redémarrage, il le publie de nouveau. L’entrepôt ignore le doublon.',
    },
    parameters: SCRIPTED,
    untilMs: 5000,
    interventions: RELAY_CRASH,
  },
  {
    id: 'shipped-twice',
    demonstrates: ['deduplicate'],
    title: { en: 'An order shipped twice', fr: 'Une commande expédiée deux fois' },
    summary: {
      en: 'After a crash, the relay publishes the event for order B again. The warehouse doesn’t check for duplicates, so it ships a second parcel.',
      fr: 'Après un crash, le relais publie de nouveau l’événement de la commande B. L’entrepôt ne détecte pas les doublons et expédie un second colis.',
    },
    parameters: { ...SCRIPTED, deduplicate: false },
    untilMs: 5000,
    interventions: RELAY_CRASH,
  },
  {
    id: 'skipped-event',
    demonstrates: ['markRows'],
    title: { en: 'The relay skips an event', fr: 'Le relais saute un événement' },
    summary: {
      en: 'The relay only remembers the last sequence number that it published. Event 2 commits after event 3 has been published, so the relay never reads it.',
      fr: 'Le relais ne retient que le dernier numéro de séquence publié. L’événement n° 2 est validé après la publication du n° 3 : le relais ne le lira jamais.',
    },
    parameters: { ...SCRIPTED, markRows: false },
    untilMs: 9000,
    interventions: SLOW_TRANSACTION,
  },
  {
    id: 'out-of-order',
    title: { en: 'Events out of order', fr: 'Des événements dans le désordre' },
    summary: {
      en: 'Transaction A starts before B, but commits after it. The relay finds both events in the same poll, and sorts them by sequence number. It therefore publishes A first, although B committed first.',
      fr: 'La transaction A commence avant B, mais elle est validée après. Le relais trouve les deux événements en même temps et les trie par numéro de séquence : il publie donc celui de A avant celui de B, à l’inverse de l’ordre des commits.',
    },
    parameters: SCRIPTED,
    untilMs: 3000,
    interventions: [place('A hold=120', 1000), place('B', 1050)],
  },
  {
    id: 'log-tailing',
    title: { en: 'Reading the transaction log', fr: 'Lire le journal des transactions' },
    summary: {
      en: 'Transaction B starts before C, but commits after it. The relay reads the log, so it publishes both events in commit order. Later it crashes, then resumes from its saved position in the log.',
      fr: 'La transaction B commence avant C, mais elle est validée après. Le relais lit le journal et publie donc les deux événements dans l’ordre des commits. Plus tard, il plante, puis reprend sa lecture à la position qu’il avait enregistrée.',
    },
    variant: 'logTailing',
    parameters: SCRIPTED,
    untilMs: 6000,
    interventions: [...SLOW_TRANSACTION, 'crash relay at 3600ms', place('D', 4000), 'restart relay at 5s'],
  },
]
