// Follows a call through the replicas that would get it now, and returns the worst that would happen to it.
import { findNoReply } from '../../pattern-parts/status/obstacles.ts'
import { frenchPercent } from '../../sim/interventions/wording/kindPhrases.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { getsRequests, nodesIn } from '../control/configuration.ts'
import type { FailingOver } from '../control/failover.ts'
import type { CallStep, Component, Step } from '../design.ts'
import { findComponent, flattenSteps, targetsOf } from '../document/wiring.ts'
import { autoscaleOf, nodeIdsOf } from '../nodeIds.ts'
import { designFields } from '../shownFields.ts'
import { findPrimaryTrouble } from './failover.ts'
import { RULES } from './rules.ts'
import { isFailing, type Now, type Trouble, worstTrouble } from './survey.ts'

interface Subject {
  readonly route: string
  readonly write: boolean
}

/** A replica, and the component that it belongs to. */
interface Caller {
  readonly node: string
  readonly component: Component
}

/** `served` remembers what each replica does with a subject, since many paths lead to it. */
export type Walk = Now & { readonly served: Map<string, Trouble | undefined> }

/** What happens to a request once it has reached this replica. */
export function serve(walk: Walk, caller: Caller, subject: Subject): Trouble | undefined {
  const key = `${caller.node} ${subject.route} ${subject.write}`
  if (!walk.served.has(key))
    walk.served.set(key, worstTrouble([findErrors(walk, caller), perform(walk, caller, subject)]))
  return walk.served.get(key)
}

function findErrors({ faults, nodes }: Now, { node, component }: Caller): Trouble | undefined {
  if (component.kind === 'queue' && (designFields.of(nodes[node]).messages ?? 0) >= component.capacity)
    return {
      harm: 'some',
      cause: { en: `@${node} has no room left`, fr: `@${node} n’a plus de place` },
      isUnsure: true,
    }
  const percent = faults.fail[node]
  if (!percent || component.kind === 'client') return undefined
  const cause = {
    en: `@${node} fails ${percent}% of calls`,
    fr: `@${node} échoue sur ${frenchPercent(percent)} des appels`,
  }
  return { harm: percent === 100 ? 'all' : 'some', cause, strength: percent }
}

function perform(walk: Walk, caller: Caller, subject: Subject): Trouble | undefined {
  const { component } = caller
  const forward = (target = targetsOf(walk.design, component.id)[0]) => call(walk, caller, target, subject)
  switch (component.kind) {
    case 'client':
    case 'load-balancer':
      return forward()
    case 'cdn':
      return subject.write ? forward() : behindCache(forward())
    case 'gateway':
      return call(walk, caller, component.routes[subject.route], subject)
    case 'service':
      return runSteps(walk, caller, component.routes[subject.route] ?? [], subject)
    case 'worker':
      return runSteps(walk, caller, component.steps, subject)
    default:
      return undefined
  }
}

/** Whether anything succeeds depends on what the cache holds, and for how long. */
function behindCache(trouble: Trouble | undefined, rule = RULES.onlyCached): Trouble | undefined {
  return trouble?.harm === 'all' ? { ...trouble, harm: 'some', rule, isUnsure: true } : trouble
}

function runSteps(walk: Walk, caller: Caller, steps: readonly Step[], subject: Subject): Trouble | undefined {
  const troubles = flattenSteps(steps).map(({ step, chance, isOptional }): Trouble | undefined => {
    const trouble = 'publish' in step ? call(walk, caller, step.publish, subject) : runCall(walk, caller, step, subject)
    if (chance === 0) return undefined
    if (!isFailing(trouble)) return trouble
    if (isOptional) return { harm: 'incomplete', cause: trouble.cause, rule: RULES.optional }
    return chance < 1 ? { ...trouble, harm: 'some' } : trouble
  })
  return worstTrouble(troubles)
}

function runCall(walk: Walk, caller: Caller, step: CallStep, { route, write }: Subject): Trouble | undefined {
  const subject = { route: step.route ?? route, write: step.write ?? (write && step.cache === undefined) }
  const direct = call(walk, caller, step.call, subject)
  if (step.cache === undefined || subject.write) return direct
  const lookup = call(walk, caller, step.cache, subject)
  const isDatabase = findComponent(walk.design, step.call)?.kind === 'database'
  const cached = behindCache(direct, isDatabase ? RULES.onlyCachedData : RULES.onlyCached)
  if (!isFailing(lookup)) return cached
  const detour: Trouble = { harm: 'detour', cause: lookup.cause, rule: RULES.cacheMiss }
  return worstTrouble([detour, lookup.harm === 'all' ? direct : cached])
}

function call(walk: Walk, caller: Caller, id: string | undefined, subject: Subject): Trouble | undefined {
  const target = findComponent(walk.design, id)
  if (!target) return undefined
  const trouble =
    target.kind === 'database' && subject.write
      ? callPrimary(walk, caller, target, subject)
      : callAnyReplica(walk, caller, target, subject)
  const { openBreakers = [] } = designFields.of(walk.nodes[caller.node])
  if (!openBreakers.includes(target.id)) return trouble
  if (isFailing(trouble)) return { ...trouble, rule: trouble.rule ?? RULES.failsFast }
  return explainBreaker(walk, caller.node, target.id)
}

