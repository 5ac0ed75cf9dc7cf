// Adds retries to a connection. They always have a backoff, a budget and, if they can repeat a write, an idempotency key.
import type { Connection, Design, Retry } from '../../../designer/design.ts'
import { type Arrival, allArrivals, arrivalsFrom, nextArrivals } from './arrivals.ts'
import { kindOf } from './change.ts'

export const NO_RETRY: Retry = {
  attempts: 1,
  backoffMs: 100,
  maxBackoffMs: 10_000,
  jitter: 'full',
  idempotencyKey: false,
}

type Wanted = Required<Pick<Retry, 'attempts' | 'backoffMs' | 'budgetPercent'>> & Partial<Retry>

/** Keeps whatever the user has set, except too few attempts. */
export function retryWith(design: Design, connection: Connection, wanted: Wanted): Retry {
  const own = { ...NO_RETRY, ...wanted, ...connection.retry }
  return {
    ...own,
    attempts: Math.max(own.attempts, wanted.attempts),
    backoffMs: own.backoffMs || wanted.backoffMs,
    idempotencyKey: own.idempotencyKey || servesWritingRoute(design, connection),
  }
}

export function leadsToWrite(design: Design, connection: Connection): boolean {
  return arrivalsFrom(design, callsOn(design, connection)).some(({ write }) => write)
}

/** A call on a route that writes, such as a payment beside an order, may have an effect that the design does not show. */
function servesWritingRoute(design: Design, connection: Connection): boolean {
  const calls = callsOn(design, connection)
  if (arrivalsFrom(design, calls).some(({ write }) => write)) return true
  if (!['service', 'third-party'].includes(kindOf(design, connection.to))) return false
  return allArrivals(design).some(({ route, write }) => write && calls.some((call) => call.route === route))
}

function callsOn(design: Design, { from, to }: Connection): Arrival[] {
  const calls = allArrivals(design).flatMap((served) => (served.at === from ? nextArrivals(design, served) : []))
  return calls.filter(({ at }) => at === to)
}
