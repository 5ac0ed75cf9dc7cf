// Shows what a rate limiter is for, then how four algorithms handle the same bursts.

import type { Instant, RunInstant, Walkthrough, WalkthroughRun } from '../../../../pattern-api/walkthrough.ts'
import { serverFields } from '../../../../pattern-parts/roles/server.ts'
import type { RateLimiterSettings } from '../../parameters.ts'
import { SCRIPTED_ONLY, UNHURRIED } from '../situations.ts'

const peak = ({ metrics }: RunInstant) => Number(metrics.passedMost)
const admitted = ({ metrics }: RunInstant) => Number(metrics.passed)
const rejected = ({ metrics }: RunInstant) => Number(metrics.refused)
const queued = ({ nodes }: RunInstant) => serverFields.of(nodes.service).queue ?? 0
const queuedInTwin = ({ twin }: Instant) => (twin ? queued(twin) : 0)

const LATENCY_MS = 150

/** Sends `count` requests that reach the limiter 20 ms apart, from the time `ms`. */
const burstFrom = (count: number, ms: number) =>
  Array.from({ length: count }, (_, index) => `ask client request at ${ms - LATENCY_MS + 20 * index}ms`)

const BURSTS_AT_BOUNDARY = burstFrom(20, 810)

const RUNAWAY_SCRIPT: Partial<WalkthroughRun<RateLimiterSettings>> = {
  variant: 'tokenBucket',
  parameters: UNHURRIED,
  interventions: ['traffic x7 from 3s'],
  untilMs: 9000,
}

