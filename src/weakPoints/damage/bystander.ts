// Finds a route that a fault breaks although it never uses the faulty component, usually because they share workers.
import type { Design } from '../../designer/design.ts'
import { arrivalsCausedBy } from '../../designer/document/arrivals.ts'
import type { Fault } from '../cases/faults.ts'
import type { ObjectiveViolation, Outage } from '../weakPoints.ts'
import { type Losses, lostPercent } from './outage.ts'
import { outageOf } from './severity.ts'
import { CLEAR_POINTS } from './violations.ts'

/** Returns the worst of them. It must miss an objective, and lose clearly more than in the `normal` run. */
export function findBystander(
  design: Design,
  { component }: Fault,
  violations: readonly ObjectiveViolation[],
  [normal, faulty]: readonly [Losses, Losses],
): Outage | null {
  if (component === undefined) return null
  const [worst] = faulty.routes
    .filter((route, index) => lostPercent(route) > lostPercent(normal.routes[index] ?? route) + CLEAR_POINTS)
    .filter((route) => route.successPercent !== null && violations.some(({ severity }) => outageOf(severity, route)))
    .filter((route) => !arrivalsCausedBy(design, route).some(({ at }) => at === component))
    .sort((a, b) => lostPercent(b) - lostPercent(a))
  if (!worst) return null
  const { client, route, requests, missed, successPercent, endedAfterMs } = worst
  return { client, route, requests, missed, successPercent, endedAfterMs, neverUses: component }
}
