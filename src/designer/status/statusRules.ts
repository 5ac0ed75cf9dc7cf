// The status of a design: what becomes of each route's requests, then of the queued messages, then the load.
import type { Status, StatusRules } from '../../pattern-api/status.ts'
import { isHeavyLoss, strainStatus } from '../../pattern-parts/status/formulas.ts'
import { describeOut, findObstacle } from '../../pattern-parts/status/obstacles.ts'
import { trafficOf } from '../../pattern-parts/status/routes.ts'
import { explain, explainWith, say } from '../../pattern-parts/status/say.ts'
import { findStrain, STRAINS } from '../../pattern-parts/status/strain.ts'

import type { LocalizedText } from '../../text/localizedText.ts'
import { joinPhrases, joinSentences, toSentence } from '../../text/sentences.ts'
import { planAt } from '../control/shownPlan.ts'
import type { Design } from '../design.ts'
import { allVisits } from '../document/traffic.ts'
import { clientsOf } from '../document/wiring.ts'
import type { DesignTrace } from '../messages.ts'
import { componentsByNode } from '../nodeIds.ts'
import { serve, type Walk } from './calls.ts'
import { describeOverload, describeSaturation, isNearTimeout } from './load.ts'
import { describeDeadLetters, findBacklog } from './queues.ts'
import { type Now, type Renewals, renewalsFold, type Trouble, worstTrouble } from './survey.ts'

export function statusRulesOf(design: Design): StatusRules<Renewals, DesignTrace> {
  const layout = { design, components: componentsByNode(design), visits: allVisits(design) }
  return {
    fold: renewalsFold,
    examines: [...STRAINS, 'fail', 'traffic', 'duplicate', 'skew'],
    markOf: ({ completed }) => (completed.value === 'degraded' ? 'partial' : undefined),
    status: (present) => statusOf({ ...present, ...layout, phases: planAt(design, present).phases, served: new Map() }),
  }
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

function statusOf(walk: Walk): Status {
  const routes = routesOf(walk)
  const worst = worstTrouble(routes.map(({ trouble }) => trouble))
  if (worst && routes.every(({ trouble }) => trouble?.harm === 'all')) {
    const effect = { en: 'no request succeeds', fr: 'aucune requête n’aboutit' }
    return explain({ level: 'stopped', cause: worst.cause, effect }, worst.rule)
  }
  const strain = findStrain(walk, Object.keys(walk.nodes))
  const isNearLimit = strain !== undefined && (isHeavyLoss(strain) || isNearTimeout(walk, strain))
  const saturation = describeSaturation(walk)
  const harmful = worst?.harm === 'spared' ? undefined : worst
  if (saturation) return explainSaturation(saturation, worst, strain?.clause)
  const status = (harmful && explainTrouble(harmful, routes)) ?? findSilentClient(walk) ?? findBacklog(walk)
  if (status) return isNearLimit ? { level: null, says: status.says } : status
  const tolerated = worst?.cause ?? findIdleFault(walk)
  const overload = describeOverload(walk)
  if (overload) {
    const { en, fr } = joinSentences([tolerated && toSentence(tolerated), toSentence(overload)])
    return say(null, en, fr)
  }
  return strain ? strainStatus(strain, isNearLimit, tolerated) : serving(walk, tolerated)
}

/** Calls that hang keep their workers, so a saturated replica may also fail the routes that a fault does not touch. */
function explainSaturation(saturation: LocalizedText, worst: Trouble | undefined, strain?: LocalizedText): Status {
  const cause = worst?.cause ?? strain
  if (!cause)
    return explain({
      level: null,
      cause: saturation,
      effect: { en: 'some may fail', fr: 'certaines risquent d’échouer' },
    })
  // The reason why nothing will take over matters more than the queue.
  if (worst?.harm === 'all' && worst.rule)
    return explain(
      { level: null, cause, effect: { en: 'requests pile up', fr: 'les requêtes s’accumulent' } },
      worst.rule,
    )
  return explainWith({ level: null, cause }, toSentence(saturation))
}

function explainTrouble({ harm, cause, rule, isUnsure }: Trouble, routes: readonly Route[]): Status {
  const struck = routes.filter(({ trouble }) => trouble?.harm === harm)
  const names = [...new Set(struck.map(({ name }) => name))]
  // Two clients can share a route's name, and fare differently.
  const isNameable = names.length <= 2 && routes.every((route) => names.includes(route.name) === struck.includes(route))
  const list = joinPhrases(names.map((name) => ({ en: `“${name}”`, fr: `«\u00a0${name}\u00a0»` })))
  const isNamed = isNameable && struck.length < routes.length
  const requests = isNamed
    ? { en: `${list.en} requests`, fr: `requêtes ${list.fr}` }
    : { en: 'requests', fr: 'requêtes' }
  if (harm === 'all') {
    const [en, fr] = isNamed ? ['', 'les'] : ['some ', 'certaines']
    const effect = { en: `${en}${requests.en} fail`, fr: `${fr} ${requests.fr} échouent` }
    const areOthersSure = routes.some(({ trouble }) => trouble?.harm !== 'all' && !trouble?.isUnsure)
    return explain({ level: areOthersSure ? 'partly-down' : null, cause, effect }, rule)
  }
  const effect = {
    some: { en: `${requests.en} may fail`, fr: `des ${requests.fr} risquent d’échouer` },
    incomplete: { en: 'responses may be incomplete', fr: 'des réponses risquent d’être incomplètes' },
    detour: { en: `${requests.en} can take longer`, fr: `des ${requests.fr} peuvent prendre plus de temps` },
  }[harm as 'some' | 'incomplete' | 'detour']
  const isInDoubt = isUnsure && routes.every(({ trouble }) => trouble?.isUnsure)
  return explain({ level: isInDoubt ? null : 'degraded', cause, effect }, rule)
}

function findSilentClient(now: Now): Status | undefined {
  const silent = clientsOf(now.design).find(({ id }) => !now.isRunning(id))
  const effect = { en: 'its requests are not sent', fr: 'ses requêtes ne partent pas' }
  return silent && explain({ level: 'partly-down', cause: describeOut(now, silent.id), effect })
}

/** A fault that no request runs into, such as that of one worker among several. */
function findIdleFault(now: Now): LocalizedText | undefined {
  return now.topology.links.map(({ a, b }) => findObstacle(now, a, b)).find(Boolean)
}

function serving(now: Now, tolerated: LocalizedText | undefined): Status {
  const deadLetters = describeDeadLetters(now)
  const [en, fr] = deadLetters ? [` ${deadLetters.en}`, ` ${deadLetters.fr}`] : ['', '']
  // What a cache or a retry adds to the load is not estimated.
  const status = trafficOf(now) > 1 ? null : 'working'
  if (tolerated)
    return say(
      status,
      `${tolerated.en}, but every request has a working path.${en}`,
      `${tolerated.fr}, mais chaque requête trouve un chemin qui fonctionne.${fr}`,
    )
  return say(
    status,
    `Every component is reachable, and no long queue has formed.${en}`,
    `Tous les composants sont joignables, et aucune file ne s’allonge.${fr}`,
  )
}
