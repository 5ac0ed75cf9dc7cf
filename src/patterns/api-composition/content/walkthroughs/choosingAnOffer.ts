// How an aggregator's single result can hide a late or an invalid offer.

import type { Instant, Walkthrough, WalkthroughRun } from '../../../../pattern-api/walkthrough.ts'
import { US_PER_MS } from '../../../../sim/time.ts'
import type { CompositionSettings } from '../../parameters.ts'
import type { CompositionTrace } from '../../protocol/trace.ts'
import { hasResponded, REQUEST_MS, responseOf, SEND_REQUEST, twinOf } from './response.ts'

const PARAMETERS = {
  jitter: 0,
  latency: 20,
  readerLatency: 20,
  requestRate: 0,
  workers: 1,
  deadline: 200,
  gaps: 'hidden',
  checkOffers: false,
} as const
const SLOW_SHOP: Partial<WalkthroughRun<CompositionSettings>> = {
  interventions: ['slow s3 +180ms for 1 call at 500ms', SEND_REQUEST],
}

/** How long after the aggregator's response the offer of s3 arrived. */
function lateMs({ trace }: Instant<CompositionTrace>): number {
  let chosen = 0
  for (const event of trace) {
    if (event.type === 'message.sent' && event.message.type === 'response') chosen = event.t
    if (event.type === 'message.delivered' && event.from === 's3') return Math.round((event.t - chosen) / US_PER_MS)
  }
  return 0
}

const SPEED = 0.035

