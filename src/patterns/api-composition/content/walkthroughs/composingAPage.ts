// How long a composed page takes, and what to return when one of its services is down.
import type { RunInstant, Walkthrough, WalkthroughRun } from '../../../../pattern-api/walkthrough.ts'
import { US_PER_MS } from '../../../../sim/time.ts'
import type { CompositionSettings } from '../../parameters.ts'
import type { CompositionTrace } from '../../protocol/trace.ts'
import { hasResponded, REQUEST_MS, responseOf, SEND_REQUEST, toSeconds, twinOf } from './response.ts'

/** The latencies are long enough for each message to be followed. */
const ONE_ITEM = { jitter: 0, latency: 25, readerLatency: 25, requestRate: 0, workers: 1 }
const DEADLINE_MS = 200
const EIGHT_ITEMS = { ...ONE_ITEM, items: 8, workers: 4 }

const DELIVERY_DOWN: Partial<WalkthroughRun<CompositionSettings>> = {
  variant: 'parallel',
  parameters: { ...ONE_ITEM, gaps: 'refused', deadline: DEADLINE_MS },
  interventions: ['crash delivery at 500ms', SEND_REQUEST],
}

const latencyMs = ({ metrics }: RunInstant) => Math.round(Number(metrics.latencyP50Ms))
const hasWaitedForDeadline = ({ t }: RunInstant) => t >= (REQUEST_MS + DEADLINE_MS) * US_PER_MS

