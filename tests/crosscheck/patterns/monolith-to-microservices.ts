// Naive checks of the migration's claims: a page shows all of its user's earlier orders, and requests succeed once all
// faults have ended.
import { pick } from '../../../src/sim/random.ts'
import { type ClientCall, type CrossCheck, clientCalls, verdictOver } from '../naiveCheck.ts'
import { requestsSucceed } from '../requestsSucceed.ts'

/** An order without a user is placed for u1. */
function userOf({ operation: { type, user = 'visitor' } }: ClientCall): string {
  return type === 'order' && user === 'visitor' ? 'u1' : String(user)
}

const isOrder = ({ operation }: ClientCall) => operation.type === 'order'
const orderCountOf = ({ value }: ClientCall) => (value as { orders: number }).orders

export const crossCheck: CrossCheck = {
  claims: {
    'same-answers': ({ trace }) => {
      const served = clientCalls(trace).filter(({ outcome }) => outcome === 'ok')
      const pages = served.flatMap((page) => {
        if (isOrder(page)) return []
        const earlier = served.filter((call) => userOf(call) === userOf(page) && call.end < page.start)
        const orders = earlier.filter(isOrder)
        // A page must also show at least the orders on an earlier page, plus those placed since.
        const earlierPages = earlier.filter((call) => !isOrder(call))
        const lowerBounds = earlierPages.map(
          (earlierPage) => orderCountOf(earlierPage) + orders.filter(({ start }) => start > earlierPage.end).length,
        )
        const minOrders = Math.max(orders.length, ...lowerBounds)
        return minOrders > 0 ? [{ shown: orderCountOf(page), minOrders }] : []
      })
      return verdictOver(pages, ({ shown, minOrders }) => shown < minOrders)
    },
    'requests-succeed': (finished) => {
      const { userTime, productTime, latency, jitter } = finished.settings
      const queueDrainMs = 50 * (Number(userTime) + Number(productTime))
      return requestsSucceed(finished, {
        minGraceMs: queueDrainMs,
        graceMs: 2 * queueDrainMs + 3000,
        withinMs: 2 * queueDrainMs + 10 * (Number(latency) + 4 * Number(jitter)) + 1,
      })
    },
  },
  derived: {
    'same-answers': ({ trace, cited }) => {
      const served = clientCalls(trace).filter(({ outcome }) => outcome === 'ok')
      const page = served.find(({ id }) => id === cited('operation.completed')[1]?.id) as ClientCall
      const own = served.filter((call) => userOf(call) === userOf(page)).sort((a, b) => a.end - b.end)
      // The orders that the user knows of after each call. An order adds one to those known when it was placed.
      const known = new Map<ClientCall, number>()
      const knownAt = (t: number) => Math.max(0, ...[...known].map(([{ end }, count]) => (end <= t ? count : 0)))
      for (const [index, call] of own.entries()) {
        const confirmed = own.slice(0, index + 1).filter(isOrder).length
        known.set(call, isOrder(call) ? Math.max(confirmed, knownAt(call.start) + 1) : orderCountOf(call))
      }
      // A call that ends at the very instant at which the page is requested may come before or after it.
      return [knownAt(page.start), knownAt(page.start - 1), userOf(page)]
    },
  },
  typedRequest: (random) =>
    `ask client ${pick(random, ['order', 'request'])}${pick(random, ['', ' user=u1', ' user=u2', ' user=__proto__', ' user=7'])}`,
}
