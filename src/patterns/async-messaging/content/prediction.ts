// What students predict before the challenge `backlog`.
import type { Instant, Step } from '../../../pattern-api/walkthrough.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import { ordersFold } from '../claims/orders.ts'
import type { MessagingSettings } from '../parameters.ts'
import { queueFields } from '../protocol/queue.ts'

const QUEUE_OUTAGE = { interventions: ['crash queue at 2s', 'restart queue at 7s'] }
/** Orders arrive at random. With this seed, the backlog is exactly the one that a class calculates. */
const SLOW_DATABASE = { seed: 5, interventions: ['slow db x2 from 2s'] }
const longestWaitS = ({ metrics }: Instant) => Math.round((metrics.longestAcceptMs ?? 0) / 1000)
const errors = ({ metrics }: Instant) => (metrics.failed ?? 0) + (metrics.unknown ?? 0)
const backlog = ({ nodes }: Instant) => queueFields.of(nodes.queue).orders ?? 0

/** The picture draws an order in the database as soon as it arrives there, although the queue still has a copy. */
function locateBacklog(instant: Instant) {
  const { waiting } = foldTrace(ordersFold('queued'), instant.trace)
  const inDatabase = waiting.values().filter(({ copies }) => copies.dbMemory > 0).length
  return { orders: backlog(instant), inQueue: backlog(instant) - inDatabase, inDatabase }
}

