// A story about tail latency: why a large fan-out makes most responses slow, and what hedging gains and costs.
import {
  type Instant,
  secondsSince,
  type Walkthrough,
  type WalkthroughRun,
} from '../../../../pattern-api/walkthrough.ts'
import { clientFields } from '../../../../pattern-parts/roles/client.ts'
import type { ScatterGatherSettings } from '../../parameters.ts'
import type { ScatterGatherTrace } from '../../protocol/trace.ts'

const REQUEST_MS = 1000
const HEDGING_DELAY_MS = 20

const EXACT = { leaves: 100, latency: 1, jitter: 0, deadline: 5000, partTimeout: 4000, hedgingDelay: HEDGING_DELAY_MS }
const SINGLE_REQUEST = { ...EXACT, requestRate: 0, slowPercent: 0, needed: 99 }

/** A single request, for which leaf 14 is slow. */
const STRAGGLER: Partial<WalkthroughRun<ScatterGatherSettings>> = {
  parameters: SINGLE_REQUEST,
  interventions: ['slow w14 +1s for 1 call at 500ms', `ask client request at ${REQUEST_MS}ms`],
}

const isAnswered = ({ nodes }: Instant) => clientFields.of(nodes.client).done === 1
const latencyMs = ({ metrics }: Pick<Instant, 'metrics'>) => Math.round(Number(metrics.latencyP50Ms))
const calls = ({ metrics }: Instant) => Number(metrics.callsToLeaves)

/** The percentage of responses so far that took more than 500 ms. */
function slowShare({ trace }: Instant): number {
  const since = new Map<number, number>()
  let all = 0
  let slow = 0
  for (const event of trace) {
    if (event.type === 'operation.invoked') since.set(event.id, event.t)
    if (event.type !== 'operation.completed') continue
    all += 1
    if (event.t - (since.get(event.id) ?? 0) > 500_000) slow += 1
  }
  return Math.round((100 * slow) / all)
}

/** The leaf that received the first hedged request. */
function hedgeTarget({ trace }: Instant<ScatterGatherTrace>): string {
  for (const event of trace) {
    if (event.type === 'message.sent' && event.message.type === 'part' && event.message.attempt > 1) return event.to
  }
  return ''
}

