// How the latest requests of each route have ended. The design alone does not say whether a cache still serves a route.
import type { TraceFold } from '../../sim/replay/traceFold.ts'
import { SortedMap } from '../../sim/sortedMap.ts'
import { US_PER_S } from '../../sim/time.ts'
import type { Design } from '../design.ts'
import { clientsOf } from '../document/wiring.ts'
import { type DesignTrace, routeOf } from '../messages.ts'

/** A failure is told for this long. */
const RECENT_US = 5 * US_PER_S
/** A route has stopped after this many failures in a row, and this long without a success. */
const STOPPED_FAILURES = 10
const STOPPED_US = US_PER_S

/** Times are in µs. */
interface Results {
  readonly servedAt: number
  readonly failedAt: number
  readonly failuresInARow: number
}

export interface RouteResults {
  /** The route of each request that is waiting, by its id. */
  readonly open: SortedMap<string>
  readonly byRoute: ReadonlyMap<string, Results>
}

const NO_RESULTS: Results = { servedAt: -Infinity, failedAt: -Infinity, failuresInARow: 0 }

export function routeResultsFold(design: Design): TraceFold<RouteResults, DesignTrace> {
  const clients = clientsOf(design)
  return {
    start: { open: SortedMap.EMPTY, byRoute: new Map() },
    next(before, event) {
      const { open, byRoute } = before
      if (event.type === 'operation.invoked') {
        const client = clients.find(({ id }) => id === event.client)
        return client ? { open: open.set(event.id, routeOf(client, event.operation)), byRoute } : before
      }
      if (event.type !== 'operation.completed') return before
      const route = open.get(event.id)
      if (route === undefined) return before
      const results = byRoute.get(route) ?? NO_RESULTS
      const latest =
        event.outcome === 'ok'
          ? { ...results, servedAt: event.t, failuresInARow: 0 }
          : { ...results, failedAt: event.t, failuresInARow: results.failuresInARow + 1 }
      return { open: open.delete(event.id), byRoute: new Map(byRoute).set(route, latest) }
    },
  }
}

/** How many of the route's requests are failing at `t` (µs). */
export function findFailures({ byRoute }: RouteResults, route: string, t: number): 'none' | 'some' | 'all' {
  const { servedAt, failedAt, failuresInARow } = byRoute.get(route) ?? NO_RESULTS
  if (failuresInARow >= STOPPED_FAILURES && t - servedAt >= STOPPED_US) return 'all'
  return failuresInARow > 0 || t - failedAt < RECENT_US ? 'some' : 'none'
}
