// The rules of a load balancer, as monitors. Whether a choice is right depends only on the messages. `node.down` then
// tells which rule a wrong choice breaks: one about health if the choice agrees with it, and one about routing if not.

import { checkPeriodMs, type LoadBalancingSettings } from '../../patterns/load-balancing/parameters.ts'
import { PRIMARY } from '../../patterns/load-balancing/protocol/failover.ts'
import { serversOf } from '../../patterns/load-balancing/protocol/servers.ts'
import type { LoadBalancingTrace } from '../../patterns/load-balancing/protocol/trace.ts'
import type { EventRef } from '../../sim/interventions/disturbance.ts'
import type { TraceFold } from '../../sim/replay/traceFold.ts'
import { US_PER_MS } from '../../sim/time.ts'
import { type ProxiedCalls, proxiedCallsFold } from '../common/proxiedCalls.ts'
import { deadlineMonitor, dueAfter, ruleMonitor, TOLERANCE_US } from '../common/ruleMonitor.ts'
import type { Sent } from '../common/sentBy.ts'
import {
  activeRequests,
  type BalancerModel,
  balancerFold,
  isCheck,
  type Server,
  sentBy,
  shownBy,
} from './balancerModel.ts'
import { healthAt } from './health.ts'

/** What a decision says about one server. */
interface Treatment extends Server {
  /** A server that is passed over for a busier one, or for a rejection, is treated as out of rotation. */
  readonly kind: 'chosen' | 'passedOver' | 'rejectedDespite'
  /** True if another server that is displayed as in rotation is busier. */
  readonly hasBusierRival: boolean
  readonly agreesWithHealth: boolean
  readonly agreesWithDisplay: boolean
}

const START_OF_RUN = { id: 0, t: 0 }

function listTreatments(
  { to, t, message }: Sent<LoadBalancingTrace, 'request' | 'error'>,
  { calls, servers }: BalancerModel,
  settings: LoadBalancingSettings,
): Treatment[] {
  const isRejection = message.type === 'error'
  if (isRejection && calls.get(message.call)?.server !== null) return []
  return Object.entries(servers).flatMap(([id, server]): Treatment[] => {
    const isChosen = id === to
    if (!isRejection && !isChosen && activeRequests(calls, id) >= activeRequests(calls, to)) return []
    // If a health check times out at about the same moment, the status both before and after it is accepted.
    const agreesWithHealth = [t - TOLERANCE_US, t + TOLERANCE_US].some(
      (instant) => healthAt(server.health, instant, settings).isInRotation === isChosen,
    )
    const kind = isChosen ? 'chosen' : isRejection ? 'rejectedDespite' : 'passedOver'
    const hasBusierRival = Object.entries(servers).some(
      ([rival, { isShownInRotation }]) => isShownInRotation && activeRequests(calls, rival) > activeRequests(calls, id),
    )
    return [
      { ...server, kind, hasBusierRival, agreesWithHealth, agreesWithDisplay: server.isShownInRotation === isChosen },
    ]
  })
}

function routingRule(isBrokenBy: (treatment: Treatment) => boolean, isTestedBy: (treatment: Treatment) => boolean) {
  return (settings: LoadBalancingSettings) =>
    ruleMonitor(balancerFold(settings), sentBy(PRIMARY, 'request', 'error'), (event, model) => {
      const treatments = listTreatments(event, model, settings)
      if (treatments.some(isBrokenBy)) return false
      return treatments.some(isTestedBy) ? true : null
    })
}

const isRoutingMistake = (kind: Treatment['kind']) => (treatment: Treatment) =>
  treatment.kind === kind && !treatment.agreesWithHealth && !treatment.agreesWithDisplay

const isHealthMistake = ({ agreesWithHealth, agreesWithDisplay }: Treatment) => !agreesWithHealth && agreesWithDisplay

const isRightlyAvoided = ({ kind, agreesWithHealth }: Treatment) => kind !== 'chosen' && agreesWithHealth

export const choosesLeastBusy = routingRule(
  isRoutingMistake('passedOver'),
  ({ kind, hasBusierRival }) => kind === 'chosen' && hasBusierRival,
)

export const avoidsRemovedServers = routingRule(isRoutingMistake('chosen'), isRightlyAvoided)

export const rejectsOnlyIfNeeded = routingRule(
  isRoutingMistake('rejectedDespite'),
  ({ kind }) => kind === 'rejectedDespite',
)

export const removesServers = routingRule((server) => isHealthMistake(server) && server.wasInRotation, isRightlyAvoided)

export const restoresServers = routingRule(
  (server) => isHealthMistake(server) && !server.wasInRotation,
  ({ kind, wasEverRemoved }) => kind === 'chosen' && wasEverRemoved,
)

export const showsRemovedServers = routingRule(
  ({ agreesWithHealth, agreesWithDisplay }) => agreesWithHealth && !agreesWithDisplay,
  isRightlyAvoided,
)

interface Counts {
  readonly calls: ProxiedCalls
  /** In the order of the servers. */
  readonly shown: readonly number[]
  /** The event since which the displayed counts have been wrong, if they are. */
  readonly wrongSince: EventRef | null
}

export function showsActiveRequests(settings: LoadBalancingSettings) {
  const servers = serversOf(settings)
  const callsFold = proxiedCallsFold(PRIMARY)
  const fold: TraceFold<Counts, LoadBalancingTrace> = {
    start: { calls: callsFold.start, shown: servers.map(() => 0), wrongSince: null },
    next: (before, event, id) => {
      const calls = callsFold.next(before.calls, event, id)
      const shown = shownBy(event).open ?? before.shown
      if (calls === before.calls && shown === before.shown) return before
      const isRight = servers.every((server, index) => shown[index] === activeRequests(calls, server))
      return { calls, shown, wrongSince: isRight ? null : (before.wrongSince ?? { id, t: event.t }) }
    },
  }
  return deadlineMonitor(fold, sentBy(PRIMARY, 'request'), ({ wrongSince }) =>
    wrongSince ? [dueAfter(wrongSince)] : [],
  )
}

export const checksEveryServer = (settings: LoadBalancingSettings) =>
  deadlineMonitor(balancerFold(settings), isCheck, ({ servers }) =>
    Object.values(servers).map(({ health }) => dueAfter(health.lastCheck ?? START_OF_RUN, checkPeriodMs(settings))),
  )

export const spacesChecks = (settings: LoadBalancingSettings) =>
  ruleMonitor(balancerFold(settings), isCheck, ({ to, t }, { servers }) => {
    const lastCheck = servers[to]?.health.lastCheck
    return lastCheck ? t - lastCheck.t >= checkPeriodMs(settings) * US_PER_MS - TOLERANCE_US : null
  })

export const numbersChecks = (settings: LoadBalancingSettings) =>
  ruleMonitor(
    balancerFold(settings),
    isCheck,
    ({ to, message }, { servers }) => message.call !== servers[to]?.health.unanswered,
  )
