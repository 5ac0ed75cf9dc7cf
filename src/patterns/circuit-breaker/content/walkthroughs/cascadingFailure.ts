// How a slow service exhausts its caller's thread pool, and how a breaker prevents that.

import type { Instant, RunInstant, Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import { US_PER_S } from '../../../../sim/time.ts'
import type { BreakerSettings } from '../../parameters.ts'
import { poolFields } from '../../protocol/client.ts'

const SLOW_FROM_S = 2
const WITHOUT_BREAKER = { breaker: false, requestRate: 20 }

const busyThreads = ({ nodes }: RunInstant) => poolFields.of(nodes.client).threadsInUse ?? 0
const poolSize = ({ nodes }: Instant) => poolFields.of(nodes.client).threadPool ?? Number.NaN
const isFull = (now: Instant) => busyThreads(now) === poolSize(now)
const rejectedByPool = ({ metrics }: Instant) => Number(metrics.refusedByPool)
const maxBusyThreads = ({ metrics }: Instant) => Number(metrics.threadsInUseMax)

export const cascadingFailure: Walkthrough<BreakerSettings> = {
  id: 'ten-threads',
  title: {
    en: 'How does one slow service cause a cascading failure?',
    fr: 'Comment un service lent provoque-t-il une panne en cascade ?',
  },
  minutes: 4,
  run: {
    variant: 'rate',
    parameters: WITHOUT_BREAKER,
    untilMs: 13_000,
    interventions: [`slow service x40 from ${SLOW_FROM_S}s to 12s`],
  },
  steps: [
    {
      id: 'thread-pool',
      until: 1900,
      leadIn: {
        en: 'Watch the circles inside the client as its calls come and go.',
        fr: 'Observez les cercles à l’intérieur du client, au fil de ses appels.',
      },
      says: {
        en: 'This client has a pool of {pool} threads, each shown as a circle. A call holds a thread until its response arrives. That takes only about {seconds} s, so most threads are free, with just {busy} in use right now.',
        fr: 'Ce client dispose d’un pool de {pool} threads, représentés par des cercles. Un appel occupe un thread jusqu’à l’arrivée de sa réponse. Comme cela ne prend qu’environ {seconds} s, la plupart des threads sont libres : le client en utilise {busy} en ce moment.',
      },
      short: {
        en: 'Each call holds a thread, but responses are fast, so most threads are free.',
        fr: 'Chaque appel occupe un thread, mais les réponses sont rapides : la plupart des threads sont libres.',
      },
      numbers: (now) => ({
        pool: poolSize(now),
        seconds: Math.round(Number(now.metrics.latencyP50Ms) / 100) / 10,
        busy: busyThreads(now),
      }),
      nodes: ['client'],
      hides: ['failed', 'rejected', 'poolFull'],
      shows: 'picture',
      holds: [(now) => maxBusyThreads(now) < poolSize(now) / 2],
      advice: {
        en: 'Most people pick the service. Before you go on, have them do the arithmetic: how long do ten threads last at 20 calls per second?',
        fr: 'La plupart choisissent le service. Avant de continuer, faites faire le calcul : combien de temps tiennent dix threads à 20 appels par seconde ?',
      },
      question: {
        premise: {
          en: 'A client with a pool of {pool} threads makes 20 calls per second to a service. A call holds a thread until its response arrives, normally after about {seconds} s.',
          fr: 'Un client doté d’un pool de {pool} threads appelle un service 20 fois par seconde. Un appel occupe un thread jusqu’à sa réponse, qui arrive normalement en {seconds} s environ.',
        },
        asks: {
          en: 'The service can hold 40 calls, counting those in its queue. It is about to become 40 times slower. Which will run out of capacity first?',
          fr: 'Le service peut accueillir 40 appels, file d’attente comprise. Il va devenir 40 fois plus lent. Lequel sera saturé le premier ?',
        },
        answers: [
          {
            says: { en: 'The service', fr: 'Le service' },
            why: {
              en: 'The client runs out of threads while the service can still accept calls.',
              fr: 'Le client est à court de threads alors que le service peut encore accepter des appels.',
            },
            right: (now) => now.nodes.service?.state === 'saturated' && !isFull(now),
          },
          {
            says: { en: 'The client', fr: 'Le client' },
            why: {
              en: 'A waiting thread does no work, but no other call can use it.',
              fr: 'Un thread en attente ne travaille pas, mais aucun autre appel ne peut l’utiliser.',
            },
            right: (now) => isFull(now) && now.nodes.service?.state !== 'saturated',
          },
        ],
      },
    },
    {
      id: 'slow-service',
      until: isFull,
      leadIn: {
        en: 'The slowdown is about to start. Keep an eye on both the client and the service.',
        fr: 'Le ralentissement va commencer. Surveillez à la fois le client et le service.',
      },
      says: {
        en: 'The service has become 40 times slower. New calls keep starting before the earlier ones finish, so after only {seconds} s, all {pool} of the client’s threads are busy.',
        fr: 'Le service est devenu 40 fois plus lent. De nouveaux appels démarrent avant la fin des précédents : en {seconds} s seulement, les {pool} threads du client sont occupés.',
      },
      short: {
        en: 'The service slows down, so calls pile up in the client.',
        fr: 'Le service ralentit, et les appels s’accumulent chez le client.',
      },
      numbers: (now) => ({ pool: poolSize(now), seconds: Math.round((10 * now.t) / US_PER_S) / 10 - SLOW_FROM_S }),
      hides: ['failed', 'rejected', 'poolFull'],
      nodes: ['service', 'client'],
      shows: 'picture',
    },
    {
      id: 'pool-exhausted',
      until: 2650,
      leadIn: {
        en: 'Now watch the link between the client and the service.',
        fr: 'Regardez maintenant le lien entre le client et le service.',
      },
      says: {
        en: 'Every thread is still waiting for the service, and none is doing any work. This is **pool exhaustion**: the client can’t start another call.',
        fr: 'Tous les threads attendent encore le service, et aucun ne travaille. C’est l’**épuisement du pool** : le client ne peut plus lancer aucun appel.',
      },
      short: {
        en: 'Every thread is waiting for the service, so the pool is exhausted.',
        fr: 'Tous les threads attendent le service : le pool est épuisé.',
      },
      holds: [isFull],
      nodes: ['client'],
      hides: ['failed', 'rejected', 'poolFull'],
      shows: 'picture',
    },
    {
      id: 'cascading-failure',
      until: 2900,
      leadIn: {
        en: 'The client has users of its own, who keep sending requests. Watch the counters.',
        fr: 'Le client a ses propres utilisateurs, qui le sollicitent toujours. Surveillez les compteurs.',
      },
      says: {
        en: 'With no free thread, the client has rejected {rejected} requests from its own users. Nothing is wrong with the client itself, yet it is failing too. A failure that spreads like this is a **cascading failure**.',
        fr: 'Faute de thread libre, le client a rejeté {rejected} requêtes de ses propres utilisateurs. Le problème ne vient pas de lui, et pourtant il échoue à son tour. Quand une panne se propage ainsi, on parle de **panne en cascade**.',
      },
      short: {
        en: 'The failure has spread: the client now rejects its own users’ requests.',
        fr: 'La panne s’est propagée : le client rejette les requêtes de ses propres utilisateurs.',
      },
      numbers: (now) => ({ rejected: rejectedByPool(now) }),
      nodes: ['client'],
      parts: ['poolFull'],
      hides: ['rejected'],
      shows: 'picture',
      holds: [(now) => rejectedByPool(now) > 0],
      question: {
        premise: {
          en: 'A client with 10 threads and no circuit breaker calls a service. A call holds a thread while it waits. The service now takes at least 2 s to respond, and the pool has just run out.',
          fr: 'Un client doté de 10 threads, sans disjoncteur, appelle un service. Un appel occupe un thread tant qu’il attend. Le service met maintenant au moins 2 s à répondre, et le pool vient de s’épuiser.',
        },
        asks: {
          en: 'The client needs to make 20 calls per second. Each has a 1-second **timeout**, after which it releases its thread. How many threads will be busy three seconds from now?',
          fr: 'Le client doit faire 20 appels par seconde. Chacun a un **timeout** d’une seconde, au bout duquel il libère son thread. Combien de threads seront occupés dans trois secondes ?',
        },
        answers: [
          {
            says: { en: 'Only a few', fr: 'Très peu' },
            why: {
              en: 'They are free only for a moment, until new calls take them.',
              fr: 'Ils ne restent libres qu’un instant, avant que de nouveaux appels ne les prennent.',
            },
            right: (now) => busyThreads(now) <= 3,
          },
          {
            says: { en: 'About half', fr: 'Environ la moitié' },
            why: {
              en: 'At 20 calls per second, each waiting for a second, the client would need 20 threads.',
              fr: 'À 20 appels par seconde, qui attendent chacun une seconde, il faudrait 20 threads au client.',
            },
            right: (now) => busyThreads(now) > 3 && !isFull(now),
          },
          {
            says: { en: 'All of them', fr: 'Tous' },
            why: {
              en: 'A timeout ends one call, but doesn’t stop the next one from waiting just as long.',
              fr: 'Un timeout met fin à un appel, mais n’empêche pas le suivant d’attendre aussi longtemps.',
            },
            right: isFull,
          },
        ],
      },
    },
    {
      id: 'with-timeouts',
      until: 6000,
      leadIn: {
        en: 'The first calls are about to time out. Watch the threads that they release.',
        fr: 'Les premiers appels vont expirer. Observez les threads qu’ils libèrent.',
      },
      says: {
        en: 'As soon as a call times out, a new one takes its thread, so the pool stays exhausted. So far, {timedOut} calls have timed out and {rejected} have been rejected.',
        fr: 'Dès qu’un appel expire, un autre prend son thread, et le pool reste épuisé. Jusqu’ici, {timedOut} appels ont expiré et {rejected} ont été rejetés.',
      },
      short: {
        en: 'Timeouts release threads, but new calls take them immediately.',
        fr: 'Les timeouts libèrent des threads, mais de nouveaux appels les reprennent aussitôt.',
      },
      numbers: (now) => ({ timedOut: Number(now.metrics.failedByTimeout), rejected: rejectedByPool(now) }),
      parts: ['failed', 'poolFull'],
      hides: ['rejected'],
      nodes: ['client'],
      shows: 'picture',
      advice: {
        en: 'The point to remember is that a slow response does more harm than an error. If someone suggests crashing the service, explain that no response would arrive, so the threads would wait just as they do here.',
        fr: 'À retenir : une réponse lente fait plus de dégâts qu’une erreur. Si quelqu’un propose de faire planter le service, expliquez qu’aucune réponse n’arriverait et que les threads attendraient tout autant.',
      },
      question: {
        premise: {
          en: 'A client with 10 threads makes 20 calls per second to a service, and never retries. A call holds a thread until its response arrives, normally after about 0.1 s. The service has become 40 times slower, so the pool is exhausted.',
          fr: 'Un client doté de 10 threads appelle un service 20 fois par seconde, sans jamais réessayer. Un appel occupe un thread jusqu’à sa réponse, qui arrive normalement en 0,1 s environ. Le service est devenu 40 fois plus lent, et le pool est épuisé.',
        },
        asks: {
          en: 'Suppose the service weren’t slow, but returned an error for every call. How many threads would be busy?',
          fr: 'Supposons que le service ne soit pas lent, mais renvoie une erreur à chaque appel. Combien de threads seraient occupés ?',
        },
        answers: [
          {
            says: { en: 'Only a few', fr: 'Très peu' },
            why: {
              en: 'A thread is released as soon as the response arrives, even if that response is an error.',
              fr: 'Un thread est libéré dès que la réponse arrive, même si c’est une erreur.',
            },
            right: (now) => maxBusyThreads(now) < poolSize(now) / 2,
          },
          {
            says: { en: 'All of them', fr: 'Tous' },
            why: {
              en: 'An error ends the call too, so the thread is released as soon as it arrives.',
              fr: 'Une erreur termine aussi l’appel : le thread est libéré dès qu’elle arrive.',
            },
            right: (now) => maxBusyThreads(now) === poolSize(now),
          },
        ],
      },
    },
    {
      id: 'fast-errors',
      run: { interventions: [`fail 100% at service from ${SLOW_FROM_S}s to 12s`] },
      fromMs: 1900,
      until: 4000,
      leadIn: {
        en: 'This time, the service returns errors at its usual speed. Watch the client’s threads.',
        fr: 'Cette fois, le service renvoie des erreurs, sans ralentir. Surveillez les threads du client.',
      },
      says: {
        en: 'Errors arrive as quickly as normal responses, so the client is using only {busy} of its {pool} threads and has rejected nothing. A slow service is more dangerous to its callers than one that returns errors.',
        fr: 'Les erreurs arrivent aussi vite que les réponses normales : le client n’utilise que {busy} de ses {pool} threads et n’a rien rejeté. Un service lent est plus dangereux pour ses appelants qu’un service qui renvoie des erreurs.',
      },
      short: {
        en: 'Errors release threads quickly. A slow service does more harm.',
        fr: 'Les erreurs libèrent vite les threads. Un service lent fait plus de dégâts.',
      },
      numbers: (now) => ({ busy: busyThreads(now), pool: poolSize(now) }),
      nodes: ['client', 'service'],
      hides: ['rejected'],
      shows: 'picture',
      holds: [(now) => rejectedByPool(now) === 0, (now) => Number(now.metrics.failedByError) > 0],
    },
    {
      id: 'with-breaker',
      run: { parameters: { ...WITHOUT_BREAKER, breaker: true } },
      twin: { parameters: { breaker: false } },
      fromMs: 3300,
      until: 6000,
      leadIn: {
        en: 'Here is the slowdown again, with a circuit breaker and without. Compare the two pools.',
        fr: 'Voici de nouveau le ralentissement, avec un disjoncteur et sans. Comparez les deux pools.',
      },
      says: {
        en: 'Let’s replay the slowdown with a **circuit breaker**. Once half of the recent calls have failed, it opens and rejects new calls immediately, so every thread is free. Without it, {without} threads are still blocked.',
        fr: 'Rejouons le ralentissement avec un **circuit breaker** (disjoncteur). Quand la moitié des derniers appels ont échoué, il s’ouvre et rejette immédiatement les suivants : tous les threads sont libres. Sans lui, {without} threads restent bloqués.',
      },
      short: {
        en: 'A circuit breaker rejects calls immediately, so the threads stay free.',
        fr: 'Un disjoncteur rejette les appels immédiatement, et les threads restent libres.',
      },
      numbers: (now) => ({ without: now.twin ? busyThreads(now.twin) : 0 }),
      nodes: ['client', 'breaker'],
      shows: 'picture',
      holds: [(now) => now.nodes.breaker?.state === 'open', (now) => busyThreads(now) === 0],
    },
  ],
  limits: {
    en: 'A circuit breaker keeps the client’s threads free for other work, but a rejected call gets a **fallback** at best. The breaker also opens only after several failures, and the pool can run out of threads before then.',
    fr: 'Un disjoncteur garde les threads du client disponibles pour d’autres tâches, mais un appel rejeté n’obtient au mieux qu’un **fallback** (solution de repli). De plus, le disjoncteur ne s’ouvre qu’après plusieurs échecs, et le pool peut s’épuiser entre-temps.',
  },
}
