// The steps that a connection from a service or a worker stands for.
import type { CallStep, Component, Design } from '../design.ts'
import { TARGETS_BY_USE } from '../document/checkWiring.ts'
import { findComponent, flattenSteps, routesOf, stepsOf, targetsOf } from '../document/wiring.ts'
import { KINDS } from '../kinds.ts'
import { type Caller, mapRoutes, mapSteps, type SingleStep, targetOf } from './changes.ts'
import { reaches } from './reach.ts'
import { isWriteRoute, receivedRoutes, STARTING_ROUTES } from './routes.ts'

const ALWAYS = { percent: 100, optional: false }

const callTo = (id: string): CallStep => ({ call: id, coalesce: false, ...ALWAYS })

export function stepTo({ id, kind }: Component): SingleStep {
  return kind === 'queue' ? { publish: id, ...ALWAYS } : callTo(id)
}

/** Returns the routes that a caller serves, or that it will serve once requests reach it. */
export function servedRoutes(design: Design, caller: Caller): string[] {
  if (caller.kind === 'worker') return ['']
  const known = [receivedRoutes(design, caller.id), routesOf(caller)].find((routes) => routes.length > 0)
  return known ?? Object.keys(STARTING_ROUTES)
}

/** Returns the calls and publications on the routes that the caller serves. */
export function servedSteps(design: Design, caller: Caller): { route: string; step: SingleStep }[] {
  return servedRoutes(design, caller).flatMap((route) => {
    const steps = caller.kind === 'worker' ? caller.steps : (caller.routes[route] ?? [])
    return flattenSteps(steps).map(({ step }) => ({ route, step }))
  })
}

export const writesOn = (design: Design, caller: Caller, route: string): boolean =>
  caller.kind === 'worker' || isWriteRoute(design, route)

/** Every route calls the target, except that a queue or a third party only gets the routes that write, if there are any. */
export function addStepsTo(design: Design, caller: Caller, target: Component): Caller {
  const step = stepTo(target)
  if (caller.kind === 'worker') return { ...caller, steps: [...caller.steps, step] }
  const served = servedRoutes(design, caller)
  const writing = served.filter((route) => KINDS[target.kind].isForWrites && isWriteRoute(design, route))
  const routes = { ...caller.routes }
  for (const route of served) {
    const steps = routes[route] ?? []
    routes[route] = writing.length === 0 || writing.includes(route) ? [...steps, step] : steps
  }
  return { ...caller, routes }
}

/** True for a database, and for a load balancer in front of one, such as a connection pooler. */
function leadsToDatabase(design: Design, id: string): boolean {
  const kind = findComponent(design, id)?.kind
  return kind === 'load-balancer'
    ? targetsOf(design, id).some((to) => leadsToDatabase(design, to))
    : kind === 'database'
}

/** Chooses what a cache stands in front of: a database if possible, and one that has no cache yet. */
export function targetToCache(design: Design, caller: Caller, among?: readonly string[]): string | undefined {
  const calls = servedSteps(design, caller).flatMap(({ step }) => ('call' in step ? step : []))
  const targets = calls.map(({ call }) => call).filter((id) => among?.includes(id) ?? true)
  const uncached = targets.filter((id) => !calls.some(({ call, cache }) => call === id && cache !== undefined))
  return uncached.find((id) => leadsToDatabase(design, id)) ?? uncached[0] ?? targets[0]
}

/**
 * Sends the caller's reads of `target` through the cache. Two such reads on one route would share their entries, so
 * it serves only the first. A caller that has no such read gets one.
 */
export function cacheReads(design: Design, caller: Caller, cache: string, target: string): Caller {
  const calls = servedSteps(design, caller).filter(({ step }) => targetOf(step) === target)
  const reads = calls.filter(
    ({ route, step }) => 'call' in step && step.cache === undefined && !(step.write ?? writesOn(design, caller, route)),
  )
  return mapRoutes(caller, (steps, route) => {
    if (reads.length === 0) return route === calls[0]?.route ? [{ ...callTo(target), cache }, ...steps] : steps
    const first = reads.find((read) => read.route === route)?.step
    return mapSteps(steps, (step) => (step === first ? { ...step, cache } : step))
  })
}

export function withoutCache({ cache: _, lateFill: _lateFill, ...call }: CallStep): CallStep {
  return { ...call, coalesce: false }
}

/** Removes the steps that use `id`. A call that only loses its cache stays, and is still a read. */
export function removeStepsTo(design: Design, caller: Caller, id: string): Caller {
  return mapRoutes(caller, (steps, route) =>
    mapSteps(steps, (step) => {
      if (targetOf(step) === id) return null
      if (!('call' in step) || step.cache !== id) return step
      return { ...(writesOn(design, caller, route) && { write: false }), ...withoutCache(step) }
    }),
  )
}

/** Takes the caches off all the caller's calls, so that they can be placed again. */
export function releaseCaches(design: Design, caller: Caller): Caller {
  const caches = stepsOf(caller).flatMap(({ step }) => ('call' in step ? (step.cache ?? []) : []))
  return caches.reduce((current, cache) => removeStepsTo(design, current, cache), caller)
}

/** Returns the components that a step can call or publish to without forming a cycle. */
export function stepTargets(design: Design, caller: Caller): Component[] {
  return design.components.filter(
    ({ id, kind }) => TARGETS_BY_USE.forward.includes(kind) && !reaches(design, id, caller.id, 'calls'),
  )
}
