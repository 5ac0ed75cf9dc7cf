// Naive checks of the backend-for-frontend claims: no over-fetching, consistent prices across clients, and isolation of
// the web client from faults on the other clients' side.
import { pick } from '../../../src/sim/random.ts'
import { type CrossCheck, clientCalls, eventsOf, verdictOver } from '../naiveCheck.ts'
import { requestsSucceed } from '../requestsSucceed.ts'
import { withoutFaultsOn } from '../withoutFaultsOn.ts'

export const crossCheck: CrossCheck = {
  claims: {
    // The mobile app shows 6 fields of 50 bytes per product, and the IoT display shows 2.
    'only-what-the-screen-needs': ({ trace, settings }) =>
      verdictOver(
        eventsOf(trace, 'message.sent').filter(({ to, message }) => message.type === 'response' && to !== 'web'),
        ({ to, message }) => Number(message.bytes) > Number(settings.rows) * 50 * (to === 'phone' ? 6 : 2),
      ),

    // The price starts at €10 and only goes down, so a screen is stale if it shows a higher price than an earlier one.
    'one-price': ({ trace }) => {
      const screenLoads = clientCalls(trace).filter(({ value }) => typeof value === 'number')
      const discounted = screenLoads.filter(({ value }) => Number(value) < 10)
      const pairs = discounted.flatMap((first) =>
        screenLoads.flatMap((next) => (first.end <= next.start ? [{ first, next }] : [])),
      )
      const stale = pairs.filter(({ first, next }) => Number(next.value) > Number(first.value))
      if (stale.some(({ first, next }) => first.end < next.start)) return 'violated'
      return stale.length > 0 ? 'borderline' : pairs.length > 0 ? 'held' : 'untested'
    },

    'others-unharmed': (finished) => {
      const timeoutMs = Number(finished.settings.patience)
      return requestsSucceed(withoutFaultsOn(finished, /^(phone|iot|bffPhone|bffIot|backend)$/), {
        graceMs: timeoutMs + 5000,
        withinMs: timeoutMs + 1,
        covers: ({ client }) => client === 'web',
      })
    },
  },
  derived: {
    'only-what-the-screen-needs': ({ cited }) => [cited('message.sent')[0]?.to === 'phone' ? 6 : 2],
  },
  typedRequest: (random, _, variant) =>
    random.chance(30)
      ? `do ${pick(random, ['prices', variant === 'bff' ? 'bffPhone' : 'backend'])} changePrice`
      : `ask ${pick(random, ['web', 'phone', 'iot'])} request`,
}
