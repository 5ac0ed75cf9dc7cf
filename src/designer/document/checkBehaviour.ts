// Checks what a well-wired design would do: where its requests go, how much work they cause, and whether its settings
// and objectives can have an effect.
import { unknownName } from '../../sim/interventions/syntax/unknownName.ts'
import type { Client, Design } from '../design.ts'
import { operationProblems } from './checkOperations.ts'
import { idProblems } from './checkWiring.ts'
import { ATTEMPTS_PER_CHAIN_MAX, CALLS_PER_REQUEST_MAX } from './limits.ts'
import type { Path, Problem } from './problem.ts'
import { mostRetriedChain } from './retryChains.ts'
import { allVisits, createCallCounter } from './traffic.ts'
import { isUnwired } from './unfinished.ts'
import { type AnyDesign, displayName, routesOf, stepsOf } from './wiring.ts'
import * as texts from './wiringErrorTexts.ts'

const ROUTE = { en: 'route', fr: 'de route' }

/** `written` is the design before its completion, which has the connections in the order of the document. */
export function* behaviourProblems(design: Design, written: AnyDesign): Generator<Problem> {
  for (const [index, component] of design.components.entries())
    if (component.kind === 'client') yield* clientProblems(component, ['components', index])
  yield* trafficProblems(design)
  yield* stepProblems(design)
  yield* policyProblems(written)
  yield* operationProblems(design)
  const { attempts, components } = mostRetriedChain(design, () => true)
  if (attempts > ATTEMPTS_PER_CHAIN_MAX)
    yield {
      path: ['connections'],
      why: texts.tooManyAttempts(components),
      onScreen: texts.tooManyAttempts(components.map((id) => displayName(design, id))),
    }
  yield* objectiveProblems(design)
  for (const [index, id] of design.mustSurvive.components.entries())
    yield* idProblems(design, id, ['mustSurvive', 'components', index])
  yield* duplicates(design.mustSurvive.components, ['mustSurvive', 'components'])
  yield* duplicates(design.mustSurvive.faults, ['mustSurvive', 'faults'])
  for (const id of Object.keys(design.layout)) yield* idProblems(design, id, ['layout'])
}

function* clientProblems(client: Client, path: Path): Generator<Problem> {
  const routes = routesOf(client)
  if (!Object.values(client.routes).some((share) => share > 0))
    yield { path: [...path, 'routes'], why: texts.noShare, onScreen: texts.lastShare }
  for (const [index, route] of client.writes.entries())
    if (!routes.includes(route)) yield { path: [...path, 'writes', index], why: unknownName(ROUTE, route, routes) }
}

function* trafficProblems(design: Design): Generator<Problem> {
  const visits = allVisits(design)
  const countCalls = createCallCounter(design)
  for (const [index, component] of design.components.entries()) {
    const path = ['components', index, 'routes']
    const routes = routesOf(component)
    if (component.kind === 'client')
      for (const route of routes)
        if (countCalls(component.id, route) > CALLS_PER_REQUEST_MAX)
          yield { path: [...path, route], why: texts.tooManyCalls }
    if (component.kind === 'gateway' && !isUnwired(design, component))
      for (const { from, to, route } of visits)
        if (to === component.id && !routes.includes(route))
          yield { path, why: texts.routeNotForwarded(route, from, routes) }
  }
}

function* stepProblems(design: Design): Generator<Problem> {
  for (const [index, component] of design.components.entries())
    for (const { step, path, isOptional, isEssential } of stepsOf(component)) {
      if (isOptional && isEssential) yield { path: ['components', index, ...path], why: texts.essentialAndOptional }
      if (!('call' in step)) continue
      const at = (field: string): Path => ['components', index, ...path, field]
      if (step.coalesce && step.cache === undefined) yield { path: at('coalesce'), why: texts.coalesceWithoutCache }
      if (step.lateFill && step.cache === undefined) yield { path: at('lateFill'), why: texts.needsField('cache') }
    }
}

function* policyProblems({ connections }: AnyDesign): Generator<Problem> {
  for (const [index, { breaker, retry, bulkhead, bulkheadWaitMs }] of connections.entries()) {
    if (bulkheadWaitMs !== undefined && bulkhead === undefined)
      yield { path: ['connections', index, 'bulkheadWaitMs'], why: texts.needsField('bulkhead') }
    if (breaker?.minimumCalls !== undefined && breaker.windowMs === undefined && breaker.minimumCalls > breaker.window)
      yield {
        path: ['connections', index, 'breaker', 'minimumCalls'],
        why: texts.exceeds('window', breaker.window),
        onScreen: texts.minimumExceedsWindow,
      }
    if (retry && retry.backoffMs > retry.maxBackoffMs)
      yield {
        path: ['connections', index, 'retry', 'backoffMs'],
        why: texts.exceeds('maxBackoffMs', retry.maxBackoffMs),
        onScreen: texts.backoffExceedsMaximum,
      }
  }
}

function* objectiveProblems(design: Design): Generator<Problem> {
  const has = (kind: string) => design.components.some((component) => component.kind === kind)
  for (const [index, objective] of design.objectives.entries()) {
    const path = ['objectives', index]
    if (objective.kind === 'success' || objective.kind === 'recovery') {
      const { client, route } = objective
      if (client !== undefined) yield* idProblems(design, client, [...path, 'client'], ['client'])
      const clients = design.components.filter(({ id, kind }) => kind === 'client' && id === (client ?? id))
      const routes = [...new Set(clients.flatMap(routesOf))]
      if (route !== undefined && !routes.includes(route))
        yield { path: [...path, 'route'], why: unknownName(ROUTE, route, routes) }
    } else {
      const needed = objective.kind === 'backlog' || objective.kind === 'no-lost-message' ? 'queue' : 'database'
      const isMet = has(needed) || (objective.kind === 'no-duplicate-write' && has('third-party'))
      if (!isMet) yield { path, why: texts.objectiveNeeds(needed) }
      if (objective.kind === 'backlog' && objective.queue !== undefined)
        yield* idProblems(design, objective.queue, [...path, 'queue'], ['queue'])
    }
  }
  yield* duplicates(design.objectives, ['objectives'])
}

function* duplicates(items: readonly unknown[], path: Path): Generator<Problem> {
  const printed = items.map((item) => JSON.stringify(item))
  for (const [index, item] of printed.entries())
    if (printed.indexOf(item) < index) yield { path: [...path, index], why: texts.duplicateItem }
}
