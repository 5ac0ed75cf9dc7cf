// Follows requests through a design to see where they read and write, assuming that every cache misses.
import type { CallStep, Client, Component, Connection, Design, SuccessTarget } from '../design.ts'
import { visitsFrom } from './traffic.ts'
import { clientsOf, findComponent, flattenSteps, kindOf, type PlacedStep } from './wiring.ts'

/** A request or a message that reaches the component `at`. */
export interface Arrival {
  readonly at: string
  readonly route: string
  readonly write: boolean
}

function requestsOf({ id, routes, writes }: Client): Arrival[] {
  return Object.keys(routes).map((route) => ({ at: id, route, write: writes.includes(route) }))
}

/** Returns what a step sends while it serves `served`, by the rules of components/steps.ts. */
export function arrivalOf(step: CallStep, served: Arrival): Arrival {
  const write = step.write ?? (served.write && step.cache === undefined)
  return { at: step.call, route: step.route ?? served.route, write }
}

/** Returns `starts` and all that they cause. With `stopsAtQueues`, that is only what a response waits for. */
export function arrivalsFrom(design: Design, starts: readonly Arrival[], { stopsAtQueues = false } = {}): Arrival[] {
  const found = new Map<string, Arrival>()
  function follow(arrival: Arrival): void {
    const key = `${arrival.at} ${arrival.route} ${arrival.write}`
    if (found.has(key)) return
    found.set(key, arrival)
    if (stopsAtQueues && kindOf(design, arrival.at) === 'queue') return
    for (const next of nextArrivals(design, arrival)) follow(next)
  }
  for (const start of starts) follow(start)
  return [...found.values()]
}

type Requests = Pick<SuccessTarget, 'client' | 'route'>

function requestsIn(design: Design, target: Requests): Arrival[] {
  return clientsOf(design)
    .flatMap(requestsOf)
    .filter(({ at, route }) => at === (target.client ?? at) && route === (target.route ?? route))
}

/** Returns the work that the requests of an objective wait for. */
export function arrivalsAwaitedBy(design: Design, target: Requests): Arrival[] {
  return arrivalsFrom(design, requestsIn(design, target), { stopsAtQueues: true })
}

/** Returns all the work that they cause, including that of their messages. */
export function arrivalsCausedBy(design: Design, target: Requests): Arrival[] {
  return arrivalsFrom(design, requestsIn(design, target))
}

export function allArrivals(design: Design): Arrival[] {
  return arrivalsCausedBy(design, {})
}

/** Returns the work for the messages of one queue, or of all. */
export function arrivalsOfMessages(design: Design, queue?: string): Arrival[] {
  const messages = allArrivals(design).filter(({ at }) => kindOf(design, at) === 'queue' && at === (queue ?? at))
  return arrivalsFrom(design, messages)
}

/** Returns the steps that can run for an arrival. */
export function stepsFor(design: Design, { at, route }: Arrival): PlacedStep[] {
  const component = findComponent(design, at)
  if (component?.kind !== 'service' && component?.kind !== 'worker') return []
  const steps = component.kind === 'worker' ? component.steps : (component.routes[route] ?? [])
  return flattenSteps(steps).filter(({ chance }) => chance > 0)
}

export function nextArrivals(design: Design, served: Arrival): Arrival[] {
  const component = findComponent(design, served.at) as Component
  const { route } = served
  if (component.kind !== 'service' && component.kind !== 'worker')
    return visitsFrom(design, component.id, route).map(({ to }) => ({
      ...served,
      at: to,
      write: served.write || kindOf(design, to) === 'queue',
    }))
  return stepsFor(design, served).flatMap(({ step }) => {
    if ('publish' in step) return [{ at: step.publish, route, write: true }]
    const call = arrivalOf(step, served)
    return step.cache === undefined || call.write ? [call] : [{ ...call, at: step.cache }, call]
  })
}

export function callsOn(design: Design, { from, to }: Connection): Arrival[] {
  const calls = allArrivals(design).flatMap((served) => (served.at === from ? nextArrivals(design, served) : []))
  return calls.filter(({ at }) => at === to)
}

/** A call on a route that writes, such as a payment beside an order, may have an effect that the design does not show. */
export function mayWrite(design: Design, connection: Connection): boolean {
  const calls = callsOn(design, connection)
  if (arrivalsFrom(design, calls).some(({ write }) => write)) return true
  if (!['service', 'third-party'].includes(kindOf(design, connection.to))) return false
  return allArrivals(design).some(({ route, write }) => write && calls.some((call) => call.route === route))
}
