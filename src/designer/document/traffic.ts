// Follows requests through a design, assuming that nothing fails and that every cache misses.
import { CALLS_PER_REQUEST_MAX } from './limits.ts'
import { type AnyComponent, type AnyDesign, findComponent, flattenSteps, routesOf, targetsOf } from './wiring.ts'

/** A call or a message. `chance` (0 to 1) is how likely it is once `from` has a request. */
export interface Visit {
  readonly from: string
  readonly to: string
  readonly route: string
  readonly chance: number
  /** For a lookup in a cache, the component that a miss reads. */
  readonly origin?: string
}

/** A component on one route, and the visits that it makes for each of its requests. */
interface Stop {
  readonly next: { readonly visit: Visit; readonly stop: Stop }[]
  /** The mean number of calls and messages that follow, directly or not. */
  calls: number
}

/** Returns every visit that a client's request can cause. */
export function allVisits(design: AnyDesign): Visit[] {
  return [...reachableStops(design).values()].flatMap(({ next }) => next.map(({ visit }) => visit))
}

/**
 * Returns a function that gives the mean number of calls and messages caused by a client's request. Each round counts one
 * more hop, so fan-out costs no time. A loop through a queue has no last hop, so counting stops just beyond the limit.
 */
export function createCallCounter(design: AnyDesign): (client: string, route: string) => number {
  const stops = reachableStops(design)
  const all = [...stops.values()]
  for (let hop = 0; hop <= CALLS_PER_REQUEST_MAX; hop++)
    for (const stop of all) {
      const calls = stop.next.reduce((sum, next) => sum + next.visit.chance * (1 + next.stop.calls), 0)
      stop.calls = Math.min(calls, Number.MAX_SAFE_INTEGER)
    }
  return (client, route) => stops.get(`${client} ${route}`)?.calls ?? 0
}

function reachableStops(design: AnyDesign): ReadonlyMap<string, Stop> {
  const stops = new Map<string, Stop>()
  function stopAt(id: string, route: string): Stop {
    const known = stops.get(`${id} ${route}`)
    if (known) return known
    const stop: Stop = { next: [], calls: 0 }
    stops.set(`${id} ${route}`, stop)
    for (const visit of visitsFrom(design, id, route)) stop.next.push({ visit, stop: stopAt(visit.to, visit.route) })
    return stop
  }
  for (const component of design.components)
    if (component.kind === 'client') for (const route of routesOf(component)) stopAt(component.id, route)
  return stops
}

/** Returns the visits that a component makes for a request on this route. */
export function visitsFrom(design: AnyDesign, from: string, route: string): Visit[] {
  const component = findComponent(design, from)
  if (!component) return []
  if (component.kind !== 'service' && component.kind !== 'worker')
    return forwardingTargets(design, component, route).map((to) => ({ from, to, route, chance: 1 }))
  const steps = component.kind === 'worker' ? component.steps : (component.routes[route] ?? [])
  return flattenSteps(steps).flatMap(({ step, chance }) => {
    if ('publish' in step) return [{ from, to: step.publish, route, chance }]
    const call = { from, to: step.call, route: step.route ?? route, chance }
    if (step.cache === undefined) return [call]
    return [{ ...call, to: step.cache, ...(!step.write && chance > 0 && { origin: step.call }) }, call]
  })
}

/** A queue gives each message to only one of its workers, so counting it for each of them is an upper bound. */
function forwardingTargets(design: AnyDesign, component: AnyComponent, route: string): string[] {
  if (component.kind !== 'gateway' || !component.routes) return targetsOf(design, component.id)
  const target = component.routes[route]
  return target === undefined ? [] : [target]
}
