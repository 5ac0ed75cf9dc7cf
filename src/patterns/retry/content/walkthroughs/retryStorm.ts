// A story about a retry storm: how retries keep a service down after a traffic spike, and what ends the outage.
import type { Walkthrough, WalkthroughRun } from '../../../../pattern-api/walkthrough.ts'
import type { RetrySettings } from '../../parameters.ts'
import { EXACT } from '../situations.ts'
import { attemptsPerSecond, backlogS, isDown, queueLength, recoveredAtS, successesIn } from './measurements.ts'

const SPIKE_START_S = 10
const SPIKE_END_S = 20

const WITHOUT_BUDGET = { ...EXACT, retryBudget: false }

const WITH_BACKOFF: Partial<WalkthroughRun<RetrySettings>> = {
  variant: 'exponential',
  parameters: { ...WITHOUT_BUDGET, backoffBase: 1000, backoffJitter: 'none' },
}

export const retryStorm: Walkthrough<RetrySettings> = {
  id: 'endless-rush',
  title: { en: 'After the traffic spike', fr: 'Après le pic de trafic' },
  minutes: 4,
  run: {
    variant: 'immediate',
    parameters: WITHOUT_BUDGET,
    untilMs: 121_000,
    interventions: [`traffic x5 from ${SPIKE_START_S}s to ${SPIKE_END_S}s`],
  },
  shows: 'picture',
  steps: [
    {
      id: 'spare-capacity',
      run: { parameters: { ...WITHOUT_BUDGET, latency: 300 } },
      fromMs: 3000,
      until: 4900,
      speed: 0.35,
      leadIn: {
        en: 'A client sends a steady flow of requests to a service. Watch the responses.',
        fr: 'Un client envoie un flux régulier de requêtes à un service. Observez les réponses.',
      },
      says: {
        en: 'This service can handle 20 requests per second and receives only {attempts}, so it answers each one immediately. Each green square is a request that succeeded.',
        fr: 'Ce service peut traiter 20 requêtes par seconde et n’en reçoit que {attempts} : il répond donc sans délai. Chaque carré vert est une requête qui a abouti.',
      },
      short: { en: 'The service has plenty of spare capacity.', fr: 'Le service a de la marge.' },
      numbers: (now) => ({ attempts: Math.round(successesIn(now, 4) / 4) }),
      hides: ['queue'],
    },
    {
      id: 'first-retry',
      run: {
        parameters: { ...WITHOUT_BUDGET, requestRate: 0, latency: 150 },
        interventions: ['ask client request at 100ms', 'drop 100% on service->client from 250ms to 600ms'],
      },
      fromMs: 50,
      until: 940,
      speed: 0.13,
      leadIn: {
        en: 'Let’s follow a single request, on an unreliable network. Keep an eye on the client’s ring.',
        fr: 'Suivons une seule requête, sur un réseau peu fiable. Gardez un œil sur l’anneau du client.',
      },
      says: {
        en: 'The network has lost the response. The client waits until its 0.75-second **timeout** expires, then sends the request again. This new attempt, in amber, is a **retry**. If it succeeds, the user only notices a short delay.',
        fr: 'Le réseau a perdu la réponse. Au bout de 0,75 seconde, le **timeout** expire et le client renvoie sa requête. Cette nouvelle tentative, en orange, est un **retry**. Si elle aboutit, l’utilisateur ne remarque qu’un léger retard.',
      },
      short: {
        en: 'A response is lost, so the client waits for its **timeout** and then **retries**.',
        fr: 'Faute de réponse avant le **timeout**, le client réessaie : c’est un **retry**.',
      },
      hides: ['lanes', 'queue'],
      holds: [(now) => now.metrics.retries === 1],
    },
    {
      id: 'traffic-spike',
      fromMs: 9500,
      until: SPIKE_END_S * 1000,
      speed: 1.2,
      leadIn: {
        en: 'Back to steady traffic, which is about to rise fivefold for ten seconds. Watch the service’s queue.',
        fr: 'Revenons au trafic régulier, qui va être multiplié par cinq pendant dix secondes. Observez la file du service.',
      },
      says: {
        en: 'For ten seconds, traffic spiked to 40 requests per second. The queue is now full: it holds {waiting} attempts, or {wait} seconds of work. The pale ones have already timed out. Clients give up after three attempts.',
        fr: 'Pendant dix secondes, le trafic est monté à 40 requêtes par seconde. La file est maintenant pleine : elle contient {waiting} tentatives, soit {wait} secondes de travail. Les plus pâles ont déjà expiré. Les clients abandonnent après trois tentatives.',
      },
      short: {
        en: 'The spike is over, but it has left a long queue behind.',
        fr: 'Le pic est passé, mais il a laissé une longue file d’attente.',
      },
      numbers: (now) => ({ waiting: queueLength(now), wait: backlogS(now) }),
      parts: ['queue'],
      advice: {
        en: 'Most people answer “in about 20 seconds”. Have them do the arithmetic: 8 new requests per second, three attempts each, and a capacity of 20.',
        fr: 'La plupart répondent « dans 20 secondes ». Faites-leur poser le calcul : 8 nouvelles requêtes par seconde, trois tentatives chacune, pour une capacité de 20.',
      },
      question: {
        premise: {
          en: 'A service can handle 20 attempts per second. A traffic spike has filled its queue with {wait} seconds of work, which it processes in order, even for clients that have left. Clients time out after 0.75 s and retry immediately, making up to three attempts per request.',
          fr: 'Un service peut traiter 20 tentatives par seconde. Un pic de trafic a rempli sa file de {wait} secondes de travail, qu’il traite dans l’ordre, même si le client est parti. Après un timeout de 0,75 s, les clients réessaient aussitôt, jusqu’à trois tentatives par requête.',
        },
        asks: {
          en: 'The spike ends now, and new requests will drop back to 8 per second. When will requests succeed again?',
          fr: 'Le pic se termine, et les nouvelles requêtes vont retomber à 8 par seconde. Quand les requêtes aboutiront-elles à nouveau ?',
        },
        answers: [
          {
            says: { en: 'Right away', fr: 'Tout de suite' },
            why: {
              en: 'New requests join the back of the queue, so they time out too.',
              fr: 'Les nouvelles requêtes font la queue et expirent à leur tour.',
            },
            right: (now) => recoveredAtS(now) <= SPIKE_END_S + 3,
          },
          {
            says: {
              en: 'In about 20 seconds, once the queue drains',
              fr: 'Dans 20 secondes environ, une fois la file vidée',
            },
            short: { en: 'In about 20 seconds', fr: 'Dans 20 secondes environ' },
            why: {
              en: 'That would be true if clients never retried.',
              fr: 'Ce serait vrai si les clients ne réessayaient jamais.',
            },
            right: (now) => recoveredAtS(now) > SPIKE_END_S + 3 && !isDown(now),
          },
          {
            says: { en: 'Never, unless someone steps in', fr: 'Jamais, si personne n’intervient' },
            why: {
              en: 'Eight requests arrive every second, and each is tried three times. That makes 24 attempts per second, and the service can only handle 20.',
              fr: 'Il arrive huit requêtes par seconde, et chacune est envoyée trois fois. Cela fait 24 tentatives par seconde, alors que le service ne peut en traiter que 20.',
            },
            right: isDown,
          },
        ],
      },
    },
    {
      id: 'retry-storm',
      until: 60_000,
      speed: 5,
      leadIn: {
        en: 'Traffic is back to 8 requests per second. Watch the queue for the next 40 seconds.',
        fr: 'Le trafic est revenu à 8 requêtes par seconde. Observez la file pendant les 40 secondes qui suivent.',
      },
      says: {
        en: 'Forty seconds later, every request is still failing. Clients keep timing out and retrying, so {attempts} attempts arrive every second and the queue never drains. This is a **retry storm**: the service works flat out on attempts that clients have already abandoned.',
        fr: 'Quarante secondes plus tard, toutes les requêtes échouent encore. Les clients réessaient à chaque timeout : {attempts} tentatives arrivent par seconde, et la file ne se vide jamais. C’est une **tempête de retries** : le service s’épuise sur des tentatives déjà abandonnées.',
      },
      short: {
        en: 'In a **retry storm**, timeouts cause retries, and retries cause more timeouts.',
        fr: 'Dans une **tempête de retries**, les timeouts causent des retries, qui causent d’autres timeouts.',
      },
      numbers: (now) => ({ attempts: attemptsPerSecond(now) }),
      holds: [isDown],
      question: {
        premise: {
          en: 'A service can handle 20 attempts per second, and 8 new requests arrive per second. Ever since a traffic spike, its queue has held about 13 seconds of work. Every attempt times out after 0.75 s, and clients retry immediately, making three attempts per request.',
          fr: 'Un service peut traiter 20 tentatives par seconde, et 8 nouvelles requêtes arrivent par seconde. Depuis un pic de trafic, sa file contient environ 13 secondes de travail. Chaque tentative expire après 0,75 s, et les clients réessaient aussitôt, à raison de trois tentatives par requête.',
        },
        asks: {
          en: 'Suppose clients waited one second before their first retry and two seconds before the next. Would the service recover?',
          fr: 'Supposons que les clients attendent une seconde avant le premier retry, puis deux avant le suivant. Le service se rétablirait-il ?',
        },
        answers: [
          {
            says: { en: 'Yes, waiting would spread out the load', fr: 'Oui, l’attente étalerait la charge' },
            why: {
              en: 'Waiting smooths out a single burst, but here new requests keep arriving.',
              fr: 'L’attente lisse une rafale isolée, mais ici de nouvelles requêtes arrivent sans cesse.',
            },
            right: (now) => !isDown(now),
          },
          {
            says: { en: 'No, it would stay overloaded', fr: 'Non, il resterait surchargé' },
            why: {
              en: 'Each request still makes three attempts, however far apart they are.',
              fr: 'Chaque requête donne toujours lieu à trois tentatives, même espacées.',
            },
            right: isDown,
          },
        ],
      },
    },
    {
      id: 'exponential-backoff',
      run: WITH_BACKOFF,
      fromMs: 110_000,
      until: 120_000,
      speed: 1.3,
      leadIn: {
        en: 'After the same spike, failed requests now wait at the client before they are sent again.',
        fr: 'Après le même pic, les requêtes en échec patientent désormais chez le client avant de repartir.',
      },
      says: {
        en: 'The clients now use **exponential backoff**, doubling the delay each time. The service still receives {attempts} attempts per second, and 100 seconds after the spike it hasn’t recovered.',
        fr: 'Les clients appliquent maintenant un **backoff exponentiel** : le délai double à chaque échec. Le service reçoit toujours {attempts} tentatives par seconde et, 100 secondes après le pic, il ne s’est pas rétabli.',
      },
      short: {
        en: '**Exponential backoff** delays the retries, but there are just as many of them.',
        fr: 'Le **backoff exponentiel** retarde les retries, mais ne réduit pas leur nombre.',
      },
      numbers: (now) => ({ attempts: attemptsPerSecond(now) }),
      holds: [isDown],
    },
    {
      id: 'retry-budget',
      run: { parameters: { ...WITHOUT_BUDGET, retryBudget: true } },
      twin: { parameters: { retryBudget: false } },
      fromMs: SPIKE_END_S * 1000,
      until: 48_000,
      speed: 3.2,
      leadIn: {
        en: 'The spike has just ended in both runs, but one client limits its retries. Compare the queues.',
        fr: 'Le pic vient de se terminer dans les deux exécutions, mais l’un des clients limite ses retries. Comparez les files.',
      },
      says: {
        en: 'Let’s replay the spike with a **retry budget** of one retry for every ten requests. The load now falls below capacity, and the service recovers {recovery} seconds after the spike.',
        fr: 'Rejouons le pic avec un **budget de retries** : un seul retry pour dix requêtes. La charge repasse sous la capacité, et le service se rétablit {recovery} secondes après le pic.',
      },
      short: {
        en: 'A **retry budget** limits the extra load, so the queue drains.',
        fr: 'Un **budget de retries** limite la charge supplémentaire, et la file se vide.',
      },
      numbers: (now) => ({ recovery: recoveredAtS(now) - SPIKE_END_S }),
      holds: [(now) => successesIn(now, 2) >= 15, (now) => now.twin !== undefined && isDown(now.twin)],
      question: {
        premise: {
          en: 'A service can handle 20 attempts per second, and receives 8 new requests per second. A spike leaves 13 seconds of work in its queue. Clients time out after 0.75 s, and retry twice. With a retry budget, the service recovers in {recovery} seconds. Without one, it stays overloaded.',
          fr: 'Un service peut traiter 20 tentatives par seconde, et reçoit 8 nouvelles requêtes par seconde. Un pic laisse 13 secondes de travail dans sa file. Les clients ont un timeout de 0,75 s, et réessaient deux fois. Avec un budget de retries, le service se rétablit en {recovery} secondes. Sans budget, il reste surchargé.',
        },
        asks: {
          en: 'Suppose we remove the budget, but the service drops attempts that have already timed out. How soon will it recover?',
          fr: 'Retirons le budget, mais laissons le service écarter les tentatives déjà expirées. En combien de temps se rétablira-t-il ?',
        },
        answers: [
          {
            says: { en: 'In about 3 seconds', fr: 'En 3 secondes environ' },
            why: {
              en: 'The service skips straight to the clients that are still waiting.',
              fr: 'Le service passe directement aux clients qui attendent encore.',
            },
            right: (now) => recoveredAtS(now) <= SPIKE_END_S + 5,
          },
          {
            says: { en: 'In about 22 seconds, as with the budget', fr: 'En 22 secondes environ, comme avec le budget' },
            why: {
              en: 'With the budget, it processed the whole queue. Here it skips most of it.',
              fr: 'Avec le budget, il traitait toute la file. Ici, il en écarte la plus grande partie.',
            },
            right: (now) => recoveredAtS(now) > SPIKE_END_S + 5 && !isDown(now),
          },
          {
            says: { en: 'It will never recover', fr: 'Il ne se rétablira jamais' },
            why: {
              en: 'At this load, responses soon arrive in time, so the retries stop.',
              fr: 'Avec cette charge, le service ne tarde pas à répondre de nouveau à temps, et les retries cessent.',
            },
            right: isDown,
          },
        ],
      },
    },
    {
      id: 'load-shedding',
      run: { parameters: { ...WITHOUT_BUDGET, dropExpired: true } },
      fromMs: SPIKE_END_S * 1000 - 1000,
      until: 27_000,
      speed: 1.2,
      leadIn: {
        en: 'The service now skips the attempts that have timed out. Watch the results once the spike ends.',
        fr: 'Le service écarte maintenant les tentatives expirées. Observez les résultats une fois le pic passé.',
      },
      says: {
        en: 'By dropping expired attempts, a form of **load shedding**, the service recovers in {recovery} seconds. This only works because normal traffic is light: at 12 requests per second, the storm would continue.',
        fr: 'En écartant les tentatives expirées, une forme de **délestage** (*load shedding*), le service se rétablit en {recovery} secondes. Cela fonctionne uniquement parce que le trafic normal est faible : à 12 requêtes par seconde, la tempête continuerait.',
      },
      short: {
        en: 'Under light load, this form of **load shedding** ends the storm in 3 seconds.',
        fr: 'Sous une charge légère, ce **délestage** met fin à la tempête en 3 secondes.',
      },
      numbers: (now) => ({ recovery: recoveredAtS(now) - SPIKE_END_S }),
      holds: [(now) => successesIn(now, 1) >= 8],
    },
  ],
  limits: {
    en: 'Retries help with brief failures, but they make an overload worse. A budget keeps them in check, at a price: some requests fail even though one more attempt would have saved them. And if only the response was lost, a retry duplicates the order unless it carries an **idempotency key**.',
    fr: 'Les retries masquent les pannes brèves, mais ils aggravent une surcharge. Un budget permet de les limiter. En contrepartie, certaines requêtes échouent alors qu’une tentative de plus aurait suffi. Et si seule la réponse s’est perdue, un retry crée une commande en double, sauf s’il porte une **clé d’idempotence**.',
  },
}