export const outagePrediction: readonly Step<MessagingSettings>[] = [
  {
    id: 'healthy',
    run: QUEUE_OUTAGE,
    until: 1990,
    speed: 0.5,
    leadIn: {
      en: 'Follow an order from the shop to the database.',
      fr: 'Suivez une commande, de la boutique à la base.',
    },
    says: {
      en: 'The queue confirms each order, and then passes it to the database. If no confirmation arrives within a second, the shop sends the order again.',
      fr: 'La file confirme chaque commande, puis la transmet à la base. Sans confirmation au bout d’une seconde, la boutique renvoie la commande.',
    },
    short: {
      en: 'The shop sends each order again until the queue confirms it.',
      fr: 'La boutique renvoie chaque commande jusqu’à ce que la file la confirme.',
    },
    question: {
      asks: {
        en: 'The queue itself is about to go down for 5 seconds, while the database stays up. What will the customers see?',
        fr: 'C’est la file elle-même qui va s’arrêter 5 secondes, tandis que la base fonctionne. Que verront les clients ?',
      },
      answers: [
        {
          says: { en: 'Nothing unusual', fr: 'Rien d’inhabituel' },
          why: {
            en: 'A queue hides the outages of what is behind it, but not its own.',
            fr: 'Une file masque les pannes de ce qui se trouve derrière elle, mais pas les siennes.',
          },
          right: (instant) => errors(instant) === 0 && longestWaitS(instant) < 1,
        },
        {
          says: { en: 'A long wait, then a confirmation', fr: 'Une longue attente, puis une confirmation' },
          why: {
            en: 'Only the queue can confirm an order, and the shop keeps retrying until it is back.',
            fr: 'Seule la file peut confirmer une commande, et la boutique réessaie jusqu’à son retour.',
          },
          right: (instant) => errors(instant) === 0 && longestWaitS(instant) >= 1,
        },
        {
          says: { en: 'An error', fr: 'Une erreur' },
          why: {
            en: 'That would be true if the shop gave up at the first timeout.',
            fr: 'Ce serait vrai si la boutique abandonnait au premier timeout.',
          },
          right: (instant) => errors(instant) > 0,
        },
      ],
    },
  },
  {
    id: 'queue-down',
    run: QUEUE_OUTAGE,
    until: 9000,
    speed: 1.2,
    numbers: (instant) => ({ wait: longestWaitS(instant) }),
    leadIn: {
      en: 'The queue crashes. Watch where the orders wait.',
      fr: 'La file plante. Observez où attendent les commandes.',
    },
    says: {
      en: 'Customers waited up to {wait} seconds for a confirmation. The shop no longer depends on the database, but it now depends on the queue.',
      fr: 'Les clients ont attendu leur confirmation jusqu’à {wait} secondes. La boutique ne dépend plus de la base, mais elle dépend désormais de la file.',
    },
    short: {
      en: 'Customers waited up to {wait} seconds: the shop now depends on the queue.',
      fr: 'Les clients ont attendu jusqu’à {wait} secondes : la boutique dépend de la file.',
    },
  },
  {
    id: 'no-backlog',
    run: SLOW_DATABASE,
    fromMs: 0,
    until: 1990,
    speed: 0.5,
    holds: [(instant) => backlog(instant) <= 2],
    leadIn: {
      en: 'The run starts again, and this time the queue stays up.',
      fr: 'L’exécution recommence, et cette fois la file reste en marche.',
    },
    says: {
      en: 'The database keeps up with the orders, so the queue is almost empty.',
      fr: 'La base suit le rythme des commandes : la file est presque vide.',
    },
    short: {
      en: 'The database keeps up with the orders, so the queue is almost empty.',
      fr: 'La base suit le rythme des commandes : la file est presque vide.',
    },
    question: {
      premise: {
        en: 'A shop sends its orders to a database through a queue. The database keeps up with them, so the queue is almost empty.',
        fr: 'Une boutique envoie ses commandes à une base de données en passant par une file. La base suit le rythme : la file est presque vide.',
      },
      asks: {
        en: 'The database is about to slow down to about 1.5 orders per second, while 2 arrive. How large will the backlog be 10 seconds later?',
        fr: 'La base va ralentir à environ 1,5 commande par seconde, alors qu’il en arrive 2. Quel sera le backlog 10 secondes plus tard ?',
      },
      answers: [
        {
          says: { en: 'About 5', fr: 'Environ 5' },
          why: {
            en: 'The backlog grows by the difference between the two rates: half an order per second.',
            fr: 'Le backlog croît de la différence entre les deux débits : une demi-commande par seconde.',
          },
          right: (instant) => backlog(instant) >= 3 && backlog(instant) <= 7,
        },
        {
          says: { en: 'About 10', fr: 'Environ 10' },
          why: {
            en: 'The database still stores three orders out of four.',
            fr: 'La base enregistre encore trois commandes sur quatre.',
          },
          right: (instant) => backlog(instant) > 7 && backlog(instant) < 15,
        },
        {
          says: { en: 'About 20', fr: 'Environ 20' },
          why: {
            en: 'That would be true if the database stored nothing at all.',
            fr: 'Ce serait vrai si la base n’enregistrait plus rien.',
          },
          right: (instant) => backlog(instant) >= 15,
        },
      ],
    },
  },
  {
    id: 'slow-database',
    run: SLOW_DATABASE,
    until: 12_000,
    speed: 1.6,
    numbers: locateBacklog,
    holds: [(instant) => errors(instant) === 0 && longestWaitS(instant) === 0, (instant) => backlog(instant) === 5],
    leadIn: {
      en: 'The database slows down. Watch the queue fill up.',
      fr: 'La base ralentit. Observez la file se remplir.',
    },
    says: {
      en: '{orders} orders are not stored yet: {inQueue} wait in the queue, and {inDatabase} in the database. The customers have noticed nothing. The backlog will keep growing as long as orders arrive faster than they are stored.',
      fr: '{orders} commandes restent à enregistrer : {inQueue} attendent dans la file, et {inDatabase} dans la base. Les clients n’ont rien remarqué. Le backlog grandira tant que les commandes arriveront plus vite qu’elles ne sont enregistrées.',
    },
    short: {
      en: '{orders} orders are not stored yet: {inQueue} wait in the queue, and {inDatabase} in the database.',
      fr: '{orders} commandes restent à enregistrer : {inQueue} attendent dans la file, et {inDatabase} dans la base.',
    },
  },
]
