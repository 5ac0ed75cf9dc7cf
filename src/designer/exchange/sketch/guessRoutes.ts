// An imported file says who calls whom, but not for which requests. This guesses it, and tells the user.
import type { Client, Design } from '../../design.ts'
import { clientsOf, displayName, findComponent } from '../../document/wiring.ts'
import { editComponent, mapRoutes, mapSteps, targetOf } from '../../editing/changes.ts'
import { servedRoutes, servedSteps } from '../../editing/defaultSteps.ts'
import { reroute } from '../../editing/reroute.ts'
import { isWriteRoute, STARTING_ROUTES } from '../../editing/routes.ts'
import * as texts from '../importTexts.ts'
import { adapted, type ImportNote } from './sketch.ts'

/** A gateway gives each of its targets a route, and the file does not say which of them write. One that publishes does. */
export function withPublishingAsWrites(design: Design): Design {
  const publishes = (route: string) =>
    design.components.some(
      (component) => component.kind === 'service' && component.routes[route]?.some((step) => 'publish' in step),
    )
  return clientsOf(design).reduce((edited, client) => {
    const writes = [...client.writes, ...addedRoutes(client).filter(publishes)]
    return editComponent(edited, client.id, { writes })
  }, design)
}

export function assumedReadNotes(design: Design, knownRoutes: readonly string[]): ImportNote[] {
  const routes = new Set(clientsOf(design).flatMap(addedRoutes))
  return [...routes].filter((route) => !knownRoutes.includes(route)).map((route) => adapted(route, texts.assumedRead))
}

function addedRoutes({ routes, writes }: Client): string[] {
  return Object.keys(routes).filter((route) => !(route in STARTING_ROUTES) && !writes.includes(route))
}

/** A service that gets no writes keeps its calls, since the target would otherwise have no traffic. */
export function callOnWritesOnly(design: Design, target: string): Design {
  const components = design.components.map((caller) => {
    if (caller.kind !== 'service' || !servedRoutes(design, caller).some((route) => isWriteRoute(design, route)))
      return caller
    return mapRoutes(caller, (steps, route) =>
      isWriteRoute(design, route) ? steps : mapSteps(steps, (step) => (targetOf(step) === target ? null : step)),
    )
  })
  return reroute({ ...design, components }, design)
}

/** Says which requests of a service reach each of these targets. For a database or a cache, that goes without saying. */
export function assumedCallNotes(design: Design, targets: readonly string[]): ImportNote[] {
  return design.connections.flatMap(({ from, to }) => {
    const [caller, target] = [findComponent(design, from), findComponent(design, to)]
    if (caller?.kind !== 'service' || !target || !targets.includes(to)) return []
    if (!['service', 'third-party', 'queue'].includes(target.kind)) return []
    const routes = servedSteps(design, caller).flatMap(({ route, step }) => (targetOf(step) === to ? route : []))
    const isOnWrites = routes.every((route) => isWriteRoute(design, route))
    const subject = `${displayName(design, from)} → ${displayName(design, to)}`
    return adapted(subject, isOnWrites ? texts.assumedOnWrites : texts.assumedOnAllRoutes)
  })
}