export const choosingAnOffer: Walkthrough<CompositionSettings, CompositionTrace> = {
  id: 'the-answer-looks-complete',
  title: { en: 'What can an aggregator hide?', fr: 'Que peut cacher un agrégateur ?' },
  minutes: 4,
  run: { variant: 'withRules', parameters: PARAMETERS, untilMs: 3000, interventions: [SEND_REQUEST] },
  shows: 'picture',
  steps: [
    {
      id: 'cheapest-offer',
      fromMs: REQUEST_MS,
      until: hasResponded,
      speed: SPEED,
      hides: ['deadline', 'calls'],
      leadIn: {
        en: 'Four shops sell the same product. Watch their offers, and see which one reaches the client.',
        fr: 'Quatre vendeurs proposent le même produit. Suivez leurs offres, et voyez laquelle parvient au client.',
      },
      says: {
        en: 'An **aggregator** collects several responses and reduces them to one result. This one requests an offer from four shops and returns the cheapest: €{price} from @{shop}.',
        fr: 'Un **agrégateur** collecte plusieurs réponses et en tire un seul résultat. Ici, il demande une offre à quatre vendeurs et renvoie la moins chère : {price} €, chez @{shop}.',
      },
      short: {
        en: 'The aggregator collects four offers and returns the cheapest.',
        fr: 'L’agrégateur collecte quatre offres et renvoie la moins chère.',
      },
      numbers: (now) => ({ price: Number(responseOf(now).price), shop: String(responseOf(now).shop) }),
      advice: {
        en: 'Many people expect the aggregator to wait for the €9 offer. Ask how it could know that a better offer is on its way.',
        fr: 'Beaucoup pensent que l’agrégateur attendra l’offre à 9 €. Demandez comment il saurait qu’une meilleure offre va arriver.',
      },
      question: {
        premise: {
          en: 'An aggregator requests an offer from four shops in parallel, and returns the cheapest: €{price} from @{shop}. The next cheapest is €11.',
          fr: 'Un agrégateur demande une offre à quatre vendeurs en parallèle, et renvoie la moins chère : {price} €, chez @{shop}. La suivante est à 11 €.',
        },
        asks: {
          en: '@s3, the cheapest, now takes 280 ms to respond. The aggregator’s **deadline** is 200 ms, and it does not require an offer from every shop. What will the client get?',
          fr: '@s3, le moins cher, met maintenant 280 ms à répondre. La **deadline** de l’agrégateur est de 200 ms, et il n’exige pas une offre de chaque vendeur. Que recevra le client ?',
        },
        answers: [
          {
            says: { en: '€11, from another shop', fr: '11 €, chez un autre vendeur' },
            why: {
              en: 'The aggregator chooses among the offers that arrive in time.',
              fr: 'L’agrégateur choisit parmi les offres arrivées à temps.',
            },
            right: (now) => responseOf(now).price === 11,
          },
          {
            says: { en: '€9, a little later', fr: '9 €, un peu plus tard' },
            why: {
              en: 'The aggregator does not know that a better offer is on its way.',
              fr: 'L’agrégateur ne sait pas qu’une meilleure offre est en route.',
            },
            right: (now) => responseOf(now).price === 9,
          },
          {
            says: { en: 'An error', fr: 'Une erreur' },
            why: {
              en: 'Three offers have arrived, and one is enough.',
              fr: 'Trois offres sont arrivées, et une seule suffit.',
            },
            right: (now) => responseOf(now).price === undefined,
          },
        ],
      },
    },
    {
      id: 'deadline',
      run: SLOW_SHOP,
      fromMs: REQUEST_MS,
      until: hasResponded,
      speed: SPEED,
      hides: ['calls'],
      leadIn: {
        en: 'The ring shows the time left before the deadline. Keep an eye on @s3.',
        fr: 'L’anneau indique le temps restant avant la deadline. Surveillez @s3.',
      },
      says: {
        en: 'The deadline passes after 200 ms with no response from @s3. The aggregator returns the best of the other three offers, €{price}.',
        fr: 'La deadline expire après 200 ms, sans réponse de @s3. L’agrégateur renvoie la meilleure des trois autres offres, à {price} €.',
      },
      short: {
        en: 'At the deadline, the aggregator chooses among the offers it has.',
        fr: 'À la deadline, l’agrégateur choisit parmi les offres qu’il a reçues.',
      },
      numbers: (now) => ({ price: Number(responseOf(now).price) }),
    },
    {
      id: 'late-offer',
      run: SLOW_SHOP,
      until: REQUEST_MS + 315,
      speed: SPEED / 2,
      hides: ['calls'],
      leadIn: {
        en: '@s3 is still working. Follow its offer.',
        fr: '@s3 travaille encore. Suivez son offre.',
      },
      says: {
        en: 'The €9 offer arrives {ms} ms too late. A page with a missing section looks incomplete, but this price looks like any other. The client cannot tell that it is a **partial result**.',
        fr: 'L’offre à 9 € arrive {ms} ms trop tard. Sur une page, une section vide se remarque, alors que ce prix ressemble à n’importe quel autre. Le client ne peut pas savoir qu’il s’agit d’un **résultat partiel**.',
      },
      short: {
        en: 'A cheaper offer arrived too late, and the client cannot tell.',
        fr: 'Une offre moins chère est arrivée trop tard, et le client n’en sait rien.',
      },
      numbers: (now) => ({ ms: lateMs(now) }),
      holds: [(now) => responseOf(now).missing === undefined],
    },
    {
      id: 'missing-shop-reported',
      run: { ...SLOW_SHOP, parameters: { ...PARAMETERS, gaps: 'named' } },
      fromMs: REQUEST_MS,
      until: hasResponded,
      speed: SPEED,
      hides: ['calls'],
      leadIn: {
        en: '@s3 is late again. This time, look at what travels with the price.',
        fr: '@s3 est de nouveau en retard. Cette fois, regardez ce qui accompagne le prix.',
      },
      says: {
        en: 'The response now marks a hole: this price is the best of only {parts} offers, because @{missing} is missing. The client can accept it, or try again and wait longer.',
        fr: 'La réponse précise maintenant qu’elle porte sur {parts} offres et qu’il manque celle de @{missing}. Le client peut s’en contenter, ou réessayer en attendant plus longtemps.',
      },
      short: {
        en: 'The response now says which shop is missing.',
        fr: 'La réponse indique maintenant quel vendeur manque.',
      },
      numbers: (now) => ({ parts: Number(responseOf(now).parts), missing: String(responseOf(now).missing) }),
      question: {
        premise: {
          en: 'An aggregator requests an offer from four shops, and returns the cheapest that arrives before its deadline. It has no other rule. @s3 usually wins, at €9, but it was too slow for the latest request.',
          fr: 'Un agrégateur demande une offre à quatre vendeurs, et renvoie la moins chère de celles qui arrivent avant sa deadline. Il n’a pas d’autre règle. @s3 l’emporte d’habitude, à 9 €, mais il a été trop lent à la dernière requête.',
        },
        asks: {
          en: '@s3 is fast again, but a bug makes @s2 quote €0. Which offer will win?',
          fr: '@s3 est de nouveau rapide, mais à cause d’un bug, @s2 annonce 0 €. Quelle offre l’emportera ?',
        },
        answers: [
          {
            says: { en: '@s3, at €9', fr: '@s3, à 9 €' },
            why: {
              en: 'The aggregator would have to know that €0 is not a valid price.',
              fr: 'Il faudrait que l’agrégateur sache que 0 € n’est pas un prix valide.',
            },
            right: (now) => responseOf(now).shop === 's3',
          },
          {
            says: { en: 'None: the client gets an error', fr: 'Aucune : le client reçoit une erreur' },
            why: {
              en: 'To the aggregator, 0 is just another number.',
              fr: 'Pour l’agrégateur, 0 est un nombre comme un autre.',
            },
            right: (now) => responseOf(now).shop === undefined,
          },
          {
            says: { en: '@s2, at €0', fr: '@s2, à 0 €' },
            why: {
              en: 'The only rule is that the lowest price wins.',
              fr: 'La seule règle est que le prix le plus bas l’emporte.',
            },
            right: (now) => responseOf(now).shop === 's2',
          },
        ],
      },
    },
    {
      id: 'faulty-offer',
      run: { parameters: { ...PARAMETERS, gaps: 'named' }, interventions: ['do s2 misprice at 500ms', SEND_REQUEST] },
      twin: { parameters: { checkOffers: true } },
      fromMs: REQUEST_MS,
      until: hasResponded,
      speed: SPEED,
      hides: ['deadline', 'calls'],
      leadIn: {
        en: 'Only one of these two aggregators checks the offers. Follow the one from @s2.',
        fr: 'Un seul des deux agrégateurs vérifie les offres. Suivez celle de @s2.',
      },
      says: {
        en: 'Without validation, the faulty offer from @s2 is the cheapest, so the client is quoted €{price}. With validation, the aggregator discards that offer and returns €{checked}.',
        fr: 'Sans validation, l’offre erronée de @s2 est la moins chère : le prix annoncé au client est de {price} €. Avec validation, l’agrégateur écarte cette offre et renvoie {checked} €.',
      },
      short: {
        en: 'Without validation, a faulty offer beats all the real ones.',
        fr: 'Sans validation, une offre erronée l’emporte sur toutes les autres.',
      },
      numbers: (now) => ({ price: Number(responseOf(now).price), checked: Number(responseOf(twinOf(now)).price) }),
      holds: [(now) => responseOf(twinOf(now)).price === 9],
    },
  ],
  limits: {
    en: 'The client cannot see how a result was reached, so the aggregator should report missing inputs. A longer deadline finds better prices but makes clients wait, and validation only catches the errors that you anticipated.',
    fr: 'Le client ne voit pas comment le résultat a été obtenu. L’agrégateur doit donc signaler les réponses manquantes. Une deadline plus longue donne de meilleurs prix mais fait attendre les clients, et la validation ne détecte que les erreurs que l’on a prévues.',
  },
}
