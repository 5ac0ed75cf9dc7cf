// Naive checks of the API gateway's claims: only authenticated requests are served, each client stays within its rate
// limit, and every request gets a response.
import { pick } from '../../../src/sim/random.ts'
import { US_PER_S } from '../../../src/sim/time.ts'
import { type CrossCheck, clientCalls, eventsOf, verdictOver } from '../naiveCheck.ts'
import { requestsSucceed } from '../requestsSucceed.ts'
import { withoutFaultsOn } from '../withoutFaultsOn.ts'

export const crossCheck: CrossCheck = {
  claims: {
    'only-authenticated-pass': ({ trace }) => {
      const responses = eventsOf(trace, 'message.sent').filter(({ message }) =>
        /^(response|rpcResult)$/.test(message.type),
      )
      const unauthenticated = clientCalls(trace).filter(
        ({ operation }) => 'token' in operation && operation.token !== 'valid',
      )
      return verdictOver(unauthenticated, ({ id }) => responses.some(({ message }) => message.call === id))
    },

    'limit-per-client': ({ trace, settings, run }) => {
      const sent = eventsOf(trace, 'message.sent')
      const delivered = eventsOf(trace, 'message.delivered')
      const admitted = clientCalls(trace).flatMap(({ id, client, operation }) => {
        const firstMessage = sent.find(({ from, message }) => message.call === id && from !== client)
        if (!firstMessage || /^(rejected|error|busy)$/.test(firstMessage.message.type)) return []
        const t =
          run.variant === 'gateway' ? firstMessage.t : Number(delivered.find(({ message }) => message.call === id)?.t)
        return [{ user: String(operation.user ?? client), t }]
      })
      const countInNextSecond = (first: (typeof admitted)[number]) =>
        admitted.filter(({ user, t }) => user === first.user && first.t <= t && t < first.t + US_PER_S).length
      return verdictOver(admitted, (first) => countInNextSecond(first) > Number(settings.rate) + Number(settings.burst))
    },

    answers: (finished) => {
      const { callTimeout, latency, jitter } = finished.settings
      return requestsSucceed(withoutFaultsOn(finished, /^(gateway|users|products|orders)\d?$/), {
        graceMs: 5000,
        withinMs: 2 * Number(callTimeout) + 100 + 4 * (Number(latency) + 4 * Number(jitter)),
        succeeded: ({ outcome }) => outcome !== 'unknown',
      })
    },
  },
  derived: {
    'limit-per-client': ({ settings, evidence, all }) => {
      const limit = Number(settings.rate) + Number(settings.burst)
      const [first] = evidence
      const call = first && 'message' in first ? first.message.call : undefined
      const request = all('message.sent').find(({ message }) => message.call === call)
      return [limit, limit + 1, String(request?.message.user)]
    },
  },
  typedRequest: (random) => {
    const path = pick(random, ['/users/1', '/products/1', '/orders', '/nowhere', 'constructor', '7'])
    const user = pick(random, ['bot', 'u1', 'constructor', '__proto__', '7'])
    const token = pick(random, ['valid', 'valid', 'valid', 'forged', '0'])
    return `ask ${pick(random, ['client', 'bot'])} request path=${path} user=${user} token=${token}`
  },
}