export const slowestDecides: Walkthrough<ScatterGatherSettings, ScatterGatherTrace> = {
  id: 'slowest-decides',
  title: {
    en: 'How fast is a search across 100 servers?',
    fr: 'Combien de temps prend une recherche sur 100 serveurs ?',
  },
  minutes: 4,
  run: {
    variant: 'all',
    parameters: SINGLE_REQUEST,
    untilMs: 3000,
    interventions: [`ask client request at ${REQUEST_MS}ms`],
  },
  steps: [
    {
      id: 'five-leaves',
      run: {
        parameters: { ...SINGLE_REQUEST, leaves: 5, needed: 4, workers: 1, latency: 2, jitter: 1, serviceTime: 3 },
      },
      fromMs: REQUEST_MS,
      until: isAnswered,
      speed: 0.002,
      leadIn: {
        en: 'The blue dot is a search. Follow it, and watch the five empty slots.',
        fr: 'Le point bleu est une recherche. Suivez-le, et regardez les cinq cases vides.',
      },
      says: {
        en: 'The search is split across five servers, called leaves. Another server, the root, calls them all in parallel, which is known as **fan-out**. Each result fills one slot, and the root responds when the last slot is full.',
        fr: 'La recherche est répartie sur cinq serveurs, appelés feuilles. Un autre serveur, la racine, les appelle tous en parallèle : c’est le **fan-out**. Chaque résultat remplit une case, et la racine répond quand la dernière est pleine.',
      },
      short: {
        en: 'The root calls every leaf in parallel (**fan-out**) and gathers the results.',
        fr: 'La racine appelle toutes les feuilles en parallèle (**fan-out**) et rassemble les résultats.',
      },
      hides: ['latency'],
      shows: 'picture',
    },
    {
      id: 'fan-out',
      fromMs: REQUEST_MS,
      until: isAnswered,
      leadIn: {
        en: 'Now there are 100 leaves, drawn as a grid of circles. Watch the response time.',
        fr: 'Il y a maintenant 100 feuilles, dessinées en grille. Surveillez la latence.',
      },
      says: {
        en: 'A real search index may need 100 leaves. The root now has 100 slots to fill, but the leaves all work at the same time. Every one of them is fast, so the complete response takes only {ms} ms.',
        fr: 'Un véritable index de recherche peut occuper 100 feuilles. La racine a maintenant 100 cases à remplir, mais toutes les feuilles travaillent en même temps. Comme elles sont toutes rapides, la réponse complète ne prend que {ms} ms.',
      },
      short: {
        en: 'The root calls 100 leaves in parallel and combines their results.',
        fr: 'La racine appelle 100 feuilles en parallèle et agrège leurs résultats.',
      },
      numbers: (now) => ({ ms: latencyMs(now) }),
      shows: 'picture',
      advice: {
        en: 'Try it with dice: how often do you get at least one six with one die, and with ten?',
        fr: 'Faites l’expérience avec des dés : quelle est la probabilité d’obtenir au moins un six avec un dé, puis avec dix ?',
      },
      question: {
        premise: {
          en: 'A root server sends each search to 100 leaf servers in parallel, and responds once it has all 100 results. When every leaf is fast, the response takes {ms} ms.',
          fr: 'Un serveur racine envoie chaque recherche à 100 feuilles en parallèle, et répond une fois qu’il a les 100 résultats. Quand toutes les feuilles sont rapides, la réponse prend {ms} ms.',
        },
        asks: {
          en: 'Now suppose that on each leaf, one call in 100 takes a full second. What share of the responses will be slow?',
          fr: 'Désormais, sur chaque feuille, un appel sur 100 prend une seconde. Quelle proportion des réponses sera lente ?',
        },
        answers: [
          {
            says: { en: 'About 1%', fr: 'Environ 1 %' },
            why: {
              en: 'That is true for one leaf, but a response is fast only if all 100 leaves are.',
              fr: 'C’est vrai pour une seule feuille, mais la réponse n’est rapide que si les 100 le sont.',
            },
            right: (now) => slowShare(now) < 5,
          },
          {
            says: { en: 'About 10%', fr: 'Environ 10 %' },
            why: {
              en: 'That would be true with 10 leaves.',
              fr: 'Ce serait vrai avec 10 feuilles.',
            },
            right: (now) => slowShare(now) >= 5 && slowShare(now) < 40,
          },
          {
            says: { en: 'More than half', fr: 'Plus de la moitié' },
            why: {
              en: 'The probability that all 100 leaves are fast is 0.99 to the power of 100, or 37%. The other 63% of responses are slow.',
              fr: 'La probabilité que les 100 feuilles soient rapides vaut 0,99 puissance 100, soit 37 %. Dans 63 % des cas, la réponse est donc lente.',
            },
            right: (now) => slowShare(now) >= 40,
          },
        ],
      },
    },
    {
      id: 'tail-latency',
      run: {
        parameters: { ...EXACT, requestRate: 5, slowPercent: 1 },
        interventions: [],
        untilMs: 9000,
        seed: 6,
      },
      fromMs: 0,
      until: 8000,
      speed: 0.9,
      leadIn: {
        en: 'Many requests follow. Each one adds a bar, as tall as its response time.',
        fr: 'Les requêtes s’enchaînent. Chacune ajoute une barre, dont la hauteur indique sa latence.',
      },
      says: {
        en: 'Each leaf is slow only 1% of the time, yet {slow}% of the responses in this run were slow, close to the expected 63%. The latency of a server’s slowest few calls is its **tail latency**. Fan-out amplifies it, because a single slow leaf delays the whole response.',
        fr: 'Chaque feuille n’est lente qu’une fois sur 100. Pourtant, {slow} % des réponses ont été lentes dans cette exécution, pour 63 % en théorie. La latence des appels les plus lents d’un serveur s’appelle la **tail latency**. Le fan-out l’amplifie, car une seule feuille lente retarde toute la réponse.',
      },
      short: {
        en: 'Fan-out amplifies **tail latency**: most requests hit at least one slow leaf.',
        fr: 'Le fan-out amplifie la **tail latency** : la plupart des requêtes tombent sur une feuille lente.',
      },
      numbers: (now) => ({ slow: slowShare(now) }),
      parts: ['latency'],
      shows: 'picture',
    },
    {
      id: 'straggler',
      run: STRAGGLER,
      fromMs: REQUEST_MS,
      until: REQUEST_MS + 1000,
      leadIn: {
        en: 'Here is a single slow request. Look for the empty slot.',
        fr: 'Voici une seule requête lente. Cherchez la case vide.',
      },
      says: {
        en: '99 parts arrived almost immediately, but after {s} s the root is still waiting for @w14. A leaf that holds up the response like this is called a **straggler**.',
        fr: '99 parties sont arrivées presque immédiatement, mais après {s} s, la racine attend toujours @w14. Une feuille qui bloque ainsi la réponse est un **retardataire** (straggler).',
      },
      short: {
        en: '99 parts have arrived, but the root is still waiting for one **straggler**.',
        fr: '99 parties sont arrivées, mais la racine attend toujours un **retardataire**.',
      },
      numbers: (now) => ({ s: secondsSince(REQUEST_MS, now) }),
      holds: [(now) => !isAnswered(now)],
      nodes: ['w14', 'root'],
      parts: ['latency'],
      shows: 'picture',
    },
    {
      id: 'partial-result',
      run: { ...STRAGGLER, variant: 'quorum' },
      fromMs: REQUEST_MS,
      until: isAnswered,
      leadIn: {
        en: 'The same leaf is slow, but the root now needs only 99 parts. Watch the response time.',
        fr: 'La même feuille est lente, mais la racine se contente de 99 parties. Surveillez la latence.',
      },
      says: {
        en: 'One remedy is not to wait. If 99 parts are enough, the root returns a **partial result** in {ms} ms and reports that the part from @w14 is missing. That is acceptable for a search, but not for a bank balance.',
        fr: 'Une première solution consiste à ne pas attendre. Si 99 parties suffisent, la racine renvoie un **résultat partiel** en {ms} ms et signale qu’il manque celle de @w14. C’est acceptable pour une recherche, mais pas pour un solde bancaire.',
      },
      short: {
        en: 'The root skips the straggler and returns a **partial result**.',
        fr: 'La racine n’attend pas le retardataire et renvoie un **résultat partiel**.',
      },
      numbers: (now) => ({ ms: latencyMs(now) }),
      nodes: ['root', 'w14'],
      parts: ['latency'],
      shows: 'picture',
      question: {
        premise: {
          en: 'A root server sends a search to 100 leaf servers in parallel. Each returns one part, normally in about 10 ms, and has a copy of another leaf’s data. This time, one leaf takes a full second.',
          fr: 'Un serveur racine envoie une recherche à 100 feuilles en parallèle. Chacune renvoie une partie, normalement en 10 ms environ, et possède une copie des données d’une autre feuille. Cette fois, l’une d’elles met une seconde entière.',
        },
        asks: {
          en: 'Suppose we need all 100 parts. After 20 ms, the root also requests the missing part from another leaf. How long does the response take?',
          fr: 'Supposons qu’il faille les 100 parties. Après 20 ms, la racine demande aussi la partie manquante à une autre feuille. Combien de temps prend la réponse ?',
        },
        answers: [
          {
            says: { en: 'Less than 50 ms', fr: 'Moins de 50 ms' },
            why: {
              en: 'It takes the 20 ms delay plus one fast call, since two leaves are rarely slow together.',
              fr: 'Il faut compter les 20 ms d’attente, plus un appel rapide, car deux feuilles sont rarement lentes en même temps.',
            },
            right: (now) => latencyMs(now) < 50,
          },
          {
            says: { en: 'About half a second', fr: 'Environ une demi-seconde' },
            why: {
              en: 'The two leaves do not share the work. Each does all of it, and the first response wins.',
              fr: 'Les deux feuilles ne se partagent pas le travail. Chacune le fait en entier, et la première réponse l’emporte.',
            },
            right: (now) => latencyMs(now) >= 50 && latencyMs(now) < 900,
          },
          {
            says: { en: 'Still a full second', fr: 'Toujours une seconde' },
            why: {
              en: 'The root needs the part, but a leaf other than @w14 can supply it.',
              fr: 'La racine a besoin de cette partie, mais @w14 n’est pas la seule à pouvoir la fournir.',
            },
            right: (now) => latencyMs(now) >= 900,
          },
        ],
      },
    },
    {
      id: 'hedged-request',
      run: { ...STRAGGLER, variant: 'hedged' },
      twin: { variant: 'all' },
      fromMs: REQUEST_MS,
      until: REQUEST_MS + 120,
      leadIn: {
        en: 'Only one of these two roots calls a second leaf. Watch the last empty slot in each.',
        fr: 'Une seule des deux racines appelle une seconde feuille. Surveillez la dernière case vide de chacune.',
      },
      says: {
        en: '@w14 had not responded after 20 ms, so the root sent the same call to @w40. This **hedged request** won the race, and the response was complete in {ms} ms. In the run without hedging, the root is still waiting.',
        fr: '@w14 n’ayant pas répondu après 20 ms, la racine a envoyé le même appel à @w40. Cette **hedged request** (requête de couverture) a abouti la première, et la réponse était complète en {ms} ms. Dans l’exécution sans hedging, la racine attend encore.',
      },
      short: {
        en: 'A **hedged request** to a second leaf beats the straggler.',
        fr: 'Une **hedged request** envoyée à une seconde feuille devance le retardataire.',
      },
      numbers: (now) => ({ ms: latencyMs(now) }),
      nodes: ['w14', 'w40', 'root'],
      parts: ['latency', 'calls'],
      shows: 'picture',
      holds: [
        isAnswered,
        (now) => hedgeTarget(now) === 'w40',
        (now) => clientFields.of(now.twin?.nodes.client).done === 0,
      ],
      question: {
        premise: {
          en: 'A root server requests 100 parts from 100 leaf servers in parallel. If a part has not arrived after 20 ms, it sends one hedged request to another leaf. It has no budget for these. With a single slow leaf, the response took {ms} ms instead of a second.',
          fr: 'Un serveur racine demande 100 parties à 100 feuilles, en parallèle. Si une partie n’est pas arrivée après 20 ms, il envoie une hedged request à une autre feuille. Aucun budget n’en limite le nombre. Avec une seule feuille lente, la réponse a pris {ms} ms au lieu d’une seconde.',
        },
        asks: {
          en: 'That cost only one extra call. Now suppose every leaf is busy and takes 25 ms. How many calls does the root make for one request?',
          fr: 'Cela n’a coûté qu’un appel de plus. Supposons maintenant que toutes les feuilles soient chargées et mettent 25 ms. Combien d’appels la racine fait-elle pour une requête ?',
        },
        answers: [
          {
            says: { en: '101', fr: '101' },
            why: {
              en: 'That is true when only one leaf is late.',
              fr: 'C’est vrai quand une seule feuille est en retard.',
            },
            right: (now) => calls(now) <= 105,
          },
          {
            says: { en: 'About 120', fr: 'Environ 120' },
            why: {
              en: 'The root would need a limit on hedging, but it decides for each part separately.',
              fr: 'Il faudrait que la racine limite le hedging, or elle décide séparément pour chaque partie.',
            },
            right: (now) => calls(now) > 105 && calls(now) < 180,
          },
          {
            says: { en: '200', fr: '200' },
            why: {
              en: 'None of the 100 parts has arrived after 20 ms, so each is requested again.',
              fr: 'Aucune des 100 parties n’est arrivée après 20 ms : chacune est donc redemandée.',
            },
            right: (now) => calls(now) >= 180,
          },
        ],
      },
    },
    {
      id: 'hedging-under-load',
      run: { variant: 'hedged', parameters: { ...SINGLE_REQUEST, serviceTime: 25 } },
      fromMs: REQUEST_MS,
      until: isAnswered,
      leadIn: {
        en: 'Every leaf now takes 25 ms. Watch the number of calls.',
        fr: 'Chaque feuille met maintenant 25 ms. Surveillez le nombre d’appels.',
      },
      says: {
        en: 'No part had arrived after 20 ms, so the root hedged them all. It made {calls} calls and saved no time. Hedging doubles the load just when the leaves are least able to handle it.',
        fr: 'Aucune partie n’était arrivée après 20 ms : la racine les a donc toutes redemandées. Elle a fait {calls} appels, sans gagner de temps. Le hedging double la charge au moment où les feuilles sont déjà débordées.',
      },
      short: {
        en: 'When every leaf is slow, hedging doubles the load and saves no time.',
        fr: 'Quand toutes les feuilles sont lentes, le hedging double la charge sans rien faire gagner.',
      },
      numbers: (now) => ({ calls: calls(now) }),
      parts: ['calls'],
      shows: 'picture',
    },
  ],
  limits: {
    en: 'The larger the fan-out, the more often a request hits a straggler. Hedging works only if the call is **idempotent** (safe to repeat) and a second leaf has the same data. Wait long enough that few calls are hedged, and stop hedging if many calls become slow.',
    fr: 'Plus le fan-out est large, plus une requête risque de tomber sur un retardataire. Le hedging suppose que l’appel soit **idempotent** (répétable sans risque) et qu’une seconde feuille ait les mêmes données. Attendez assez longtemps pour que peu d’appels soient dupliqués, et suspendez le hedging si les appels lents se multiplient.',
  },
}
