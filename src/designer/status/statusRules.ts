// The status of a design: what becomes of each route's requests, then of the queued messages, then the load.

import { joinClauses } from '../../pattern-api/joinClauses.ts'
import { counting, explain, explainWith, say, tolerating } from '../../pattern-api/say.ts'
import type { Ruling, StatusRules } from '../../pattern-api/status.ts'
import { SECOND_RESPONSE } from '../../pattern-parts/status/absorbed.ts'
import { describeOut, findNoReply } from '../../pattern-parts/status/obstacles.ts'
import { trafficOf } from '../../pattern-parts/status/routes.ts'
import { describeStrain, findStrain, STRAINS, type Strain } from '../../pattern-parts/status/strain.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { joinPhrases, joinSentences, toSentence } from '../../text/sentences.ts'
import { planAt } from '../control/shownPlan.ts'
import type { Design } from '../design.ts'
import { allVisits } from '../document/traffic.ts'
import { clientsOf } from '../document/wiring.ts'
import { type DesignTrace, routeOf } from '../messages.ts'
import { componentsByNode, nodeIdsOf } from '../nodeIds.ts'
import { serve, type Walk } from './calls.ts'
import { describeOverload, describeSaturation } from './load.ts'
import { describeLosses } from './losses.ts'
import { describeDeadLetters, findBacklog } from './queues.ts'
import { findFailures } from './routeResults.ts'
import { RULES } from './rules.ts'
import { type Now, type Past, pastFold, type Trouble, worstTrouble } from './survey.ts'

const REQUESTS = { en: 'requests', fr: 'requêtes' }
/** A clause names no more routes than this. */
const NAMES_MAX = 2
const NO_WAIT = { en: 'no request waits for the workers', fr: 'aucune requête n’attend les workers' }
const WORKING_PATH = { en: 'every request has a working path', fr: 'chaque requête trouve un chemin qui fonctionne' }

export function statusRulesOf(design: Design): StatusRules<Past, DesignTrace> {
  const layout = { design, components: componentsByNode(design), visits: allVisits(design) }
  const clients = clientsOf(design)
  const names = new Set(clients.flatMap(({ routes }) => Object.keys(routes)))
  const kinds = new Map([...names].map((name) => [name, names.size > 1 ? nameRequests([name]) : REQUESTS]))
  const hasWrites = clients.some(({ writes }) => writes.length > 0)
  return {
    fold: pastFold(design),
    examines: [...STRAINS, 'fail', 'traffic', 'skew'],
    // A copy of a write can be applied twice.
    absorbs: (kind) => (kind === 'duplicate' && !hasWrites ? SECOND_RESPONSE : undefined),
    findLoss(present) {
      const losses = [...describeLosses(present.folded.losses), describeDeadLetters({ ...present, design })]
      return losses.some(Boolean) ? joinClauses(losses) : undefined
    },
    kindOf({ client, operation }) {
      const sender = clients.find(({ id }) => id === client)
      return (sender && kinds.get(routeOf(sender, operation))) ?? null
    },
    markOf: ({ completed }) => (completed.value === 'degraded' ? 'partial' : undefined),
    status: (present) => statusOf({ ...present, ...layout, phases: planAt(design, present).phases, served: new Map() }),
  }
}

function nameRequests(routes: readonly string[]): LocalizedText {
  const { en, fr } = joinPhrases(routes.map((name) => ({ en: `“${name}”`, fr: `«\u00a0${name}\u00a0»` })))
  return { en: `${en} requests`, fr: `requêtes ${fr}` }
}

interface Route {
  readonly name: string
  readonly trouble: Trouble | undefined
}

function routesOf(walk: Walk): Route[] {
  return clientsOf(walk.design)
    .filter(({ id, rate }) => rate > 0 && walk.isRunning(id))
    .flatMap((component) =>
      Object.keys(component.routes)
        .filter((name) => component.routes[name])
        .map((name) => {
          const subject = { route: name, write: component.writes.includes(name) }
          return { name, trouble: serve(walk, { node: component.id, component }, subject) }
        }),
    )
}

