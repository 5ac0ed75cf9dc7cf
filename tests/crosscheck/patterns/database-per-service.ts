import { pick } from '../../../src/sim/random.ts'
import { type CrossCheck, clientCalls, eventsOf, verdictOver } from '../naiveCheck.ts'

export const crossCheck: CrossCheck = {
  claims: {
    'others-unharmed': ({ run, settings, trace }) => {
      const calls = clientCalls(trace)
      const ordersAndPayments = calls.filter(
        ({ operation }) => operation.type !== 'report' && operation.type !== 'page',
      )
      const timeoutUs = 1000 * Number(settings.callTimeout)
      const durations = ordersAndPayments.map(({ start, end }) => Math.min(end, run.until) - start)
      const verdict = verdictOver(ordersAndPayments, ({ outcome }) => outcome !== undefined && outcome !== 'ok')
      if (verdict === 'violated' || durations.some((us) => us > timeoutUs + 1000)) return 'violated'
      if (durations.some((us) => us > timeoutUs)) return 'borderline'
      const isReportsInvolved =
        calls.some(({ client }) => client === 'reports') ||
        /"(reports|reportsDb|copy)"/.test(JSON.stringify(run.interventions))
      return isReportsInvolved ? verdict : 'untested'
    },
  },
  derived: {
    'others-unharmed': ({ trace, cited, settings }) => {
      const call = cited('operation.invoked')[0]?.id
      const database = eventsOf(trace, 'message.delivered').findLast(
        ({ message }) => message.type === 'query' && message.call === call,
      )?.to
      const reportCalls = new Set(
        clientCalls(trace)
          .filter(({ operation }) => operation.type === 'report')
          .map(({ id }) => id),
      )
      // A database serves its queries in order, so the oldest unanswered ones hold the connections.
      let unanswered: number[] = []
      for (const event of trace) {
        if (event.type === 'node.crashed' && event.node === database) unanswered = []
        if (event.type === 'message.delivered' && event.to === database) unanswered.push(Number(event.message.call))
        if (event.type === 'message.sent' && event.from === database)
          unanswered.splice(unanswered.indexOf(Number(event.message.call)), 1)
      }
      return [unanswered.slice(0, Number(settings.workers)).filter((id) => reportCalls.has(id)).length]
    },
  },
  typedRequest: (random) =>
    `ask ${pick(random, ['orders', 'payments', 'reports'])} ${pick(random, ['order', 'payment', 'report', 'page', 'buy'])}`,
}
