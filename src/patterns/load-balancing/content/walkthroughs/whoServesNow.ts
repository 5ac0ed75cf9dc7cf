// A story about what health checks detect, and how deep health checks can remove every server together.

import {
  type Instant,
  secondsSince,
  type Walkthrough,
  type WalkthroughRun,
} from '../../../../pattern-api/walkthrough.ts'
import { US_PER_MS } from '../../../../sim/time.ts'
import type { LoadBalancingSettings } from '../../parameters.ts'
import { activityAt, failedRequests, isUnhealthy, shareOf } from './measurements.ts'

const FAULT_MS = 2500
const SLOW_MS = 2500
const BASELINE = { requestRate: 60, latency: 2, jitter: 0, errorsAtOnce: true }
const DEEP_CHECKS: Partial<WalkthroughRun<LoadBalancingSettings>> = {
  parameters: { ...BASELINE, databaseShare: 20, deepChecks: true },
  interventions: [`slow db x20 from ${SLOW_MS}ms`],
}

const SERVERS = ['s1', 's2', 's3', 's4']
const areAllUnhealthy = (now: Instant) => SERVERS.every((server) => isUnhealthy(now, server))
const checkMs = (now: Instant, server: string) =>
  Math.round((activityAt(now).checks[server]?.latencyUs ?? 0) / US_PER_MS)