/** The trouble with a breaker that is not closed, although its target could answer. */
function explainBreaker({ folded }: Now, node: string, target: string): Trouble {
  if (folded.trials.calls.some((trial) => trial.isLost && trial.from === node && trial.target === target)) {
    const cause = {
      en: `a breaker of @${node} waits for a lost trial call that has no timeout`,
      fr: `un disjoncteur de @${node} attend sans timeout un appel de test perdu`,
    }
    return { harm: 'some', cause, isUnsure: true }
  }
  const cause = { en: `a breaker of @${node} is open`, fr: `un disjoncteur de @${node} est ouvert` }
  return { harm: 'some', cause, rule: RULES.trialCalls }
}

function attempt(walk: Walk, from: string, to: Caller, subject: Subject): Trouble | undefined {
  const cause = findNoReply(walk, from, to.node)
  return cause ? { harm: 'all', cause } : serve(walk, to, subject)
}

function callPrimary(walk: Walk, { node }: Caller, database: Component, subject: Subject): Trouble | undefined {
  const [first = '', ...others] = nodeIdsOf(database)
  const [primary = first] = nodesIn(walk.phases, database, 'primary')
  const trouble = attempt(walk, node, { node: primary, component: database }, subject)
  if (!('failover' in database && database.failover))
    return trouble && others.length > 0 ? { ...trouble, rule: RULES.noFailover } : trouble
  const own = findPrimaryTrouble(walk, database as FailingOver)
  // After a failover, the caller may be out of touch with the new primary too.
  if (own) return { ...own, isUnsure: own.isUnsure || ![first, ...others].some((id) => walk.canTalk(node, id)) }
  return trouble && { ...trouble, rule: RULES.stillPrimary }
}

function callAnyReplica(walk: Walk, caller: Caller, target: Component, subject: Subject): Trouble | undefined {
  const { phases, design } = walk
  const { avoided = [], openBreakers = [] } = designFields.of(walk.nodes[caller.node])
  const replicas = nodeIdsOf(target)
  const troubles = replicas.map((node) => attempt(walk, caller.node, { node, component: target }, subject))
  if (!troubles.some(Boolean)) return undefined
  const troubleAt = (node: string) => troubles[replicas.indexOf(node)]
  const failing = replicas.filter((node) => isFailing(troubleAt(node)))
  const ready = preferring(replicas, (node) => getsRequests(phases[node]))
  const used = preferring(ready, (node) => target.kind === 'cache' || ![...avoided, ...openBreakers].includes(node))
  const worst = worstTrouble(used.map(troubleAt))
  if (!isFailing(worst)) {
    const shunned = failing.find((node) => phases[node] !== 'off')
    const cause = shunned === undefined ? undefined : troubleAt(shunned)?.cause
    return worst ?? (cause && { harm: 'spared', cause })
  }
  const cause =
    describeDown(
      walk,
      failing.filter((node) => phases[node] !== 'off'),
    ) ?? worst.cause
  if (replicas.every((node) => troubleAt(node)?.harm === 'all')) return { ...worst, cause }
  // The replicas that could serve it get no calls, at least for now.
  if (used.every((node) => failing.includes(node)))
    return { ...worst, cause, harm: 'some', isUnsure: worst.isUnsure || (worst.harm === 'all' && !autoscaleOf(target)) }
  const connection = design.connections.find(({ from, to }) => from === caller.component.id && to === target.id)
  const healthCheck = caller.component.kind === 'load-balancer' ? caller.component.healthCheck : connection?.healthCheck
  if (target.kind === 'cache') return { harm: 'some', cause }
  if ((connection?.retry?.attempts ?? 1) > failing.length) return { harm: 'detour', cause, rule: RULES.retried }
  if (worst.rule) return { ...worst, harm: 'some' }
  const isOwnFault = used.some((node) => !walk.canTalk(caller.node, node))
  const rule = healthCheck ? RULES.notYetAvoided : RULES.noHealthCheck
  return { harm: 'some', cause, rule: isOwnFault ? rule : undefined, strength: worst.strength }
}

/** Keeps the wanted replicas, unless that leaves none. */
function preferring(replicas: readonly string[], isWanted: (node: string) => boolean): readonly string[] {
  return replicas.some(isWanted) ? replicas.filter(isWanted) : replicas
}

/** Counts the replicas that are down, if there are several. Only replicas can be mentioned, and not their component. */
export function describeDown({ nodes }: Now, replicas: readonly string[]): LocalizedText | undefined {
  const [first, second, ...others] = replicas.filter((node) => nodes[node]?.status === 'crashed')
  if (second === undefined) return undefined
  if (others.length === 0)
    return { en: `@${first} and @${second} are down`, fr: `@${first} et @${second} sont en panne` }
  const count = others.length + 1
  return {
    en: `@${first} and ${count} other replicas are down`,
    fr: `@${first} et ${count} autres réplicas sont en panne`,
  }
}
