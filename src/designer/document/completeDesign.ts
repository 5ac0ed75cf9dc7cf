// Fills in the defaults that depend on other fields, and the connections that steps and routes imply.
import { merge } from '../../sim/merge.ts'
import type { Component, Connection, Design } from '../design.ts'
import { KINDS } from '../kinds.ts'
import type { ParsedComponent, ParsedDesign } from './schema.ts'
import { allVisits } from './traffic.ts'
import { type AnyDesign, findComponent, referencesOf, routesOf, targetsOf } from './wiring.ts'

const DEFAULT_ROUTE = 'read'
const DEFAULT_WRITE_ROUTE = 'write'
const DEFAULT_MINIMUM_CALLS = 10

/** The design's wiring must have been checked. */
export function completeDesign({ $schema: _, ...parsed }: ParsedDesign): Design {
  const withRoutes = {
    ...parsed,
    components: parsed.components.map((component) => withClientRoutes(component, parsed)),
  }
  return {
    ...parsed,
    components: withRoutes.components.map((component) => completeComponent(component, withRoutes)),
    connections: allConnections(parsed).map(completeConnection),
    mustSurvive: {
      faults: parsed.mustSurvive.faults,
      components: parsed.mustSurvive.components ?? serverIdsOf(parsed),
    },
  }
}

export function serverIdsOf({ components }: AnyDesign): string[] {
  return components.filter(({ kind }) => kind !== 'client').map(({ id }) => id)
}

export function defaultWrites(routes: Readonly<Record<string, number>>): string[] {
  return DEFAULT_WRITE_ROUTE in routes ? [DEFAULT_WRITE_ROUTE] : []
}

export const defaultMinimumCalls = (window: number): number => Math.min(window, DEFAULT_MINIMUM_CALLS)
export const defaultBurst = (rate: number): number => Math.ceil(rate)

function withClientRoutes(component: ParsedComponent, design: ParsedDesign): ParsedComponent {
  if (component.kind !== 'client' || component.routes) return component
  return { ...component, routes: Object.fromEntries(routesBehind(component.id, design).map((route) => [route, 1])) }
}

/** Returns the routes of the first component downstream that lists any. */
export function routesBehind(id: string, design: AnyDesign): string[] {
  const target = findComponent(design, targetsOf(design, id)[0])
  if (!target) return [DEFAULT_ROUTE]
  if (routesOf(target).length > 0) return routesOf(target)
  return KINDS[target.kind].forwards ? routesBehind(target.id, design) : [DEFAULT_ROUTE]
}

function completeComponent(component: ParsedComponent, design: ParsedDesign): Component {
  switch (component.kind) {
    case 'client': {
      const { routes = {}, writes = defaultWrites(routes), ...fields } = component
      return merge(fields, { routes, writes })
    }
    case 'gateway':
      return merge(component, { routes: component.routes ?? forwardedRoutes(component.id, design) })
    case 'database':
      return merge(component, { writeTimeMs: component.writeTimeMs ?? component.timeMs })
    default:
      return component
  }
}

function forwardedRoutes(gateway: string, design: ParsedDesign): Record<string, string> {
  const visits = allVisits(design).filter(({ from }) => from === gateway)
  return Object.fromEntries(visits.map(({ route, to }) => [route, to]))
}

type ParsedConnection = ParsedDesign['connections'][number]

/** Connections follow the order of the components, so that listing an implied one does not change the design. */
function allConnections(design: ParsedDesign): ParsedConnection[] {
  const implied = referencesOf(design).map(({ from, to }) => ({ from, to }))
  const candidates = [...design.connections, ...implied]
  return design.components.flatMap((source) => {
    const outgoing = candidates.filter(({ from }) => from === source.id)
    return design.components.flatMap((target) => outgoing.find(({ to }) => to === target.id) ?? [])
  })
}

function completeConnection({ breaker, rateLimit, ...connection }: ParsedConnection): Connection {
  return {
    ...connection,
    ...(breaker && {
      breaker: { ...breaker, minimumCalls: breaker.minimumCalls ?? defaultMinimumCalls(breaker.window) },
    }),
    ...(rateLimit && { rateLimit: { ...rateLimit, burst: rateLimit.burst ?? defaultBurst(rateLimit.rate) } }),
  }
}
