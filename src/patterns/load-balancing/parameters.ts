import type { SettingsOf } from '../../pattern-api/parameter.ts'
import {
  callTimeout,
  choice,
  commonParameters,
  number,
  safeguard,
  serverParameters,
  toggle,
} from '../../pattern-parts/parameters.ts'

const weight = <const Server extends number>(server: Server, defaultWeight: number) =>
  number(`weight${server}`, null, [1, 10], defaultWeight, {
    title: { en: `Weight of Server ${server}`, fr: `Poids du serveur ${server}` },
    help: {
      en: 'The server receives requests in proportion to its weight (nginx `weight`). Servers after the third have a weight of 1.',
      fr: 'Le serveur reçoit des requêtes en proportion de son poids (`weight` dans nginx). À partir du quatrième, les serveurs ont un poids de 1.',
    },
    variants: ['weightedRoundRobin'],
  })

export const parameters = [
  safeguard('healthChecks', {
    title: { en: 'Health checks', fr: 'Health checks actifs' },
    help: {
      en: 'The load balancer regularly sends each server a test request. Without health checks, it keeps sending requests to servers that are down.',
      fr: 'Le load balancer envoie régulièrement une requête de test à chaque serveur. Sans health checks, il continue d’envoyer des requêtes aux serveurs en panne.',
    },
  }),
  number('servers', 'nodes', [1, 8], 4, {
    title: { en: 'Servers', fr: 'Serveurs' },
    help: {
      en: 'The number of servers behind the load balancer.',
      fr: 'Nombre de serveurs derrière le load balancer.',
    },
  }),
  weight(1, 5),
  weight(2, 1),
  weight(3, 1),
  ...commonParameters({ requestRate: 40, latency: 10, jitter: 2 }),
  callTimeout(1000, {
    title: { en: 'Request timeout', fr: 'Timeout des requêtes' },
    help: {
      en: 'How long the load balancer waits for a server before it returns an error to the client (HAProxy `timeout server`).',
      fr: 'Durée pendant laquelle le load balancer attend un serveur avant de renvoyer une erreur au client (`timeout server` dans HAProxy).',
    },
  }),
  number('checkInterval', 'ms', [100, 10_000, 10], 1000, {
    title: { en: 'Health check interval', fr: 'Intervalle des health checks' },
    help: {
      en: 'The time between two health checks of a server (HAProxy `inter`, Kubernetes `periodSeconds`).',
      fr: 'Temps entre deux health checks d’un serveur (`inter` dans HAProxy, `periodSeconds` dans Kubernetes).',
    },
  }),
  number('checkTimeout', 'ms', [10, 5000, 10], 500, {
    title: { en: 'Health check timeout', fr: 'Timeout des health checks' },
    help: {
      en: 'A health check fails if the server has not responded within this time (Kubernetes `timeoutSeconds`).',
      fr: 'Un health check échoue si le serveur n’a pas répondu dans ce délai (`timeoutSeconds` dans Kubernetes).',
    },
  }),
  number('unhealthyThreshold', 'calls', [1, 10], 3, {
    title: { en: 'Unhealthy threshold', fr: 'Seuil de retrait' },
    help: {
      en: 'The number of consecutive failed health checks after which a server is removed (HAProxy `fall`).',
      fr: 'Nombre de health checks consécutifs en échec au bout duquel un serveur est retiré (`fall` dans HAProxy).',
    },
  }),
  number('healthyThreshold', 'calls', [1, 10], 2, {
    title: { en: 'Healthy threshold', fr: 'Seuil de réintégration' },
    help: {
      en: 'The number of consecutive successful health checks after which a server is put back in rotation (HAProxy `rise`).',
      fr: 'Nombre de health checks consécutifs réussis au bout duquel un serveur est réintégré (`rise` dans HAProxy).',
    },
  }),
  toggle('standby', false, {
    title: { en: 'Standby load balancer', fr: 'Load balancer de secours' },
    help: {
      en: 'Adds a second load balancer, which takes over the virtual IP address if the primary goes silent (VRRP, as in keepalived).',
      fr: 'Ajoute un second load balancer, qui reprend l’adresse IP virtuelle si le principal ne se manifeste plus (VRRP, comme dans keepalived).',
    },
  }),
  toggle('deepChecks', false, {
    title: { en: 'Deep health checks', fr: 'Health checks profonds' },
    help: {
      en: 'Each server queries the shared database before it reports itself healthy.',
      fr: 'Chaque serveur interroge la base de données partagée avant de se déclarer sain.',
    },
  }),
  number('databaseShare', '%', [0, 100, 5], 0, {
    title: { en: 'Requests that need the database', fr: 'Requêtes utilisant la base' },
    help: {
      en: 'The share of requests for which a server must query the database.',
      fr: 'Proportion des requêtes pour lesquelles un serveur doit interroger la base de données.',
    },
  }),
  number('panicThreshold', '%', [0, 100, 5], 0, {
    onValue: 50,
    zeroMeans: { en: 'off', fr: 'désactivé' },
    title: { en: 'Panic threshold', fr: 'Seuil de panique' },
    help: {
      en: 'If the share of healthy servers falls below this value, the load balancer ignores the health checks and uses every server (Envoy `healthy_panic_threshold`). 0 disables it.',
      fr: 'Si la proportion de serveurs sains passe sous ce seuil, le load balancer ignore les health checks et utilise tous les serveurs (`healthy_panic_threshold` dans Envoy). La valeur 0 désactive ce mécanisme.',
    },
  }),
  choice(
    'loadKnown',
    {
      counted: { en: 'Live count', fr: 'Comptage en temps réel' },
      checked: { en: 'Last health check', fr: 'Dernier health check' },
    },
    'counted',
    {
      title: { en: 'Source of load data', fr: 'Mesure de la charge' },
      help: {
        en: 'The load balancer either counts the active requests itself, or uses the load that each server reported in its last health check. In the second case its data is stale, as it would be if several load balancers shared the servers.',
        fr: 'Le load balancer compte lui-même les requêtes actives, ou utilise la charge relevée au dernier health check. Dans le second cas, sa mesure est obsolète, comme lorsque plusieurs load balancers se partagent les serveurs.',
      },
      variants: ['leastConnections', 'twoChoices'],
    },
  ),
  ...serverParameters({ serviceTimeMs: 50, workers: 8, queue: 32 }),
]

export type LoadBalancingSettings = SettingsOf<typeof parameters>

type Weights = Pick<LoadBalancingSettings, 'weight1' | 'weight2' | 'weight3'>

/** Only the first three servers have a configurable weight. `index` counts from 0. */
export function weightOf({ weight1, weight2, weight3 }: Weights, index: number): number {
  return [weight1, weight2, weight3][index] ?? 1
}

/** The time between two health checks, in ms. They never overlap, so a longer timeout stretches the interval. */
export function checkPeriodMs({ checkInterval, checkTimeout }: LoadBalancingSettings): number {
  return Math.max(checkInterval, checkTimeout + 1)
}
