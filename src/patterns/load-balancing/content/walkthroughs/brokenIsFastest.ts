// A story about a server that fails quickly, and so attracts most of the traffic under least connections.
import type { Instant, Walkthrough } from '../../../../pattern-api/walkthrough.ts'
import type { LoadBalancingSettings } from '../../parameters.ts'
import { failedRequests, HEAVY_TRAFFIC, isUnhealthy, shareOf } from './measurements.ts'

const BROKEN_MS = 2000
const IMMEDIATE_ERRORS = { ...HEAVY_TRAFFIC, errorsAtOnce: true }

const shareOfBroken = (now: Instant) => shareOf(now, 's2')

export const brokenIsFastest: Walkthrough<LoadBalancingSettings> = {
  id: 'broken-is-fastest',
  title: {
    en: 'Does a load balancer avoid a broken server?',
    fr: 'Un load balancer évite-t-il un serveur défaillant ?',
  },
  minutes: 4,
  run: {
    variant: 'leastConnections',
    parameters: IMMEDIATE_ERRORS,
    untilMs: 9000,
    interventions: [`fail 100% at s2 from ${BROKEN_MS}ms`],
  },
  steps: [
    {
      id: 'least-connections',
      fromMs: 5,
      until: 1900,
      leadIn: {
        en: 'Four healthy servers handle this traffic. Compare their shares.',
        fr: 'Quatre serveurs sains traitent ce trafic. Comparez leurs parts.',
      },
      says: {
        en: 'This **load balancer** uses **least connections**: it sends each request to the server with the fewest active requests. The four servers are equally fast, so each receives about a quarter. @s2 currently has {percent}%.',
        fr: 'Ce **load balancer** applique l’algorithme **least connections** : chaque requête va au serveur qui a le moins de requêtes actives. Les quatre serveurs ayant la même vitesse, chacun en reçoit environ un quart. @s2 en est à {percent} %.',
      },
      short: {
        en: 'Each request goes to the server with the fewest active requests.',
        fr: 'Chaque requête va au serveur qui a le moins de requêtes actives.',
      },
      numbers: (now) => ({ percent: shareOfBroken(now) }),
      hides: ['checks', 'waiting'],
      shows: 'picture',
      nodes: ['s2'],
      parts: ['share-s2'],
      advice: {
        en: 'Most people answer “fewer”. Before the vote, repeat the rule: the server with the fewest active requests receives the next one.',
        fr: 'La plupart répondent « moins ». Avant le vote, rappelez la règle : le serveur qui a le moins de requêtes actives reçoit la suivante.',
      },
      question: {
        asks: {
          en: '@s2 breaks, and immediately returns an error for every request. How many requests will it receive?',
          fr: '@s2 devient défaillant et répond immédiatement à chaque requête par une erreur. Combien de requêtes recevra-t-il ?',
        },
        answers: [
          {
            says: { en: 'Less than a quarter', fr: 'Moins d’un quart' },
            why: {
              en: 'The load balancer counts active requests, but does not look at the responses.',
              fr: 'Le load balancer compte les requêtes actives, mais n’examine pas les réponses.',
            },
            right: (now) => shareOfBroken(now) < 20,
          },
          {
            says: { en: 'Still a quarter', fr: 'Toujours un quart' },
            why: {
              en: 'That would be true with round robin.',
              fr: 'Ce serait vrai en round robin.',
            },
            right: (now) => shareOfBroken(now) >= 20 && shareOfBroken(now) < 50,
          },
          {
            says: { en: 'Most of them', fr: 'La plupart' },
            why: {
              en: 'It always finishes first, so it always looks idle.',
              fr: 'Il termine toujours le premier et paraît donc toujours disponible.',
            },
            right: (now) => shareOfBroken(now) >= 50,
          },
        ],
      },
    },
    {
      id: 'fast-errors',
      until: 3900,
      leadIn: {
        en: '@s2 is about to start returning errors. Watch its share of the traffic.',
        fr: '@s2 va se mettre à renvoyer des erreurs. Surveillez sa part du trafic.',
      },
      says: {
        en: 'Returning an error takes no time, so requests never pile up on @s2, and it keeps being chosen. It now attracts {percent}% of the traffic, and {failed} requests have failed. This effect is known as **sinkholing**.',
        fr: 'Renvoyer une erreur ne prend pas de temps : les requêtes ne s’accumulent jamais sur @s2, qui est donc choisi sans cesse. Il attire maintenant {percent} % du trafic, et {failed} requêtes ont échoué. C’est l’**effet trou noir**.',
      },
      short: {
        en: 'Errors are fast, so the broken server attracts most of the requests.',
        fr: 'Comme ses erreurs reviennent vite, le serveur défaillant attire la plupart des requêtes.',
      },
      numbers: (now) => ({ percent: shareOfBroken(now), failed: failedRequests(now) }),
      hides: ['checks', 'waiting'],
      shows: 'picture',
      nodes: ['s2'],
      parts: ['share-s2', 'failures'],
      question: {
        premise: {
          en: 'A load balancer sends each request to whichever of four servers has the fewest active requests. A request normally takes 50 ms, and times out after 1 s. @s2 returns errors immediately, and attracts {percent}% of the traffic. Health checks have not removed it yet.',
          fr: 'Un load balancer envoie chaque requête à celui des quatre serveurs qui a le moins de requêtes actives. Une requête prend normalement 50 ms, et expire après 1 s. @s2 renvoie immédiatement des erreurs, et attire {percent} % du trafic. Les health checks ne l’ont pas encore fait retirer.',
        },
        asks: {
          en: 'Suppose @s2 had crashed instead, and did not respond at all. How many requests would it receive?',
          fr: 'Supposons plutôt que @s2 ait planté et ne réponde plus du tout. Combien de requêtes recevrait-il ?',
        },
        answers: [
          {
            says: { en: 'Hardly any', fr: 'Presque aucune' },
            why: {
              en: 'Its requests stay active until they time out, so it looks busy.',
              fr: 'Ses requêtes restent actives jusqu’au timeout : il paraît donc occupé.',
            },
            right: (now) => shareOfBroken(now) < 10,
          },
          {
            says: { en: 'A quarter', fr: 'Un quart' },
            why: {
              en: 'That would be true with round robin.',
              fr: 'Ce serait vrai en round robin.',
            },
            right: (now) => shareOfBroken(now) >= 10 && shareOfBroken(now) < 50,
          },
          {
            says: { en: 'Even more', fr: 'Encore plus' },
            why: {
              en: 'It would have to look idle, but it never finishes a request.',
              fr: 'Il faudrait qu’il paraisse disponible, or il ne termine aucune requête.',
            },
            right: (now) => shareOfBroken(now) >= 50,
          },
        ],
      },
    },
    {
      id: 'crashed-server',
      run: { interventions: [`crash s2 at ${BROKEN_MS}ms`] },
      fromMs: BROKEN_MS - 50,
      until: 3900,
      leadIn: {
        en: 'This time, @s2 crashes instead. Watch its share again.',
        fr: 'Cette fois, @s2 va planter. Surveillez de nouveau sa part.',
      },
      says: {
        en: 'Requests to a crashed server stay active until they time out. @s2 therefore looks busy and receives only {percent}% of the traffic. A crash does less harm here than fast errors do.',
        fr: 'Les requêtes envoyées à un serveur qui a planté restent actives jusqu’au timeout. @s2 paraît donc occupé et ne reçoit que {percent} % du trafic. Ici, un crash fait moins de dégâts que des erreurs rapides.',
      },
      short: {
        en: 'A crashed server looks busy, so it receives few requests.',
        fr: 'Un serveur qui a planté paraît occupé et reçoit donc peu de requêtes.',
      },
      numbers: (now) => ({ percent: shareOfBroken(now) }),
      hides: ['checks', 'waiting'],
      shows: 'picture',
      nodes: ['s2'],
      parts: ['share-s2'],
    },
    {
      id: 'server-removed',
      fromMs: 3900,
      until: 4950,
      leadIn: {
        en: 'Back to the errors. The load balancer also tests its servers, so watch the results of @s2.',
        fr: 'Retour aux erreurs. Le load balancer teste aussi ses serveurs : regardez les résultats de @s2.',
      },
      says: {
        en: 'Let’s go back to the fast errors. Every second, the load balancer tests each server with a **health check**. @s2 was removed after failing three in a row, so it no longer receives traffic. In all, {failed} requests have failed.',
        fr: 'Revenons aux erreurs rapides. Chaque seconde, le load balancer teste chaque serveur par un **health check**. Après trois échecs consécutifs, @s2 a été retiré et ne reçoit plus de trafic. Au total, {failed} requêtes ont échoué.',
      },
      short: {
        en: 'After three failed **health checks** in a row, @s2 is removed.',
        fr: 'Après trois échecs consécutifs au **health check**, @s2 est retiré.',
      },
      numbers: (now) => ({ failed: failedRequests(now) }),
      hides: ['waiting'],
      shows: 'picture',
      nodes: ['s2'],
      parts: ['checks-s2', 'share-s2', 'failures'],
      holds: [(now) => isUnhealthy(now, 's2') && shareOfBroken(now) === 0],
      question: {
        premise: {
          en: 'A load balancer has two mechanisms: it chooses servers by least connections, and it tests them with periodic health checks. @s2 answered every request with an immediate error, and was removed after failing three checks in a row.',
          fr: 'Un load balancer a deux mécanismes : il choisit les serveurs par least connections, et les teste par des health checks périodiques. @s2 répondait immédiatement à chaque requête par une erreur, et a été retiré après trois tests échoués de suite.',
        },
        asks: {
          en: 'Every error passes through this load balancer. Would it remove @s2 without health checks?',
          fr: 'Toutes les erreurs passent par ce load balancer. Retirerait-il @s2 sans health checks ?',
        },
        answers: [
          {
            says: { en: 'Yes, just a little later', fr: 'Oui, un peu plus tard' },
            why: {
              en: 'Some load balancers watch for errors in real traffic, but this one relies on its health checks alone.',
              fr: 'Certains load balancers surveillent les erreurs du trafic réel, mais celui-ci ne se fie qu’à ses health checks.',
            },
            right: (now) => now.twin !== undefined && failedRequests(now) < 2 * failedRequests(now.twin),
          },
          {
            says: { en: 'No, never', fr: 'Non, jamais' },
            why: {
              en: 'It relays an error like any other response.',
              fr: 'Il relaie une erreur comme n’importe quelle autre réponse.',
            },
            right: (now) => now.twin !== undefined && failedRequests(now) >= 2 * failedRequests(now.twin),
          },
        ],
      },
    },
    {
      id: 'no-health-checks',
      run: { parameters: { ...IMMEDIATE_ERRORS, healthChecks: false } },
      twin: { parameters: { healthChecks: true } },
      fromMs: 3900,
      until: 8000,
      leadIn: {
        en: 'The same fault plays without health checks and with them. Compare the failed requests.',
        fr: 'Voici la même panne, sans health checks et avec. Comparez le nombre de requêtes en échec.',
      },
      says: {
        en: 'Without health checks, @s2 is never removed and the errors continue. So far {failed} requests have failed, compared with {checked} when health checks are on.',
        fr: 'Sans health checks, @s2 n’est jamais retiré et les erreurs continuent. {failed} requêtes ont déjà échoué, contre {checked} avec les health checks.',
      },
      short: {
        en: 'Without health checks, the broken server is never removed.',
        fr: 'Sans health checks, le serveur défaillant n’est jamais retiré.',
      },
      numbers: (now) => ({ failed: failedRequests(now), checked: now.twin ? failedRequests(now.twin) : 0 }),
      hides: ['waiting'],
      shows: 'picture',
      nodes: ['s2'],
      parts: ['failures'],
    },
  ],
  limits: {
    en: 'Least connections mistakes a server that fails quickly for an idle one. Health checks limit the damage, but they do not test everything: a server can pass them and still fail every real request.',
    fr: 'Least connections prend un serveur qui échoue vite pour un serveur disponible. Les health checks limitent les dégâts, mais ne vérifient pas tout : un serveur peut les réussir et échouer sur toutes les vraies requêtes.',
  },
}
