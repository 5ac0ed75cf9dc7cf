// A story about what a gateway does for the services behind it, what a 504 means, and what a single entry point costs.
import type { Instant, Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { GatewaySettings } from '../../parameters.ts'
import { SERVICES } from '../../protocol/nodes.ts'
import { oneForEachFilter, UNHURRIED } from '../situations.ts'

/** The bot sends ten requests, two per second, to each service in turn. */
const FLOOD = Array.from({ length: 10 }, (_, index) => {
  const path = [`/users/${index}`, `/products/${index}`, '/users/me/orders'][index % 3]
  return `ask bot request path=${path} at ${100 + 500 * index}ms`
})
const WHOLE_FLOOD = { fromMs: 80, until: 5480, speed: 0.6 }

/** The order service takes longer than the gateway's timeout. */
const SLOW_ORDERS = {
  parameters: { ...UNHURRIED, latency: 200, callTimeout: 1000, serviceTime: 1200 },
  interventions: ['ask client request path=/orders at 1s', 'ask client request path=/orders at 3s'],
}

const reached = ({ metrics }: Instant) => Number(metrics.reached)
const limited = ({ metrics }: Instant) => Number(metrics.status429)
const orders = ({ metrics }: Instant) => Number(metrics.orders)

export const singleEntryPoint: Walkthrough<GatewaySettings> = {
  id: 'one-door',
  title: { en: 'A single entry point', fr: 'Un point d’entrée unique' },
  minutes: 5,
  run: { variant: 'gateway', parameters: UNHURRIED, untilMs: 6000, interventions: FLOOD },
  shows: 'picture',
  steps: [
    {
      id: 'no-gateway',
      run: { variant: 'direct' },
      ...WHOLE_FLOOD,
      leadIn: {
        en: 'A bot calls a shop’s three services directly. Watch the checks in front of each one.',
        fr: 'Un bot appelle directement les trois services d’une boutique. Regardez les contrôles placés devant chacun.',
      },
      says: {
        en: 'In each service, **authentication** checks the token that identifies the caller. Then **rate limiting** allows that caller one request per second. The bot sent two per second, but spread them over the services, so all 10 got through.',
        fr: 'Dans chaque service, l’**authentification** vérifie le jeton qui identifie l’appelant. Puis le **rate limiting** lui accorde une requête par seconde. Le bot en a envoyé deux par seconde, mais réparties entre les services : les 10 sont passées.',
      },
      short: {
        en: 'Each service does its own **authentication** and **rate limiting**.',
        fr: 'Chaque service gère lui-même l’**authentification** et le **rate limiting**.',
      },
      hides: ['client'],
      holds: [(now) => reached(now) === 10 && limited(now) === 0],
      question: {
        premise: {
          en: 'Each of three services authenticates its callers, and allows each caller one request per second, with no burst. A bot sent 10 requests, one every half second. It spread them over the services, so all 10 got through.',
          fr: 'Trois services authentifient chacun leurs appelants, et leur accordent une requête par seconde, sans rafale. Un bot a envoyé 10 requêtes, une toutes les demi-secondes. Il les a réparties entre les services : les 10 sont donc passées.',
        },
        asks: {
          en: 'We move both checks into one server in front of the services, with the same limit. How many of the same 10 requests will reach a service?',
          fr: 'Regroupons ces contrôles dans un serveur placé devant les services, avec la même limite. Sur les 10 mêmes requêtes, combien atteindront un service ?',
        },
        answers: [
          {
            says: { en: '10', fr: '10' },
            why: {
              en: 'One server sees all of the bot’s requests, whichever service they are for.',
              fr: 'Un serveur unique voit toutes les requêtes du bot, quel que soit le service visé.',
            },
            right: (now) => reached(now) === 10,
          },
          {
            says: { en: '5', fr: '5' },
            why: {
              en: 'The bot now has a single quota, and sends twice as much as it allows.',
              fr: 'Le bot n’a plus qu’un seul quota, et envoie le double de ce qu’il autorise.',
            },
            right: (now) => reached(now) === 5,
          },
          {
            says: { en: '1', fr: '1' },
            why: {
              en: 'Exceeding the limit does not get the bot banned. Only its excess requests are rejected.',
              fr: 'Dépasser la limite ne fait pas bannir le bot : seules ses requêtes en trop sont rejetées.',
            },
            right: (now) => reached(now) === 1,
          },
        ],
      },
    },
    {
      id: 'with-gateway',
      ...WHOLE_FLOOD,
      leadIn: {
        en: 'The same 10 requests arrive at a single entry point. Watch how far each one gets.',
        fr: 'Les 10 mêmes requêtes arrivent à un point d’entrée unique. Regardez jusqu’où va chacune.',
      },
      says: {
        en: 'This server is an **API gateway**. It sees all of the bot’s traffic, so it turns back every second request. **Routing** sends each of the other {reached} to the right service, according to its path.',
        fr: 'Ce serveur est une **API gateway**, ou passerelle. Comme elle voit tout le trafic du bot, elle refoule une requête sur deux. Le **routage** dirige chacune des {reached} autres vers le bon service, d’après son chemin.',
      },
      short: {
        en: 'The **API gateway** applies one limit for all the services.',
        fr: 'L’**API gateway** applique une seule limite pour tous les services.',
      },
      numbers: (now) => ({ reached: reached(now) }),
      hides: ['client', 'cache'],
      holds: [(now) => reached(now) === 5 && limited(now) === 5],
    },
    {
      id: 'filter-chain',
      run: { interventions: oneForEachFilter(0) },
      fromMs: 80,
      until: 4250,
      speed: 0.41,
      leadIn: {
        en: 'Customers arrive too, and the bot tries a forged token. Watch where each request turns back.',
        fr: 'Des visiteurs arrivent, et le bot tente un jeton falsifié. Regardez où chaque requête fait demi-tour.',
      },
      says: {
        en: 'The gateway’s checks form a **filter chain**, and any filter can end a request’s journey. Authentication rejected the forged token, and the rate limit rejected {limited} requests. The cache answered the second request for a product page without calling the service.',
        fr: 'Les contrôles de la passerelle forment une **chaîne de filtres**, dont chacun peut arrêter une requête. L’authentification a rejeté le jeton falsifié, et {limited} requêtes ont dépassé le quota. Le cache a répondu à la seconde demande d’une fiche produit sans appeler le service.',
      },
      short: {
        en: 'Each filter of the **filter chain** passes a request on, rejects it or answers it.',
        fr: 'Dans la **chaîne de filtres**, chaque filtre transmet la requête, la rejette ou y répond.',
      },
      numbers: (now) => ({ limited: limited(now) }),
      nodes: ['gateway'],
      holds: [({ metrics }) => metrics.status401 === 1 && metrics.fromCache === 1],
      advice: {
        en: 'Many people answer no, because an error suggests that nothing happened. Ask them how the service would find out that the gateway has stopped waiting.',
        fr: 'Beaucoup répondent non, car une erreur laisse penser qu’il ne s’est rien passé. Demandez-leur comment le service saurait que la passerelle a cessé d’attendre.',
      },
      question: {
        premise: {
          en: 'An API gateway forwards each request to a service, and waits for the response until a timeout. The only messages between them are requests and responses.',
          fr: 'Une passerelle API transmet chaque requête à un service, et attend la réponse jusqu’à un timeout. Ils n’échangent que des requêtes et des réponses.',
        },
        asks: {
          en: 'A customer places an order. @orders needs 1.2 s, but the gateway gives up after 1 s and returns an error. Is the order created?',
          fr: 'Un visiteur passe commande. @orders a besoin de 1,2 s, mais la passerelle abandonne après 1 s et renvoie une erreur. La commande est-elle créée ?',
        },
        answers: [
          {
            says: { en: 'Yes', fr: 'Oui' },
            why: {
              en: 'The service does not know that the gateway has given up, so it finishes its work.',
              fr: 'Le service ignore que la passerelle a abandonné : il termine son travail.',
            },
            right: (now) => orders(now) > 0,
          },
          {
            says: { en: 'No', fr: 'Non' },
            why: {
              en: 'The gateway only stops waiting. It sends no cancellation to the service.',
              fr: 'La passerelle cesse seulement d’attendre. Elle n’envoie aucune annulation au service.',
            },
            right: (now) => orders(now) === 0,
          },
        ],
      },
    },
    {
      id: 'gateway-timeout',
      run: SLOW_ORDERS,
      fromMs: 950,
      until: 2680,
      speed: 0.22,
      leadIn: {
        en: 'Follow the order, and watch the gateway’s timeout run down.',
        fr: 'Suivez la commande, et regardez le timeout de la passerelle s’écouler.',
      },
      says: {
        en: 'After 1 s, the gateway returns **504 Gateway Timeout**. @orders keeps working and creates the order after 1.2 s. A 504 does not mean that the request failed, only that its outcome is unknown.',
        fr: 'Après 1 s, la passerelle renvoie l’erreur **504 Gateway Timeout**. @orders continue pourtant, et crée la commande après 1,2 s. Un 504 ne signifie pas que la requête a échoué, mais que son résultat est inconnu.',
      },
      short: {
        en: 'The customer gets a **504 Gateway Timeout**, but the order is created anyway.',
        fr: 'Le visiteur reçoit une erreur **504 Gateway Timeout**, mais la commande est quand même créée.',
      },
      nodes: ['client', 'gateway', 'orders'],
      hides: ['bot'],
      holds: [({ metrics }) => metrics.status504 === 1 && metrics.orders === 1],
    },
    {
      id: 'duplicate-order',
      run: SLOW_ORDERS,
      fromMs: 2950,
      until: 4680,
      speed: 0.28,
      leadIn: {
        en: 'The customer has seen only an error, and clicks again.',
        fr: 'Le visiteur n’a vu qu’une erreur, et clique de nouveau.',
      },
      says: {
        en: 'The customer assumes that the order failed and tries again, so the same order is created {orders} times. This is why the gateway itself only retries reads. To be retried safely, a write needs an **idempotency key**, which lets the service recognize a repeat.',
        fr: 'Le visiteur croit à un échec et réessaie : la même commande est créée {orders} fois. C’est pourquoi la passerelle, elle, ne réessaie que les lectures. Pour être renvoyée sans risque, une écriture doit porter une **clé d’idempotence**, qui permet au service de repérer le doublon.',
      },
      short: {
        en: 'The customer tries again, and the order is created twice.',
        fr: 'Le visiteur réessaie, et sa commande est créée deux fois.',
      },
      numbers: (now) => ({ orders: orders(now) }),
      nodes: ['client', 'orders'],
      hides: ['bot'],
      holds: [(now) => orders(now) === 2],
    },
    {
      id: 'single-point-of-failure',
      run: { parameters: { ...UNHURRIED, requestRate: 3, botShare: 0 }, interventions: ['crash gateway at 2500ms'] },
      fromMs: 1000,
      until: 5400,
      speed: 0.55,
      leadIn: {
        en: 'Back to ordinary traffic. The gateway is about to crash.',
        fr: 'Retour à un trafic ordinaire. La passerelle va planter.',
      },
      says: {
        en: 'All three services are healthy, but no request can reach them, and the customers don’t even get an error. The gateway is a **single point of failure**.',
        fr: 'Les trois services fonctionnent, mais aucune requête ne leur parvient, et les visiteurs ne reçoivent même pas d’erreur. La passerelle est un **point de défaillance unique**.',
      },
      short: {
        en: 'The gateway is a **single point of failure**: when it crashes, no service can be reached.',
        fr: 'La passerelle est un **point de défaillance unique** : si elle plante, aucun service n’est joignable.',
      },
      hides: ['bot', 'results'],
      holds: [({ nodes }) => SERVICES.every((id) => nodes[id]?.state === 'idle')],
      question: {
        premise: {
          en: 'All of a shop’s traffic goes through one API gateway. It allows each caller, including a bot, one request per second.',
          fr: 'Tout le trafic d’une boutique traverse une seule passerelle API. Elle accorde une requête par seconde à chaque appelant, dont un bot.',
        },
        asks: {
          en: 'To survive a crash, we spread the traffic over three gateways, each with the same rate limit and its counters in memory. How much traffic is the bot now allowed?',
          fr: 'Pour résister à un crash, répartissons le trafic sur trois passerelles, réglées sur la même limite de débit, avec leurs compteurs en mémoire. À quel débit le bot a-t-il droit désormais ?',
        },
        answers: [
          {
            says: { en: 'The same as with one gateway', fr: 'Au même qu’avec une seule passerelle' },
            why: {
              en: 'That would be true if the gateways shared their counters.',
              fr: 'Ce serait vrai si les passerelles partageaient leurs compteurs.',
            },
            right: (now) => limited(now) > 0,
          },
          {
            says: { en: 'Three times as much', fr: 'Au triple' },
            why: {
              en: 'Each gateway sees only a third of the bot’s requests, and grants it a full quota.',
              fr: 'Chaque passerelle ne voit qu’un tiers des requêtes du bot, et lui accorde un quota complet.',
            },
            right: (now) => limited(now) === 0,
          },
        ],
      },
    },
    {
      id: 'separate-counters',
      run: { parameters: { ...UNHURRIED, gateways: 3 } },
      ...WHOLE_FLOOD,
      leadIn: {
        en: 'The bot sends its 10 requests again, to the three gateways in turn.',
        fr: 'Le bot renvoie ses 10 requêtes, aux trois passerelles à tour de rôle.',
      },
      says: {
        en: 'Each gateway keeps its own counters, so none of them sees the bot exceed the limit. All {reached} requests get through again, as they did without a gateway. A global limit needs shared counters.',
        fr: 'Chaque passerelle tient ses propres compteurs : aucune ne voit le bot dépasser la limite. Les {reached} requêtes passent de nouveau, comme sans passerelle. Une limite globale exige des compteurs partagés.',
      },
      short: {
        en: 'Three gateways with separate counters give the bot three times its quota.',
        fr: 'Avec trois passerelles aux compteurs séparés, le bot obtient le triple de son quota.',
      },
      numbers: (now) => ({ reached: reached(now) }),
      hides: ['client'],
      holds: [(now) => limited(now) === 0 && reached(now) === 10],
    },
  ],
  limits: {
    en: 'A gateway handles **cross-cutting concerns** such as authentication in one place, instead of in every service. In return, it adds a network hop to each request, and its failure affects every client. It does not make the services themselves more reliable.',
    fr: 'Une passerelle centralise les **préoccupations transversales**, comme l’authentification, ce qui évite de les traiter dans chaque service. En contrepartie, elle ajoute un saut réseau à chaque requête, et sa panne touche tous les clients. Elle ne rend pas les services eux-mêmes plus fiables.',
  },
}