export const whoServesNow: Walkthrough<LoadBalancingSettings> = {
  id: 'who-serves-now',
  title: {
    en: 'How does a load balancer detect a failed server?',
    fr: 'Comment un load balancer détecte-t-il une panne ?',
  },
  minutes: 5,
  run: {
    variant: 'roundRobin',
    parameters: BASELINE,
    untilMs: 12_000,
    interventions: [
      `pause s1 from ${FAULT_MS}ms`,
      `fail 100% at s2 from ${FAULT_MS}ms`,
      `slow s3 x4 from ${FAULT_MS}ms`,
    ],
  },
  steps: [
    {
      id: 'health-checks',
      fromMs: 13,
      until: 2400,
      leadIn: {
        en: 'All four servers are healthy. Watch for the marks that appear next to them.',
        fr: 'Les quatre serveurs sont sains. Guettez les marques qui apparaissent à côté d’eux.',
      },
      says: {
        en: 'Every second, the **load balancer** sends each server a test request, called a **health check**. A check fails on an error or after a 500 ms **timeout**, and three failures in a row remove the server. For now, all four servers pass in {ms} ms.',
        fr: 'Chaque seconde, le **load balancer** envoie à chaque serveur une requête de test, le **health check**. Le test échoue en cas d’erreur ou après un **timeout** de 500 ms, et trois échecs consécutifs font retirer le serveur. Pour l’instant, les quatre répondent en {ms} ms.',
      },
      short: {
        en: 'Each server gets a **health check** every second. Three failures in a row remove it.',
        fr: 'Chaque serveur reçoit un **health check** par seconde. Trois échecs consécutifs le font retirer.',
      },
      numbers: (now) => ({ ms: checkMs(now, 's1') }),
      shows: 'picture',
      parts: ['checks-s1', 'checks-s2', 'checks-s3', 'checks-s4'],
      holds: [(now) => activityAt(now).checks.s1?.results.join() === 'passed,passed'],
      question: {
        asks: {
          en: 'At the same moment, @s1 is paused and stops responding, @s2 starts returning errors and @s3 becomes four times slower. Which one is removed first?',
          fr: 'Au même instant, @s1 est mis en pause et ne répond plus, @s2 se met à renvoyer des erreurs et @s3 devient quatre fois plus lent. Lequel est retiré en premier ?',
        },
        answers: [
          {
            says: { en: '@s1, which is paused', fr: '@s1, qui est en pause' },
            why: {
              en: 'A missing response only counts as a failure once the timeout has expired.',
              fr: 'Une absence de réponse ne compte comme un échec qu’à l’expiration du timeout.',
            },
            right: (now) => isUnhealthy(now, 's1'),
          },
          {
            says: { en: '@s2, which returns errors', fr: '@s2, qui renvoie des erreurs' },
            why: {
              en: 'An error arrives immediately, so the load balancer does not have to wait for the timeout.',
              fr: 'Une erreur arrive immédiatement : le load balancer n’a pas à attendre le timeout.',
            },
            right: (now) => isUnhealthy(now, 's2') && !isUnhealthy(now, 's1'),
          },
          {
            says: { en: '@s3, which is slow', fr: '@s3, qui est lent' },
            why: { en: 'It still responds within the timeout.', fr: 'Il répond encore avant le timeout.' },
            right: (now) => isUnhealthy(now, 's3'),
          },
        ],
      },
    },
    {
      id: 'failing-server',
      until: (now) => isUnhealthy(now, 's2'),
      leadIn: {
        en: 'The three faults start together. Count each server’s failed checks.',
        fr: 'Les trois pannes commencent en même temps. Comptez les tests ratés de chaque serveur.',
      },
      says: {
        en: '@s2 has answered three health checks with an error, so it is removed {seconds} seconds after the fault. @s1 has failed only two so far, because its third has not timed out yet.',
        fr: '@s2 a répondu à trois health checks par une erreur : il est retiré {seconds} secondes après le début de la panne. @s1 n’en est qu’à deux échecs, car son troisième health check n’a pas encore expiré.',
      },
      short: {
        en: 'Errors arrive immediately, so @s2 is the first to be removed.',
        fr: 'Les erreurs arrivent immédiatement : @s2 est donc retiré le premier.',
      },
      numbers: (now) => ({ seconds: secondsSince(FAULT_MS, now) }),
      shows: 'picture',
      nodes: ['s2', 's1'],
    },
    {
      id: 'slow-server',
      until: 6400,
      leadIn: {
        en: 'Two faulty servers are still in rotation. Keep an eye on @s1 and @s3.',
        fr: 'Deux serveurs défaillants sont encore en service. Surveillez @s1 et @s3.',
      },
      says: {
        en: 'Half a second later, @s1 is removed too. @s3 takes {ms} ms to respond to a health check. That is slow but within the timeout, so it stays in rotation and receives as many requests as @s4.',
        fr: 'Une demi-seconde plus tard, @s1 est retiré à son tour. @s3 met {ms} ms à répondre au health check. C’est lent, mais le timeout est respecté : il reste en service et reçoit autant de requêtes que @s4.',
      },
      short: {
        en: '@s3 is slow, but it passes its health checks and stays in rotation.',
        fr: '@s3 est lent, mais il réussit ses health checks et reste en service.',
      },
      numbers: (now) => ({ ms: checkMs(now, 's3') }),
      shows: 'picture',
      nodes: ['s3', 's1'],
      parts: ['share-s3', 'share-s4'],
      holds: [(now) => isUnhealthy(now, 's1') && !isUnhealthy(now, 's3')],
    },
    {
      id: 'deep-check',
      run: DEEP_CHECKS,
      fromMs: 1000,
      until: 2400,
      leadIn: {
        en: 'Here is a new setup, with a database. Watch the traffic that reaches it.',
        fr: 'Voici un nouveau système, avec une base de données. Observez le trafic qu’elle reçoit.',
      },
      says: {
        en: 'Let’s start again with four healthy servers that share a database. One request in five uses the database, so we make every health check query it too. A check that tests a server’s dependencies is called a **deep health check**.',
        fr: 'Repartons de quatre serveurs sains, qui partagent une base de données. Comme une requête sur cinq en a besoin, chaque health check l’interroge aussi. Un test qui couvre ainsi les dépendances du serveur est un **health check profond**.',
      },
      short: {
        en: 'A **deep health check** also queries the shared database.',
        fr: 'Un **health check profond** interroge aussi la base de données partagée.',
      },
      shows: 'picture',
      nodes: ['db'],
      advice: {
        en: 'Many people answer “all four”, since nothing is wrong with the servers. Ask them what each health check now waits for.',
        fr: 'Beaucoup répondent « les quatre », puisque les serveurs n’ont rien. Demandez-leur ce qu’attend désormais chaque health check.',
      },
      question: {
        premise: {
          en: 'Four servers share a database. Every second, the load balancer tests each one with a health check, which includes a database query and normally takes about 80 ms in all. A check times out after 500 ms, and three consecutive failures remove a server, without exception.',
          fr: 'Quatre serveurs partagent une base de données. Chaque seconde, le load balancer teste chacun par un health check, qui interroge la base et dure normalement environ 80 ms en tout. Un test expire après 500 ms, et trois échecs consécutifs font retirer un serveur, sans exception.',
        },
        asks: {
          en: 'A database query now takes 500 ms instead of 25 ms, but the servers themselves are fine. Which ones are still in rotation five seconds later?',
          fr: 'La base de données répond désormais en 500 ms au lieu de 25 ms, mais les serveurs fonctionnent bien. Lesquels sont encore en service cinq secondes plus tard ?',
        },
        answers: [
          {
            says: { en: 'All four', fr: 'Les quatre' },
            why: {
              en: 'They could handle requests, but the load balancer only looks at their health checks.',
              fr: 'Ils pourraient traiter des requêtes, mais le load balancer ne regarde que leurs health checks.',
            },
            right: (now) => !SERVERS.some((server) => isUnhealthy(now, server)),
          },
          {
            says: { en: 'Only the fastest', fr: 'Seulement les plus rapides' },
            why: {
              en: 'They are all waiting for the same database.',
              fr: 'Ils attendent tous la même base de données.',
            },
            right: (now) => SERVERS.some((server) => isUnhealthy(now, server)) && !areAllUnhealthy(now),
          },
          {
            says: { en: 'None of them', fr: 'Aucun' },
            why: {
              en: 'Their health checks depend on the same database, so they all fail together.',
              fr: 'Leurs health checks dépendent de la même base et échouent donc tous ensemble.',
            },
            right: areAllUnhealthy,
          },
        ],
      },
    },
    {
      id: 'slow-database',
      run: DEEP_CHECKS,
      until: 7500,
      leadIn: {
        en: 'The database is about to slow down. Watch the health checks of all four servers.',
        fr: 'La base de données va ralentir. Surveillez les health checks des quatre serveurs.',
      },
      says: {
        en: 'Every health check timed out waiting for the database, so all four servers were removed together. The load balancer now rejects {rejected}% of the requests. A slow dependency has become a total outage.',
        fr: 'Tous les health checks ont expiré en attendant la base, et les quatre serveurs ont été retirés ensemble. Le load balancer rejette maintenant {rejected} % des requêtes. Une dépendance lente a provoqué une panne totale.',
      },
      short: {
        en: 'One slow database makes every health check fail, so all requests are rejected.',
        fr: 'Une base lente fait échouer tous les health checks : toutes les requêtes sont rejetées.',
      },
      numbers: (now) => ({ rejected: shareOf(now, null) }),
      shows: 'picture',
      nodes: ['balancer'],
      parts: ['checks-s1', 'checks-s2', 'checks-s3', 'checks-s4', 'failures'],
      holds: [areAllUnhealthy],
      question: {
        premise: {
          en: 'Four servers share a database, which one request in five uses. Its queries now take 500 ms instead of 25 ms. The health checks also query it, and time out, so the load balancer has removed every server. All requests fail.',
          fr: 'Quatre serveurs partagent une base de données, dont une requête sur cinq a besoin. Elle répond maintenant en 500 ms au lieu de 25 ms. Les health checks l’interrogent aussi, et expirent : le load balancer a donc retiré tous les serveurs, et rejette toutes les requêtes.',
        },
        asks: {
          en: 'A user’s request times out after 1 s. Suppose the health checks had tested only the server itself. How many requests would have failed?',
          fr: 'La requête d’un utilisateur expire après 1 s. Supposons que les health checks n’aient testé que le serveur lui-même. Combien de requêtes auraient échoué ?',
        },
        answers: [
          {
            says: { en: 'Hardly any', fr: 'Presque aucune' },
            why: {
              en: 'Requests that need the database are slower, and the others are not affected.',
              fr: 'Les requêtes qui utilisent la base sont plus lentes, et les autres ne sont pas touchées.',
            },
            right: (now) => now.twin !== undefined && failedRequests(now) <= 0.1 * failedRequests(now.twin),
          },
          {
            says: { en: 'One in five', fr: 'Une sur cinq' },
            why: {
              en: 'Those requests are slow, but most still finish before their timeout.',
              fr: 'Ces requêtes sont lentes, mais la plupart aboutissent avant leur timeout.',
            },
            right: (now) =>
              now.twin !== undefined &&
              failedRequests(now) <= 0.8 * failedRequests(now.twin) &&
              failedRequests(now) > 0.1 * failedRequests(now.twin),
          },
          {
            says: { en: 'Just as many', fr: 'Tout autant' },
            why: {
              en: 'Four requests in five do not need the database at all.',
              fr: 'Quatre requêtes sur cinq n’ont pas besoin de la base.',
            },
            right: (now) => now.twin !== undefined && failedRequests(now) > 0.8 * failedRequests(now.twin),
          },
        ],
      },
    },
    {
      id: 'shallow-check',
      run: { ...DEEP_CHECKS, parameters: { ...DEEP_CHECKS.parameters, deepChecks: false } },
      twin: { parameters: { deepChecks: true } },
      fromMs: 6000,
      until: 10_000,
      leadIn: {
        en: 'The database is slow in both runs, and only the checks differ. Compare the failed requests.',
        fr: 'La base est lente dans les deux cas, et seuls les health checks diffèrent. Comparez les échecs.',
      },
      says: {
        en: 'A **shallow health check** tests only the server itself, so all four stay in rotation. With the same slow database, the number of failed requests drops from {deep} to {failed}.',
        fr: 'Un **health check superficiel** ne teste que le serveur lui-même : les quatre restent donc en service. Avec la même base lente, le nombre de requêtes en échec passe de {deep} à {failed}.',
      },
      short: {
        en: 'With **shallow health checks**, the servers stay in rotation and few requests fail.',
        fr: 'Avec des **health checks superficiels**, les serveurs restent en service et les échecs sont rares.',
      },
      numbers: (now) => ({ failed: failedRequests(now), deep: now.twin ? failedRequests(now.twin) : 0 }),
      parts: ['checks-s1', 'checks-s2', 'checks-s3', 'checks-s4', 'failures'],
      nodes: ['balancer'],
      shows: 'picture',
    },
    {
      id: 'panic-threshold',
      run: { ...DEEP_CHECKS, parameters: { ...DEEP_CHECKS.parameters, panicThreshold: 50 } },
      fromMs: 5000,
      until: 8000,
      leadIn: {
        en: 'The deep checks are back, with one new rule. Follow the requests once the checks fail.',
        fr: 'Retour aux health checks profonds, avec une règle en plus. Suivez les requêtes quand les tests échouent.',
      },
      says: {
        en: 'We can also keep the deep checks and add a **panic threshold**. When fewer than half of the servers look healthy, the load balancer stops trusting the checks and uses them all. Every check is failing, yet only {failed} requests have failed.',
        fr: 'On peut aussi garder les health checks profonds et ajouter un **seuil de panique**. Si moins de la moitié des serveurs semblent sains, le load balancer ignore les health checks et utilise tous les serveurs. Aucun health check ne réussit, et pourtant seules {failed} requêtes ont échoué.',
      },
      short: {
        en: 'Below the **panic threshold**, the load balancer ignores the health checks.',
        fr: 'Sous le **seuil de panique**, le load balancer ignore les health checks.',
      },
      numbers: (now) => ({ failed: failedRequests(now) }),
      shows: 'picture',
      nodes: ['balancer'],
      parts: ['failures'],
      holds: [areAllUnhealthy],
    },
  ],
  limits: {
    en: 'Neither kind of health check is perfect. A deep one can remove every server together, while a shallow one keeps a server that has lost its own connection to the database. A server should fail its check only if another server could do better.',
    fr: 'Aucun health check n’est parfait. Profond, il peut faire retirer tous les serveurs à la fois. Superficiel, il laisse en service un serveur qui est le seul à ne plus joindre la base. Un serveur ne devrait échouer au test que si un autre peut faire mieux que lui.',
  },
}