export const twiceTheLimit: Walkthrough<RateLimiterSettings> = {
  id: 'twice-as-many',
  title: {
    en: 'How much does a rate limiter let through?',
    fr: 'Que laisse passer un rate limiter ?',
  },
  minutes: 5,
  run: {
    variant: 'fixedWindow',
    parameters: { ...SCRIPTED_ONLY, latency: LATENCY_MS },
    untilMs: 3500,
    interventions: [...burstFrom(10, 210), ...burstFrom(2, 650)],
  },
  shows: 'picture',
  steps: [
    {
      id: 'one-token-each',
      run: RUNAWAY_SCRIPT,
      fromMs: 950,
      until: 2520,
      speed: 0.22,
      leadIn: {
        en: 'Follow a request to the limiter, and watch the bucket above it.',
        fr: 'Suivez une requête jusqu’au limiteur, et regardez le seau qui le surmonte.',
      },
      says: {
        en: '**Rate limiting** caps the traffic to this service. To get through, a request must take a token from the **token bucket**. The bucket holds up to 6 tokens, and the tap adds 2 per second until it is full.',
        fr: 'Le **rate limiting** (limitation de débit) plafonne le trafic. Pour passer, une requête doit prendre un jeton dans le **seau à jetons**. Ce seau en contient 6 au plus, et le robinet en ajoute 2 par seconde tant qu’il n’est pas plein.',
      },
      short: {
        en: 'Each request takes a token, and the bucket refills at a constant rate.',
        fr: 'Chaque requête prend un jeton, et le seau se remplit à débit constant.',
      },
      hides: ['admitted', 'rejected'],
      holds: [(now) => admitted(now) === 2],
      question: {
        premise: {
          en: 'A rate limiter protects a service with a token bucket. The bucket holds up to 6 tokens, gains 2 per second, and is almost full. Each request must take a token, or it is rejected.',
          fr: 'Un limiteur de débit protège un service à l’aide d’un seau à jetons. Ce seau contient 6 jetons au plus, en gagne 2 par seconde, et il est presque plein. Chaque requête doit prendre un jeton, sans quoi elle est rejetée.',
        },
        asks: {
          en: 'A runaway script is about to send 7 requests per second. What will the limiter admit?',
          fr: 'Un script va s’emballer et envoyer 7 requêtes par seconde. Qu’admettra le limiteur ?',
        },
        answers: [
          {
            says: { en: 'All of them at first, then 2 per second', fr: 'Toutes au début, puis 2 par seconde' },
            why: {
              en: 'The first requests spend the saved tokens. After that, each one needs a new token.',
              fr: 'Les premières dépensent les jetons en réserve. Ensuite, il faut un nouveau jeton pour chacune.',
            },
            right: true,
          },
          {
            says: { en: 'Only 2 per second, from the start', fr: 'Seulement 2 par seconde, dès le début' },
            why: {
              en: 'That is the refill rate, but the tokens already in the bucket can be spent at any speed.',
              fr: 'C’est le débit de remplissage, mais les jetons déjà dans le seau peuvent partir à n’importe quel rythme.',
            },
            right: false,
          },
          {
            says: {
              en: 'A few, then none until the script stops',
              fr: 'Quelques-unes, puis plus rien jusqu’à son arrêt',
            },
            why: {
              en: 'The limiter does not ban the client. Tokens keep arriving, and each admits one request.',
              fr: 'Le limiteur ne bannit pas le client. Les jetons continuent d’arriver, et chacun admet une requête.',
            },
            right: false,
          },
        ],
      },
    },
    {
      id: 'token-bucket',
      run: RUNAWAY_SCRIPT,
      fromMs: 2950,
      until: 6200,
      speed: 0.36,
      leadIn: {
        en: 'The script starts. Keep an eye on the bucket.',
        fr: 'Le script démarre. Surveillez le seau.',
      },
      says: {
        en: 'The saved tokens let a **burst** of requests through. Now that the bucket is empty, each new token admits one request, so the service receives 2 per second. The limiter has rejected the other {rejected}.',
        fr: 'Les jetons en réserve ont laissé passer une **rafale** de requêtes. Maintenant que le seau est vide, chaque nouveau jeton en admet une seule : le service en reçoit 2 par seconde. Le limiteur a rejeté les {rejected} autres.',
      },
      short: {
        en: 'Once the bucket is empty, a request that finds no token is rejected.',
        fr: 'Une fois le seau vide, une requête qui ne trouve pas de jeton est rejetée.',
      },
      numbers: (now) => ({ rejected: rejected(now) }),
      parts: ['gauge', 'rejected'],
      nodes: ['limiter'],
      hides: ['admitted'],
      holds: [(now) => rejected(now) > 5],
      advice: {
        en: 'Students often suggest a longer queue. Have them work out the wait at the back of it, when almost 4 more requests arrive every second than the service can handle.',
        fr: 'Les étudiants proposent souvent d’allonger la file. Faites-leur calculer l’attente en bout de file, quand il arrive chaque seconde près de 4 requêtes de plus que le service n’en traite.',
      },
      question: {
        premise: {
          en: 'A service’s queue has room for 20 requests. A runaway script keeps sending the service 7 per second. For now, a rate limiter admits 2 per second and rejects the rest.',
          fr: 'La file d’un service a 20 places. Un script qui s’est emballé envoie à ce service 7 requêtes par seconde, sans arrêt. Pour l’instant, un limiteur de débit en admet 2 par seconde et rejette les autres.',
        },
        asks: {
          en: 'The service can process about 3 requests per second. Suppose we remove the limiter, and let the requests wait in the service’s queue instead. What happens to that queue?',
          fr: 'Le service peut traiter environ 3 requêtes par seconde. Retirons le limiteur, et laissons les requêtes attendre dans sa file. Que devient cette file ?',
        },
        answers: [
          {
            says: { en: 'It grows a little, then levels off', fr: 'Elle s’allonge un peu, puis se stabilise' },
            why: {
              en: 'The service handles about 3 requests per second, and receives 7. A longer queue would fill up too, and make everyone wait longer.',
              fr: 'Le service traite environ 3 requêtes par seconde, et en reçoit 7. Une file plus longue se remplirait aussi, et allongerait l’attente de tous.',
            },
            right: false,
          },
          {
            says: { en: 'It grows until it overflows', fr: 'Elle s’allonge jusqu’à déborder' },
            why: {
              en: 'Requests arrive faster than they are served. Rejecting the excess costs almost nothing and keeps the queue short.',
              fr: 'Les requêtes arrivent plus vite qu’elles ne sont traitées. Rejeter l’excédent ne coûte presque rien et empêche la file de s’allonger.',
            },
            right: true,
          },
        ],
      },
    },
    {
      id: 'without-limiter',
      run: RUNAWAY_SCRIPT,
      twin: { parameters: { limiter: false } },
      fromMs: 2950,
      until: 8000,
      speed: 0.55,
      leadIn: {
        en: 'The same traffic, with and without the limiter. Compare the two queues.',
        fr: 'Même trafic, avec et sans limiteur. Comparez les deux files.',
      },
      says: {
        en: 'With the limiter, the service receives 2 requests per second, and its queue empties after the burst. Without the limiter, every request is admitted. The queue already holds {unlimited} requests, so every user has to wait.',
        fr: 'Avec le limiteur, le service reçoit 2 requêtes par seconde, et sa file se vide après la rafale. Sans limiteur, toutes les requêtes sont admises. La file compte déjà {unlimited} requêtes, et tous les utilisateurs attendent.',
      },
      short: {
        en: 'The limiter keeps the service’s queue empty. Without it, the queue fills up.',
        fr: 'Avec le limiteur, la file du service reste vide. Sans lui, elle se remplit.',
      },
      numbers: (now) => ({ unlimited: queuedInTwin(now) }),
      nodes: ['service'],
      hides: ['admitted'],
      holds: [(now) => queued(now) === 0 && queuedInTwin(now) > 10],
    },
    {
      id: 'fixed-window',
      fromMs: 40,
      until: 760,
      speed: 0.09,
      leadIn: {
        en: 'A counter replaces the bucket, and the limit is now 10 per second. Watch the shaded second.',
        fr: 'Un compteur remplace le seau, et la limite passe à 10 par seconde. Regardez la seconde colorée.',
      },
      says: {
        en: 'A **fixed window** is simpler: it counts the requests that it admits, one dot each, and starts again every second. Here, a burst of 10 requests uses up the limit. Two more arrive in the same second, so they are rejected.',
        fr: 'La **fenêtre fixe** est plus simple : elle compte les requêtes admises, une par point, et recommence chaque seconde. Ici, une rafale de 10 requêtes atteint la limite. Deux autres arrivent dans la même seconde : elles sont rejetées.',
      },
      short: {
        en: 'The fixed window admits 10 requests, then rejects 2 more in the same second.',
        fr: 'La fenêtre fixe admet 10 requêtes, puis en rejette 2 autres dans la même seconde.',
      },
      parts: ['gauge', 'rejected'],
      holds: [(now) => admitted(now) === 10 && rejected(now) === 2],
      question: {
        premise: {
          en: 'A fixed-window rate limiter admits up to 10 requests per window. Each window lasts one second, and the first starts at 0 s. In a first run, it rejected 2 requests out of a burst of 12. The requests of a burst are evenly spaced.',
          fr: 'Un limiteur à fenêtre fixe admet jusqu’à 10 requêtes par fenêtre. Chaque fenêtre dure une seconde, et la première commence à 0 s. Dans une première exécution, il a rejeté 2 requêtes sur une rafale de 12. Les requêtes d’une rafale sont régulièrement espacées.',
        },
        asks: {
          en: 'We start again. This time, 20 requests arrive between 0.8 s and 1.2 s. How many will the fixed window admit?',
          fr: 'Recommençons. Cette fois, 20 requêtes arrivent entre 0,8 s et 1,2 s. Combien la fenêtre fixe en admettra-t-elle ?',
        },
        answers: [
          {
            says: { en: '10', fr: '10' },
            why: {
              en: 'After the reset, the limiter no longer remembers the first 10.',
              fr: 'Après la remise à zéro, le limiteur a oublié les 10 premières.',
            },
            right: (now) => peak(now) === 10,
          },
          {
            says: { en: '13', fr: '13' },
            why: {
              en: 'A token bucket would admit 13, because it refills gradually.',
              fr: 'Un seau à jetons en admettrait 13, car il se remplit progressivement.',
            },
            right: (now) => peak(now) === 13,
          },
          {
            says: { en: '20', fr: '20' },
            why: {
              en: 'The burst straddles two windows, and each window allows 10.',
              fr: 'La rafale est à cheval sur deux fenêtres, qui en autorisent chacune 10.',
            },
            right: (now) => peak(now) === 20,
          },
        ],
      },
    },
    {
      id: 'window-boundary',
      run: { interventions: BURSTS_AT_BOUNDARY },
      twin: { variant: 'tokenBucket' },
      fromMs: 640,
      until: 1260,
      speed: 0.07,
      leadIn: {
        en: 'A fixed window and a bucket of 10 tokens receive the same 20 requests.',
        fr: 'Une fenêtre fixe et un seau de 10 jetons reçoivent les mêmes 20 requêtes.',
      },
      says: {
        en: 'The fixed window resets its counter at 1 s, so it admits {fixed} requests in 0.4 s: twice its limit. The token bucket starts with 10 tokens and gains only 3 during the burst, so it admits {bucket}.',
        fr: 'La fenêtre fixe remet son compteur à zéro à 1 s. Elle admet donc {fixed} requêtes en 0,4 s, soit le double de sa limite. Le seau à jetons part de 10 jetons et n’en regagne que 3 pendant la rafale : il en admet {bucket}.',
      },
      short: {
        en: 'Across a window boundary, the fixed window admits 20 requests in 0.4 s.',
        fr: 'À cheval sur deux fenêtres, 20 requêtes sont admises en 0,4 s.',
      },
      numbers: (now) => ({ fixed: peak(now), bucket: now.twin ? peak(now.twin) : 0 }),
      parts: ['gauge', 'admitted'],
      holds: [(now) => peak(now) === 20, (now) => now.twin !== undefined && peak(now.twin) === 13],
    },
    {
      id: 'sliding-window-log',
      run: { variant: 'slidingLog', interventions: BURSTS_AT_BOUNDARY },
      fromMs: 640,
      until: 1260,
      speed: 0.08,
      leadIn: {
        en: 'The same 20 requests again. This time, the window moves with the clock.',
        fr: 'Encore les mêmes 20 requêtes. Cette fois, la fenêtre avance avec le temps.',
      },
      says: {
        en: 'A **sliding window log** stores the time of every admitted request, and counts those in the last second. Given the same burst, it admits exactly {peak} and rejects the rest. The price is memory: one log entry per request.',
        fr: 'Un **journal à fenêtre glissante** enregistre l’heure de chaque requête admise, et compte celles de la dernière seconde. Face à la même rafale, il en admet exactement {peak} et rejette les autres. Cette précision coûte de la mémoire : une entrée par requête.',
      },
      short: {
        en: 'A sliding window log never admits more than 10 requests in any second.',
        fr: 'Un journal à fenêtre glissante n’admet jamais plus de 10 requêtes en une seconde.',
      },
      numbers: (now) => ({ peak: peak(now) }),
      parts: ['gauge'],
      holds: [(now) => peak(now) === 10],
    },
    {
      id: 'leaky-bucket',
      run: { variant: 'leakyBucket', interventions: burstFrom(10, 210) },
      fromMs: 40,
      until: 760,
      speed: 0.09,
      leadIn: {
        en: 'One last algorithm receives a burst of 10. Compare the two links.',
        fr: 'Un dernier algorithme reçoit une rafale de 10 requêtes. Comparez les deux liens.',
      },
      says: {
        en: 'A **leaky bucket** queues the burst and forwards one request every 0.1 s. So far, {admitted} have been forwarded, {waiting} are still waiting, and none has been rejected. Smoothing out bursts like this is called **traffic shaping**.',
        fr: 'Un **seau percé** met la rafale en file et transmet une requête toutes les 0,1 s. Pour l’instant, {admitted} ont été transmises, {waiting} attendent encore, et aucune n’a été rejetée. On parle de **lissage du trafic**.',
      },
      short: {
        en: 'A leaky bucket turns a burst into a steady flow of one request every 0.1 s.',
        fr: 'Un seau percé transforme une rafale en un flux régulier : une requête toutes les 0,1 s.',
      },
      numbers: (now) => ({ admitted: admitted(now), waiting: 10 - admitted(now) }),
      holds: [(now) => rejected(now) === 0 && admitted(now) < 10],
    },
  ],
  limits: {
    en: 'A fixed window can admit twice its limit around a boundary, whereas a sliding window log is exact. No limiter makes a service faster: it only decides which requests are rejected or delayed. And each limiter keeps its own count, so three instances admit three times the limit unless they share a counter.',
    fr: 'Une fenêtre fixe peut admettre le double de sa limite, alors qu’un journal à fenêtre glissante est exact. Aucun limiteur n’accélère un service : il choisit seulement les requêtes à rejeter ou à retarder. Enfin, chaque limiteur tient son propre compte : trois instances admettent le triple de la limite, sauf si elles partagent leur compteur.',
  },
}
