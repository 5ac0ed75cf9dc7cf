// What students predict before the challenge `flash-sale`.
import type { Instant, Step } from '../../../pattern-api/walkthrough.ts'
import { failurePercent } from '../../outages/stories/measurements.ts'

const confirmedShare = ({ metrics }: Instant) => (metrics.ok ?? 0) / (metrics.operations ?? 1)

export const flashSale: readonly Step[] = [
  {
    id: 'healthy',
    until: 1990,
    speed: 0.5,
    leadIn: {
      en: 'Follow an order from the clients to the database.',
      fr: 'Suivez une commande, des clients à la base.',
    },
    says: {
      en: 'The API confirms an order once the database has written it. The database can write 20 orders per second, and 8 arrive on average. A client waits at most 3 s.',
      fr: 'L’API confirme une commande une fois que la base l’a écrite. La base peut en écrire 20 par seconde, et il en arrive 8 en moyenne. Un client attend au plus 3 s.',
    },
    short: {
      en: 'The database can write 20 orders per second, and a client waits at most 3 s.',
      fr: 'La base peut écrire 20 commandes par seconde, et un client attend au plus 3 s.',
    },
    question: {
      premise: {
        en: 'An API confirms an order once the database has written it. The database can write 20 orders per second, and 8 arrive on average. A client waits at most 3 s. The API queues the orders, and handles them in order, even if their clients have left.',
        fr: 'Une API confirme une commande une fois que la base l’a écrite. La base peut en écrire 20 par seconde, et il en arrive 8 en moyenne. Un client attend au plus 3 s. L’API met les commandes en file et les traite dans l’ordre, même si leurs clients sont partis.',
      },
      asks: {
        en: 'A sale is about to bring 80 orders per second, for 5 seconds. How many of them will be confirmed?',
        fr: 'Une promotion va amener 80 commandes par seconde, pendant 5 secondes. Combien seront confirmées ?',
      },
      answers: [
        {
          says: { en: 'A quarter at most', fr: 'Un quart au plus' },
          why: {
            en: 'The database can only write 100 of the 400 orders during the sale.',
            fr: 'La base ne peut écrire que 100 des 400 commandes pendant la promotion.',
          },
          right: (instant) => confirmedShare(instant) <= 0.25,
        },
        {
          says: { en: 'About half', fr: 'Environ la moitié' },
          why: { en: 'That would take a database twice as fast.', fr: 'Il faudrait une base deux fois plus rapide.' },
          right: (instant) => confirmedShare(instant) > 0.25 && confirmedShare(instant) < 0.75,
        },
        {
          says: { en: 'Nearly all, but late', fr: 'Presque toutes, mais en retard' },
          why: {
            en: 'Writing them all would take 20 s, and a client gives up after 3 s.',
            fr: 'Il faudrait 20 s pour toutes les écrire, et un client abandonne au bout de 3 s.',
          },
          right: (instant) => confirmedShare(instant) >= 0.75,
        },
      ],
    },
  },
  {
    id: 'sale',
    until: 7000,
    speed: 1,
    numbers: ({ metrics }) => ({ ok: metrics.ok ?? 0, sent: metrics.operations ?? 0 }),
    leadIn: {
      en: 'The sale starts. Watch the requests that wait at the API.',
      fr: 'La promotion commence. Observez les requêtes qui attendent devant l’API.',
    },
    says: {
      en: 'Only {ok} of the {sent} orders so far have been confirmed. The API’s waiting line is full, so it rejects most new ones.',
      fr: 'Seules {ok} des {sent} commandes ont été confirmées jusqu’ici. La file d’attente de l’API est pleine, et elle rejette la plupart des nouvelles.',
    },
    short: {
      en: 'Only {ok} of the {sent} orders so far have been confirmed.',
      fr: 'Seules {ok} des {sent} commandes ont été confirmées jusqu’ici.',
    },
    question: {
      premise: {
        en: 'An API confirms an order once the database has written it, and a client waits at most 3 s. For several seconds, a sale has kept the API’s queue full. The API handles the orders in turn, even if their clients have left.',
        fr: 'Une API confirme une commande une fois que la base l’a écrite, et un client attend au plus 3 s. Depuis plusieurs secondes, une promotion maintient la file de l’API pleine. L’API traite les commandes dans l’ordre, même si leurs clients sont partis.',
      },
      asks: {
        en: 'The sale ends now, with about 100 orders waiting, and the database keeps writing 20 orders per second. How many customers will get a confirmation in the next 3 seconds?',
        fr: 'La promotion se termine avec une centaine de commandes en attente, et la base en écrit toujours 20 par seconde. Combien de clients recevront une confirmation dans les 3 prochaines secondes ?',
      },
      answers: [
        {
          says: { en: 'Nearly all those who are waiting', fr: 'Presque tous ceux qui attendent' },
          why: {
            en: 'The API works through its requests in order, and their clients have already given up.',
            fr: 'L’API traite ses requêtes dans l’ordre, et leurs clients ont déjà abandonné.',
          },
          right: (instant) => failurePercent(instant) < 25,
        },
        {
          says: { en: 'About half of them', fr: 'Environ la moitié' },
          why: {
            en: 'A new order joins the back of a line that takes longer than 3 s.',
            fr: 'Une nouvelle commande rejoint une file d’attente de plus de 3 s.',
          },
          right: (instant) => failurePercent(instant) >= 25 && failurePercent(instant) < 100,
        },
        {
          says: { en: 'None', fr: 'Aucun' },
          why: {
            en: 'Every order waits longer than its client does, so each response comes too late.',
            fr: 'Chaque commande attend plus longtemps que son client : chaque réponse arrive trop tard.',
          },
          right: (instant) => failurePercent(instant) === 100,
        },
      ],
    },
  },
  {
    id: 'after-the-sale',
    until: 10_000,
    speed: 0.8,
    leadIn: {
      en: 'The traffic is back to normal. Watch the responses.',
      fr: 'Le trafic est redevenu normal. Observez les réponses.',
    },
    says: {
      en: 'The database is busy writing orders whose customers have given up. The outage outlasts the sale, and these customers do not know that their order was recorded.',
      fr: 'La base est occupée à écrire des commandes dont les clients ont abandonné. La panne survit à la promotion, et ces clients ignorent que leur commande est enregistrée.',
    },
    short: {
      en: 'The database is busy writing orders whose customers have given up.',
      fr: 'La base est occupée à écrire des commandes dont les clients ont abandonné.',
    },
  },
]
