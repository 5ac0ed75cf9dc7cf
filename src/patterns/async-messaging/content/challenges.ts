import type { Challenge, Condition } from '../../../pattern-api/challenge.ts'
import { ends, NETWORK, once, reaches, violates } from '../../../pattern-parts/goals.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { type Orders, ordersFold } from '../claims/orders.ts'
import type { MessagingSettings } from '../parameters.ts'
import { queueFields } from '../protocol/queue.ts'
import { outagePrediction } from './prediction.ts'

const orders: TraceFold<Orders> = ordersFold('queued')

/** Met when the last copy of any order disappears, whether or not the order was accepted. */
const losesOrder =
  (before: Orders): Condition =>
  (event) => {
    const after = orders.next(before, event, 0)
    return after.lost > 0 ? 'met' : losesOrder(after)
  }

export const challenges: readonly Challenge<MessagingSettings>[] = [
  {
    id: 'backlog',
    title: { en: 'Hide an outage from the customers', fr: 'Cachez une panne aux clients' },
    task: {
      en: 'Build up a backlog of ten orders, without any customer seeing a failure. Those that wait in the database count too.',
      fr: 'Accumulez dix commandes à enregistrer, sans qu’aucun client ne voie d’échec. Celles qui attendent dans la base comptent aussi.',
    },
    hint: {
      en: 'The shop can confirm orders as long as the queue is running, even if the database is not.',
      fr: 'La boutique peut confirmer une commande tant que la file fonctionne, même si la base est en panne.',
    },
    prediction: outagePrediction,
    setup: { variant: 'queued', untilMs: 12_000 },
    limits: { most: 1, kinds: ['slow', 'pause', 'crash'] },
    goal: reaches(
      10,
      { field: queueFields.name('orders'), node: 'queue' },
      {
        en: 'ten orders are waiting in the queue or the database',
        fr: 'dix commandes attendent dans la file ou dans la base',
      },
    ),
    avoid: {
      when: ends('fail', 'unknown'),
      says: { en: 'a customer’s order fails', fr: 'la commande d’un client échoue' },
    },
  },
  {
    id: 'gone-by-night',
    title: { en: 'Lose the day’s orders', fr: 'Perdez les commandes du jour' },
    task: {
      en: 'The queue keeps the day’s orders in memory until the nightly batch. Make it lose an order that it has accepted.',
      fr: 'La file garde les commandes du jour en mémoire jusqu’au batch de nuit. Faites-lui perdre une commande qu’elle a acceptée.',
    },
    hint: {
      en: 'Which node has the only copy of an order during the day?',
      fr: 'Quel nœud détient le seul exemplaire d’une commande pendant la journée ?',
    },
    setup: { variant: 'batch', parameters: { persistent: false }, untilMs: 10_000 },
    limits: { most: 1, kinds: ['crash'], spared: ['shop'] },
    goal: violates('accepted-not-lost'),
  },
  {
    id: 'before-the-queue',
    title: { en: 'Lose an order despite a durable queue', fr: 'Perdez une commande malgré une file durable' },
    task: {
      en: 'The queue writes to disk, and the shop retries. A customer places an order at 1 s. Find a way to lose it.',
      fr: 'La file écrit sur disque et la boutique réessaie. Un client passe commande à 1 s. Trouvez un moyen de perdre cette commande.',
    },
    hint: {
      en: 'A queue only protects the orders that have reached it. Which node holds the order until then?',
      fr: 'Une file ne protège que les commandes qui lui sont parvenues. Quel nœud détient la commande jusque-là ?',
    },
    setup: {
      variant: 'queued',
      parameters: { requestRate: 0 },
      untilMs: 6000,
      interventions: ['ask shop request at 1s'],
    },
    limits: { most: 2, kinds: ['crash', ...NETWORK] },
    goal: once(losesOrder(orders.start), { en: 'the order is lost', fr: 'la commande est perdue' }),
  },
]
