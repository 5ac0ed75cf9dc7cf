// What students predict before the challenge `sink-the-neighbour`.
import type { Instant, Step } from '../../../pattern-api/walkthrough.ts'
import type { BulkheadSettings } from '../parameters.ts'
import { appFields } from '../protocol/app.ts'

const heldBySearch = ({ nodes }: Instant) => appFields.of(nodes.app).toB ?? 0

export const permitsPrediction: readonly Step<BulkheadSettings>[] = [
  {
    id: 'healthy',
    run: { interventions: ['slow b x10 from 1s'] },
    until: 990,
    speed: 0.3,
    leadIn: {
      en: 'Watch how many of the shop’s permits are in use.',
      fr: 'Observez combien de permis de la boutique sont occupés.',
    },
    says: {
      en: 'The shop has 10 permits for all its calls. It calls the Search service 6 times per second, and each call takes about 50 ms.',
      fr: 'La boutique a 10 permis pour tous ses appels. Elle appelle le service Recherche 6 fois par seconde, et chaque appel dure environ 50 ms.',
    },
    short: {
      en: 'The shop has 10 permits, and calls the Search service 6 times per second.',
      fr: 'La boutique a 10 permis, et appelle le service Recherche 6 fois par seconde.',
    },
    question: {
      premise: {
        en: 'A shop has 10 permits for all its calls, and each call holds one until its response arrives. It calls the Search service 6 times per second, and each call takes about 50 ms.',
        fr: 'Une boutique a 10 permis pour tous ses appels, et chaque appel en occupe un jusqu’à sa réponse. Elle appelle le service Recherche 6 fois par seconde, et chaque appel dure environ 50 ms.',
      },
      asks: {
        en: 'The Search service is about to become ten times slower: 500 ms per call. How many permits will its calls hold?',
        fr: 'Le service Recherche va devenir dix fois plus lent : 500 ms par appel. Combien de permis ses appels occuperont-ils ?',
      },
      answers: [
        {
          says: { en: 'One at most', fr: 'Un au plus' },
          why: {
            en: 'Several calls now start before the first one ends.',
            fr: 'Plusieurs appels commencent désormais avant la fin du premier.',
          },
          right: (instant) => heldBySearch(instant) <= 1,
        },
        {
          says: { en: 'A few', fr: 'Quelques-uns' },
          why: {
            en: 'Six calls per second, each lasting half a second, hold three permits on average.',
            fr: 'Six appels par seconde, d’une demi-seconde chacun, occupent trois permis en moyenne.',
          },
          right: (instant) => heldBySearch(instant) > 1 && heldBySearch(instant) < 10,
        },
        {
          says: { en: 'All ten', fr: 'Les dix' },
          why: {
            en: 'Slow calls still end, and release their permits as fast as new calls take them.',
            fr: 'Même lents, les appels se terminent, et rendent leur permis aussi vite que les suivants en prennent.',
          },
          right: (instant) => heldBySearch(instant) === 10,
        },
      ],
    },
  },
  {
    id: 'slow',
    run: { interventions: ['slow b x10 from 1s'] },
    until: 3000,
    speed: 0.4,
    numbers: (instant) => ({ held: heldBySearch(instant) }),
    holds: [({ metrics }) => metrics.refusedA === 0],
    leadIn: {
      en: 'The Search service slows down. Count the permits that it holds.',
      fr: 'Le service Recherche ralentit. Comptez les permis qu’il occupe.',
    },
    says: {
      en: 'Calls to the Search service hold {held} permits, so Checkout is not affected. By Little’s law, the permits in use are the call rate times the duration of a call. Filling the pool takes much longer calls.',
      fr: 'Les appels au service Recherche occupent {held} permis : Paiement n’est pas touché. D’après la loi de Little, ce nombre est le débit multiplié par la durée d’un appel. Pour remplir le pool, il faut des appels bien plus longs.',
    },
    short: {
      en: 'The slow service holds only {held} permits: the call rate times the duration.',
      fr: 'Le service lent n’occupe que {held} permis : le débit multiplié par la durée.',
    },
  },
]