export const composingAPage: Walkthrough<CompositionSettings, CompositionTrace> = {
  id: 'one-part-is-missing',
  title: {
    en: 'Should one failed service break the whole page?',
    fr: 'Un service en panne doit-il bloquer toute la page ?',
  },
  minutes: 5,
  run: { variant: 'sequential', parameters: ONE_ITEM, untilMs: 6000, interventions: [SEND_REQUEST] },
  shows: 'picture',
  steps: [
    {
      id: 'sequential-calls',
      fromMs: REQUEST_MS,
      until: hasResponded,
      speed: 0.06,
      hides: ['deadline'],
      leadIn: {
        en: 'Each service holds one part of the client’s page. Watch one server, the composer, collect them.',
        fr: 'Chaque service détient une partie de la page du client. Un serveur, le composeur, les rassemble.',
      },
      says: {
        en: 'An order page needs data from five services. A composer calls each of them and joins the results, which is called **API composition**. Here the calls run one after another, as the bars show, so the page takes {ms} ms.',
        fr: 'La page d’une commande réunit les données de cinq services. Un composeur appelle chacun d’eux et assemble les résultats : c’est la **composition d’API**. Ici, les appels se suivent, comme le montrent les barres, et la page met {ms} ms.',
      },
      short: {
        en: 'With sequential calls, the latencies add up.',
        fr: 'Avec des appels séquentiels, les latences s’additionnent.',
      },
      numbers: (now) => ({ ms: latencyMs(now) }),
      question: {
        premise: {
          en: 'An order page needs data from five services, whose response times differ. A composer calls them one after another and joins the results, so the page takes {ms} ms. No call needs the result of another.',
          fr: 'La page d’une commande réunit les données de cinq services, dont les temps de réponse diffèrent. Un composeur les appelle l’un après l’autre et assemble les résultats : la page met {ms} ms. Aucun appel n’a besoin du résultat d’un autre.',
        },
        asks: {
          en: 'Suppose the composer makes all five calls in parallel. How long will the page take?',
          fr: 'Supposons que le composeur lance les cinq appels en parallèle. Combien de temps la page mettra-t-elle ?',
        },
        answers: [
          {
            says: { en: 'About as long as an average call', fr: 'À peu près le temps d’un appel moyen' },
            why: {
              en: 'The page also has to wait for the calls that are slower than average.',
              fr: 'La page doit aussi attendre les appels plus lents que la moyenne.',
            },
            right: (now) => latencyMs(now) < 165,
          },
          {
            says: { en: 'About as long as the longest call', fr: 'À peu près le temps de l’appel le plus long' },
            why: {
              en: 'By the time @price responds, all the others have finished.',
              fr: 'Quand @price répond, tous les autres ont déjà terminé.',
            },
            right: (now) => latencyMs(now) >= 165 && latencyMs(now) < 230,
          },
          {
            says: { en: 'About half as long', fr: 'À peu près deux fois moins' },
            why: {
              en: 'That could happen if one call had to wait for the result of another, but these calls are independent.',
              fr: 'Ce serait possible si un appel devait attendre le résultat d’un autre, mais ici les appels sont indépendants.',
            },
            right: (now) => latencyMs(now) >= 230,
          },
        ],
      },
    },
    {
      id: 'parallel-calls',
      run: { variant: 'parallel' },
      fromMs: REQUEST_MS,
      until: hasResponded,
      speed: 0.035,
      hides: ['deadline'],
      leadIn: {
        en: 'Watch the calls leave, and see which part comes back last.',
        fr: 'Regardez partir les appels, et repérez la partie qui revient en dernier.',
      },
      says: {
        en: 'The composer now sends all five calls in parallel, which is called **fan-out**. It only has to wait for the slowest service, @price, so the page takes {ms} ms.',
        fr: 'Le composeur lance maintenant les cinq appels en parallèle : on parle de **fan-out**. Il n’attend plus que le service le plus lent, @price, et la page met {ms} ms.',
      },
      short: {
        en: 'With parallel calls, only the slowest one matters.',
        fr: 'Avec des appels parallèles, seul le plus lent compte.',
      },
      numbers: (now) => ({ ms: latencyMs(now) }),
    },
    {
      id: 'n-plus-one',
      run: { variant: 'parallel', parameters: EIGHT_ITEMS },
      fromMs: REQUEST_MS,
      until: hasResponded,
      speed: 0.035,
      hides: ['deadline'],
      leadIn: {
        en: 'This order has eight items, and each needs a price. Keep an eye on @price.',
        fr: 'Cette commande compte huit articles, et il faut un prix pour chacun. Surveillez @price.',
      },
      says: {
        en: 'This order has 8 items, and the composer fetches each price separately. One call for the order plus one per item is the **N+1 problem**. @price only handles 4 calls at a time, so the other 4 have to wait and the page takes {ms} ms.',
        fr: 'Cette commande compte 8 articles, et le composeur demande chaque prix séparément. Un appel pour la commande, plus un par article : c’est le **problème N+1**. @price ne traite que 4 appels à la fois ; les 4 autres attendent, et la page met {ms} ms.',
      },
      short: {
        en: 'One call for the order, plus one for each item: this is the **N+1 problem**.',
        fr: 'Un appel pour la commande, plus un par article : c’est le **problème N+1**.',
      },
      numbers: (now) => ({ ms: latencyMs(now) }),
    },
    {
      id: 'batching',
      run: { variant: 'batched', parameters: EIGHT_ITEMS },
      fromMs: REQUEST_MS,
      until: hasResponded,
      speed: 0.035,
      hides: ['deadline'],
      leadIn: {
        en: 'The page still needs eight prices. Count the calls to @price.',
        fr: 'Il faut toujours huit prix. Comptez les appels à @price.',
      },
      says: {
        en: 'The remedy is **batching**: a single call fetches all 8 prices. It takes a little longer than fetching one, but no call has to wait. The page now needs 5 calls instead of 12, and takes {ms} ms.',
        fr: 'Le remède est le **batching** : un seul appel récupère les 8 prix. Cet appel est un peu plus long que les précédents, mais il n’attend pas dans la file. Il suffit maintenant de 5 appels au lieu de 12, et la page est prête en {ms} ms.',
      },
      short: {
        en: 'With **batching**, one call fetches all the prices.',
        fr: 'Avec le **batching**, un seul appel récupère tous les prix.',
      },
      numbers: (now) => ({ ms: latencyMs(now) }),
      question: {
        premise: {
          en: 'An order page needs 12 calls to services in a data centre, unless its 8 prices are fetched in one batch. These 12 calls represent about 0.8 s of work in all, not counting the network.',
          fr: 'La page d’une commande demande 12 appels à des services situés dans un datacenter, sauf si le batching regroupe ses 8 prix. Ces 12 appels représentent environ 0,8 s de travail en tout, sans compter le réseau.',
        },
        asks: {
          en: 'Suppose a phone composes the page itself, without batching, and makes the 12 calls one after another. Each **round trip** to the data centre takes 150 ms. How long will the page take?',
          fr: 'Supposons qu’un téléphone compose lui-même la page, sans batching, et fasse les 12 appels l’un après l’autre. Chaque **aller-retour** vers le datacenter prend 150 ms. Combien de temps la page mettra-t-elle ?',
        },
        answers: [
          {
            says: { en: 'About 2.5 seconds', fr: 'Environ 2,5 secondes' },
            why: {
              en: 'The 12 round trips alone take 1.8 seconds, before the services do any work.',
              fr: 'À eux seuls, les 12 allers-retours prennent 1,8 seconde, sans compter le travail des services.',
            },
            right: (now) => latencyMs(now) >= 2000,
          },
          {
            says: { en: 'About 1.5 seconds', fr: 'Environ 1,5 seconde' },
            why: {
              en: 'That would be true with the composer in the data centre, so that the phone makes only one call.',
              fr: 'Ce serait vrai avec un composeur dans le datacenter : le téléphone ne ferait alors qu’un appel.',
            },
            right: (now) => latencyMs(now) >= 600 && latencyMs(now) < 2000,
          },
          {
            says: { en: 'About 0.3 seconds', fr: 'Environ 0,3 seconde' },
            why: {
              en: 'That would be true if the calls ran in parallel.',
              fr: 'Ce serait vrai si les appels étaient parallèles.',
            },
            right: (now) => latencyMs(now) < 600,
          },
        ],
      },
    },
    {
      id: 'slow-round-trips',
      run: { parameters: { ...EIGHT_ITEMS, composedOn: 'device', readerLatency: 75, deadline: 5000 } },
      fromMs: REQUEST_MS,
      until: hasResponded,
      speed: 0.28,
      hides: ['deadline'],
      leadIn: {
        en: 'The shaded area is the phone, which now contains the composer. Watch the response time.',
        fr: 'La zone grisée est le téléphone, qui contient maintenant le composeur. Surveillez la latence.',
      },
      says: {
        en: 'Each of the 12 calls crosses the slow mobile network, so the page takes {s} seconds. With the composer in the data centre, the phone would pay for only one round trip.',
        fr: 'Chacun des 12 appels traverse le réseau mobile, et la page met {s} secondes. Avec un composeur dans le datacenter, le téléphone ne paierait qu’un seul aller-retour.',
      },
      short: {
        en: 'On a phone, every call costs a slow round trip.',
        fr: 'Sur un téléphone, chaque appel coûte un long aller-retour.',
      },
      numbers: (now) => ({ s: toSeconds(latencyMs(now)) }),
      question: {
        premise: {
          en: 'An order page was composed on a phone, which was slow, so a composer in the data centre builds it again. It calls @order and then @customer. A change to the data is about to be made between these two calls.',
          fr: 'La page d’une commande était composée sur un téléphone, ce qui était lent : un composeur la construit donc de nouveau dans le datacenter. Il appelle @order, puis @customer. Les données vont être modifiées entre ces deux appels.',
        },
        asks: {
          en: 'Back in the data centre, @order and @customer both store the customer’s name. Anna Berg becomes Anna Holm while her page is being composed. Which name will it show?',
          fr: 'Revenons au datacenter. Les services @[order] et @[customer] stockent tous deux le nom de la cliente. Anna Berg devient Anna Holm pendant la composition de sa page. Quel nom s’affichera ?',
        },
        answers: [
          {
            says: { en: 'The old one', fr: 'L’ancien' },
            why: {
              en: 'A single database could read everything as of one moment, but separate services cannot.',
              fr: 'Avec une seule base de données, on pourrait tout lire au même instant. Avec des services distincts, c’est impossible.',
            },
            right: (now) => responseOf(now).names?.join() === 'Anna Berg',
          },
          {
            says: { en: 'The new one', fr: 'Le nouveau' },
            why: {
              en: 'Only the calls made after the change return the new name.',
              fr: 'Seuls les appels faits après le changement renvoient le nouveau nom.',
            },
            right: (now) => responseOf(now).names?.join() === 'Anna Holm',
          },
          {
            says: { en: 'Both', fr: 'Les deux' },
            why: {
              en: 'Each service returns the name it has when it is called.',
              fr: 'Chaque service renvoie le nom qu’il connaît au moment de l’appel.',
            },
            right: (now) => responseOf(now).names?.length === 2,
          },
        ],
      },
    },
    {
      id: 'inconsistent-page',
      run: { interventions: [SEND_REQUEST, `do customer rename at ${REQUEST_MS + 120}ms`] },
      fromMs: REQUEST_MS,
      until: hasResponded,
      speed: 0.06,
      hides: ['deadline'],
      leadIn: {
        en: 'The name changes just after the first call. Read the page when it arrives.',
        fr: 'Le nom change juste après le premier appel. Lisez la page quand elle arrive.',
      },
      says: {
        en: '@order responded before the change and @customer after it, so the page shows both names. Unlike a query in a single database, API composition does not read a **consistent snapshot**.',
        fr: '@order a répondu avant le changement, et @customer après : la page affiche les deux noms. Contrairement à une requête dans une seule base, la composition d’API ne lit pas un **snapshot cohérent**.',
      },
      short: {
        en: 'The services are read at different times, so the page can be inconsistent.',
        fr: 'Les services répondent à des instants différents : la page peut être incohérente.',
      },
      advice: {
        en: 'Ask the audience in which order the services are read, and when the name must have changed.',
        fr: 'Demandez dans quel ordre les services sont lus, et à quel moment le nom a dû changer.',
      },
      question: {
        premise: {
          en: 'A composer builds an order page from five parts, which it requests from five services in parallel.',
          fr: 'Un composeur construit la page d’une commande à partir de cinq parties, qu’il demande à cinq services en parallèle.',
        },
        asks: {
          en: 'Now @delivery crashes, and messages to it are simply lost. The composer requires all five parts and waits at most 200 ms, its **deadline**. What will the client get?',
          fr: 'Cette fois, @delivery plante, et les messages qui lui sont destinés se perdent. Le composeur exige les cinq parties et attend au plus 200 ms, sa **deadline**. Que recevra le client ?',
        },
        answers: [
          {
            says: { en: 'An error, immediately', fr: 'Une erreur, tout de suite' },
            why: {
              en: 'A crashed service sends nothing, not even an error, so the composer has no reason to give up early.',
              fr: 'Un service en panne n’envoie rien, pas même une erreur : le composeur n’a aucune raison d’abandonner plus tôt.',
            },
            right: (now) => !hasWaitedForDeadline(now),
          },
          {
            says: { en: 'An error, after a wait', fr: 'Une erreur, après une attente' },
            why: {
              en: 'A crashed service looks just like a slow one, so the composer waits until its deadline.',
              fr: 'Rien ne distingue un service en panne d’un service lent : le composeur attend jusqu’à sa deadline.',
            },
            right: (now) => responseOf(now).parts === undefined && hasWaitedForDeadline(now),
          },
          {
            says: { en: 'The other four parts', fr: 'Les quatre autres parties' },
            why: {
              en: 'They do arrive, but this composer only returns complete pages.',
              fr: 'Elles arrivent bien, mais ce composeur ne renvoie que des pages complètes.',
            },
            right: (now) => responseOf(now).parts === 4,
          },
        ],
      },
    },
    {
      id: 'partial-result',
      run: DELIVERY_DOWN,
      twin: { parameters: { gaps: 'named' } },
      fromMs: REQUEST_MS,
      until: hasResponded,
      speed: 0.035,
      leadIn: {
        en: 'The ring shows the time left before the deadline. Compare what the two clients receive.',
        fr: 'L’anneau indique le temps restant avant la deadline. Comparez ce que reçoivent les deux clients.',
      },
      says: {
        en: 'A composer that requires every part waits until its deadline, discards four good parts and returns an error. The alternative is a **partial result**, which contains the four parts and marks the hole. Serving a reduced page instead of failing is **graceful degradation**.',
        fr: 'Un composeur qui exige toutes les parties attend sa deadline, jette quatre parties valides et renvoie une erreur. L’autre solution est un **résultat partiel**, qui contient ces quatre parties et signale celle qui manque. Servir une page réduite plutôt qu’une erreur, c’est la **dégradation gracieuse**.',
      },
      short: {
        en: 'A **partial result** keeps the page useful when one service is down.',
        fr: 'Avec un **résultat partiel**, la page reste utile malgré la panne d’un service.',
      },
      holds: [(now) => responseOf(twinOf(now)).parts === 4],
    },
  ],
  limits: {
    en: 'A failed service should only break the page if its data is essential. Every required service lowers **availability**. If five services are each up 99.9% of the time, the page is complete only 99.5% of the time. And unlike a database join, composition offers no consistent snapshot, and no cheap way to sort or paginate across services.',
    fr: 'Un service en panne ne devrait bloquer la page que si ses données sont indispensables. En effet, chaque service requis réduit la **disponibilité**. Avec cinq services disponibles chacun à 99,9 %, la page n’est complète que 99,5 % du temps. Et contrairement à une jointure en base, la composition n’offre ni snapshot cohérent, ni moyen simple de trier ou de paginer les données de plusieurs services.',
  },
}
