// The claims of load balancing, and the time that each allows for detecting a failure and recovering from it.

import { meanWorkMs, utilization } from '../../../pattern-parts/algorithms/serviceTime.ts'
import { operationsSucceed } from '../../../pattern-parts/claims/operationsSucceed.ts'
import { largestManualBurst } from '../../../pattern-parts/claims/typedRequests.ts'
import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import { ALL_BUT_DISK_LOSS, type Claim, exercisedBy, type Monitor, safetyMonitor } from '../../../sim/claim.ts'
import type { Intervention } from '../../../sim/intervention.ts'
import { checkPeriodMs, type LoadBalancingSettings, weightOf } from '../parameters.ts'
import { balancersOf, FAILOVER_TIMEOUT_MS } from '../protocol/failover.ts'
import { CHECK_MS, queryMs, serversOf } from '../protocol/servers.ts'
import type { LoadBalancingTrace } from '../protocol/trace.ts'
import { explainFailedRequest, explainRequestToFailedServer, explainUnfairShare, MAX_DEVIATION } from './accounts.ts'
import { avoidsFailedServers, whileAnyServerIsHealthy } from './serverHealth.ts'

/** The longest time that the health checks need to detect a failed server. */
function detectionMs(settings: LoadBalancingSettings): number {
  const checks = settings.unhealthyThreshold * checkPeriodMs(settings)
  return checks + settings.checkTimeout + maxLatencyMs(settings)
}

/** The longest time until a recovered server is back in rotation. */
function returnMs(settings: LoadBalancingSettings): number {
  return (settings.healthyThreshold + 1) * checkPeriodMs(settings)
}

/** Time for a server to drain a full queue while new requests keep it about half busy, in ms. */
function drainMs(settings: LoadBalancingSettings): number {
  return (2.5 * settings.queue * meanWorkMs(settings.serviceTime, settings)) / settings.workers
}

/** Whether one server can handle all requests and checks, with room to spare in workers, queue and timeouts. */
function hasHeadroom(settings: LoadBalancingSettings, interventions: readonly Intervention[]): boolean {
  const { workers, serviceTime: serviceMs } = settings
  const checkShare = (balancersOf(settings).length * CHECK_MS) / checkPeriodMs(settings) / workers
  // Network jitter can deliver together all requests that were sent within its range, on each of two links.
  const bunched = (settings.requestRate * 10 * settings.jitter) / 1000
  const manual = largestManualBurst(interventions, settings.callTimeout)
  // In requests. At half load, a longer backlog is vanishingly unlikely.
  const backlog = (settings.arrivals === 'poisson' ? 24 : 12) + manual + bunched
  const overheadMs =
    2 * maxLatencyMs(settings) + queryMs(settings) + (backlog * Math.max(serviceMs, CHECK_MS)) / workers
  return (
    utilization(settings) + checkShare < 0.5 &&
    overheadMs + 3 * serviceMs < settings.callTimeout &&
    overheadMs + 3 * CHECK_MS < settings.checkTimeout &&
    settings.queue >= Math.max(32, backlog)
  )
}

const trustsHealthChecks = ({ healthChecks, panicThreshold }: LoadBalancingSettings) =>
  healthChecks && panicThreshold === 0

/** By balancer, how many requests it has sent to each server since it last started. */
type Counts = Readonly<Record<string, readonly number[] | undefined>>

const sum = (numbers: readonly number[] = []) => numbers.reduce((total, value) => total + value, 0)

/** Tested once a balancer has completed a full cycle of the weights. */
export function sharesFollowWeights(
  settings: Pick<LoadBalancingSettings, 'servers' | 'weight1' | 'weight2' | 'weight3'>,
): Monitor<unknown> {
  const servers = serversOf(settings)
  const weights = servers.map((_, index) => weightOf(settings, index))
  const total = sum(weights)
  return exercisedBy(
    (event, { state }) => event.type === 'message.sent' && sum(state[event.from]) >= total,
    safetyMonitor<Counts, LoadBalancingTrace>({}, (counts, event, id, reportViolation) => {
      if (event.type === 'node.restarted') return { ...counts, [event.node]: undefined }
      if (event.type !== 'message.sent' || event.from === 'client' || event.message.type !== 'request') return counts
      const updated = servers.map((server, index) => (counts[event.from]?.[index] ?? 0) + (server === event.to ? 1 : 0))
      const sentCount = sum(updated)
      if (
        weights.some((weight, index) => Math.abs((updated[index] ?? 0) - (sentCount * weight) / total) > MAX_DEVIATION)
      )
        reportViolation(id)
      return { ...counts, [event.from]: updated }
    }),
  )
}