function statusOf(walk: Walk): Ruling | undefined {
  const routes = routesOf(walk)
  const worst = worstTrouble(routes.map(({ trouble }) => trouble))
  if (worst && routes.every(({ trouble }) => trouble?.harm === 'all')) {
    const effect = { en: 'no request succeeds', fr: 'aucune requête n’aboutit' }
    return explain({ level: 'stopped', cause: worst.cause, effect }, worst.rule)
  }
  const nodes = Object.keys(walk.nodes)
  const strain = findStrain(walk, nodes)
  // No request waits for a worker.
  const onRequests = findStrain(
    walk,
    nodes.filter((node) => walk.components.get(node)?.kind !== 'worker'),
  )
  const saturation = describeSaturation(walk)
  if (saturation) return explainSaturation(saturation, worst, strain?.clause)
  const harmful = worst?.harm === 'spared' ? undefined : worst
  if (harmful && onRequests) return counting(describeStrain(onRequests, harmful.cause), harmful.rule)
  const status = (harmful && explainTrouble(walk, harmful, routes)) ?? findSilentClient(walk)
  if (status) return status
  const tolerated = worst?.cause ?? findIdleFault(walk)
  const backlog = findBacklog(walk, strain?.clause)
  if (backlog) return onRequests ? { level: null, says: backlog.says } : backlog
  const overload = describeOverload(walk)
  if (overload) {
    const { en, fr } = joinSentences([tolerated && toSentence(tolerated), toSentence(overload)])
    return say(null, en, fr)
  }
  if (onRequests) return counting(describeStrain(onRequests, tolerated), findSlowReplica(walk, onRequests))
  // What a cache or a retry adds to the load is not estimated, so the fallback counts the requests.
  if (trafficOf(walk) > 1) return undefined
  if (strain) return tolerating(describeStrain(strain, tolerated), NO_WAIT)
  if (tolerated) return tolerating(tolerated, WORKING_PATH)
  return say(
    'working',
    'Every component is reachable, and no long queue has formed.',
    'Tous les composants sont joignables, et aucune file ne s’allonge.',
  )
}

/** The count of the requests shows nothing while most of them go through the other replicas of a service. */
function findSlowReplica(now: Now, { lossPercent }: Strain): LocalizedText | undefined {
  const { slow, delays } = now.faults
  const [node = '', ...others] = [...Object.keys(slow), ...delays.map(({ link }) => link.a)]
  const component = now.components.get(node)
  const hasPeers = component?.kind === 'service' && nodeIdsOf(component).length > 1
  return hasPeers && others.length === 0 && lossPercent === 0 ? RULES.oneReplica : undefined
}

/** Calls that hang keep their workers, so a saturated replica may also fail the routes that a fault does not touch. */
function explainSaturation(saturation: LocalizedText, worst: Trouble | undefined, strain?: LocalizedText): Ruling {
  const cause = worst?.cause ?? strain
  if (!cause) return counting(saturation)
  // The reason why nothing will take over matters more than the queue.
  if (worst?.harm === 'all' && worst.rule)
    return explain(
      { level: null, cause, effect: { en: 'requests pile up', fr: 'les requêtes s’accumulent' } },
      worst.rule,
    )
  return explainWith({ level: null, cause }, toSentence(saturation))
}

function explainTrouble(now: Now, { harm, cause, rule, isUnsure }: Trouble, routes: readonly Route[]): Ruling {
  const isInDoubt = isUnsure && routes.every(({ trouble }) => trouble?.isUnsure)
  if (harm !== 'all') return explain({ level: isInDoubt ? null : 'degraded', cause }, rule)
  const struck = routes.filter(({ trouble }) => trouble?.harm === harm)
  const names = [...new Set(struck.map(({ name }) => name))]
  // Two clients can share a route's name, and fare differently.
  const isNameable =
    names.length <= NAMES_MAX && routes.every((route) => names.includes(route.name) === struck.includes(route))
  const { en, fr } = nameRequests(names)
  const others = describeOtherFailures(now, routes)
  const effect = isNameable
    ? { en: `${en} fail${others.en}`, fr: `les ${fr} échouent${others.fr}` }
    : { en: 'some requests fail', fr: 'certaines requêtes échouent' }
  const areOthersSure = routes.some(({ trouble }) => trouble?.harm !== 'all' && !trouble?.isUnsure)
  return explain({ level: areOthersSure ? 'partly-down' : null, cause, effect }, rule)
}

/** Continues a clause about the routes that are down, with those that are only at risk, as behind a cache, once they fail too. */
function describeOtherFailures({ folded, t }: Now, routes: readonly Route[]): LocalizedText {
  const atRisk = routes.filter(({ trouble }) => trouble?.harm === 'some').map(({ name }) => name)
  const failuresOf = (name: string) => findFailures(folded.results, name, t)
  const names = [...new Set(atRisk)].filter((name) => failuresOf(name) !== 'none')
  if (names.length === 0) return { en: '', fr: '' }
  if (names.length > NAMES_MAX) return { en: ', and others fail too', fr: ', et d’autres échouent aussi' }
  const { en, fr } = nameRequests(names)
  return names.every((name) => failuresOf(name) === 'all')
    ? { en: `, and ${en} fail too`, fr: `, et les ${fr} aussi` }
    : { en: `, and some ${en} fail too`, fr: `, et certaines ${fr} aussi` }
}

function findSilentClient(now: Now): Ruling | undefined {
  const silent = clientsOf(now.design).find(({ id }) => !now.isRunning(id))
  const effect = { en: 'its requests are not sent', fr: 'ses requêtes ne partent pas' }
  return silent && explain({ level: 'partly-down', cause: describeOut(now, silent.id), effect })
}

/** A fault that no request runs into, such as that of one worker among several. */
function findIdleFault(now: Now): LocalizedText | undefined {
  return now.topology.links.map(({ a, b }) => findNoReply(now, a, b)).find(Boolean)
}