const requestsSucceed = operationsSucceed<LoadBalancingSettings>({
  title: { en: 'Availability despite server failures', fr: 'Disponibilité malgré les pannes de serveurs' },
  sentence: {
    en: 'As long as one server is healthy, requests succeed again soon after other servers fail.',
    fr: 'Tant qu’un serveur reste sain, les requêtes aboutissent de nouveau peu après la panne des autres.',
  },
  assumes: {
    en: 'Health checks are on, and they test everything that a request depends on. There is no panic threshold. A single server is enough to handle all the requests and health checks well within their timeouts. The health check settings allow a server to be removed and put back in under a minute.',
    fr: 'Les health checks sont activés et testent tout ce dont une requête a besoin. Il n’y a pas de seuil de panique. Un seul serveur suffit pour traiter toutes les requêtes et tous les health checks bien avant leur timeout. Les réglages des health checks permettent de retirer puis de réintégrer un serveur en moins d’une minute.',
  },
  tolerates: ['crash', 'restart', 'pause', 'cut', 'heal', 'skew'],
  counterexample: 'without-checks',
  explain: explainFailedRequest,
  candidates: ['health-checks', 'deep-checks', 'least-connections'],
  promised: (settings, _, interventions) =>
    trustsHealthChecks(settings) &&
    hasHeadroom(settings, interventions) &&
    (settings.deepChecks || settings.databaseShare === 0),
  toleratedNodes: serversOf,
  recoveryMs: (settings) =>
    Math.max(detectionMs(settings), drainMs(settings)) +
    returnMs(settings) +
    settings.callTimeout +
    (settings.standby ? FAILOVER_TIMEOUT_MS : 0),
  withinMs: (settings) => settings.callTimeout + 2 * maxLatencyMs(settings),
})

export const claims: readonly Claim<LoadBalancingSettings>[] = [
  {
    id: 'only-healthy-served',
    kind: 'safety',
    title: { en: 'Routing to healthy servers only', fr: 'Routage vers les seuls serveurs sains' },
    sentence: {
      en: 'Once health checks have had time to notice that a server is down, unreachable or failing every request, the load balancer sends it no more requests.',
      fr: 'Une fois que les health checks ont eu le temps de repérer un serveur en panne, injoignable ou qui ne renvoie que des erreurs, le load balancer ne lui envoie plus de requêtes.',
    },
    assumes: {
      en: 'Health checks are on, with no panic threshold. The load balancer neither pauses nor crashes, since a restart makes it forget which servers are down.',
      fr: 'Les health checks sont activés, sans seuil de panique. Le load balancer ne subit ni pause ni crash, car un redémarrage lui fait oublier quels serveurs sont en panne.',
    },
    failure: {
      en: 'The load balancer is still sending requests to a server that health checks should have removed by now.',
      fr: 'Le load balancer envoie encore des requêtes à un serveur que les health checks auraient déjà dû faire retirer.',
    },
    tolerates: ['crash', 'restart', 'pause', 'partition', 'heal', 'cut', 'drop', 'duplicate', 'skew', 'fail'],
    counterexample: 'without-checks',
    explain: explainRequestToFailedServer,
    candidates: ['health-checks'],
    promised: (settings, _, interventions) =>
      trustsHealthChecks(settings) &&
      !interventions.some(
        (fault) => (fault.kind === 'crash' || fault.kind === 'pause') && fault.node.startsWith('balancer'),
      ),
    monitor: (settings) => avoidsFailedServers(settings, detectionMs(settings)),
  },
  {
    id: 'shares-follow-weights',
    kind: 'safety',
    title: { en: 'Weighted fairness', fr: 'Répartition conforme aux poids' },
    sentence: {
      en: 'Since the load balancer started, each server has received a share of the requests proportional to its weight, to within about one request.',
      fr: 'Depuis le démarrage du load balancer, chaque serveur a reçu une part des requêtes proportionnelle à son poids, à une requête près environ.',
    },
    assumes: {
      en: 'No server is removed, either because none fails or because health checks are off.',
      fr: 'Aucun serveur n’est retiré, soit parce qu’aucun ne tombe en panne, soit parce que les health checks sont désactivés.',
    },
    variants: ['weightedRoundRobin'],
    tolerates: ALL_BUT_DISK_LOSS,
    counterexample: 'the-strongest-falls',
    explain: explainUnfairShare,
    promised: (settings, _, interventions) =>
      !settings.healthChecks ||
      (hasHeadroom(settings, interventions) && interventions.every(({ kind }) => kind === 'ask')),
    monitor: sharesFollowWeights,
  },
  {
    ...requestsSucceed,
    monitor: (settings, variant) => whileAnyServerIsHealthy(settings, requestsSucceed.monitor(settings, variant)),
  },
]
