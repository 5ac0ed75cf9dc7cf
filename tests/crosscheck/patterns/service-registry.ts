// Naive checks of the service registry's claims: dead instances stop getting requests, new instances are discovered, and
// requests succeed even while the registry is down.
import { US_PER_MS } from '../../../src/sim/time.ts'
import { type CrossCheck, clientCalls, eventsOf, type FinishedRun, faultPeriods, isFaultFree } from '../naiveCheck.ts'
import { requestsSucceed } from '../requestsSucceed.ts'
import { withoutFaultsOn } from '../withoutFaultsOn.ts'

const requestsToInstances = ({ trace }: FinishedRun) =>
  eventsOf(trace, 'message.sent').filter(({ to, message }) => message.type === 'request' && to !== 'router')

/** An upper bound on the time until a caller learns of an instance's change through the registry, in µs. */
const propagationUs = ({ settings }: FinishedRun) =>
  (Number(settings.fetchInterval) + 12 * (Number(settings.latency) + 4 * Number(settings.jitter)) + 10) * US_PER_MS

export const crossCheck: CrossCheck = {
  claims: {
    'no-call-to-the-long-dead': (finished) => {
      const { trace, settings } = finished
      const statusChanges = trace.flatMap((event) =>
        /^node\.(crashed|paused|restarted|resumed|away)$/.test(event.type) && 'node' in event ? [event] : [],
      )
      const isOutage = ({ type }: { type: string }) => type === 'node.crashed' || type === 'node.paused'
      if (!statusChanges.some((event) => isOutage(event) && /^s\d/.test(String(event.node)))) return 'untested'
      const downtimesUs = requestsToInstances(finished).map(({ to, t }) => {
        const last = statusChanges.findLast((event) => event.node === to && event.t <= t)
        return last && isOutage(last) ? t - last.t : 0
      })
      const leaseUs = Number(settings.lease) * US_PER_MS
      const evictionUs = 3 * Math.max(6000, Number(settings.sweepInterval)) * US_PER_MS
      const [expiryUs, slackUs] = settings.rules === 'consul' ? [leaseUs, 0] : [2 * leaseUs, evictionUs]
      if (downtimesUs.some((us) => us > expiryUs + slackUs + propagationUs(finished))) return 'violated'
      return downtimesUs.some((us) => us > expiryUs + Math.min(slackUs, 12_000_000)) ? 'borderline' : 'held'
    },

    'newcomer-is-found': (finished) => {
      const { trace, settings, run } = finished
      const joins = eventsOf(trace, 'node.joined')
      if (joins.length === 0) return 'untested'
      // A registry fault that never ends excuses a delay only around the time at which it starts.
      const faults = faultPeriods(finished).flatMap((period) =>
        'node' in period.fault && period.fault.node === 'registry' && period.to > run.until
          ? [{ ...period, to: period.from }]
          : [period],
      )
      const verdicts = joins.map(({ node, t }) => {
        const firstRequestAt =
          requestsToInstances(finished).find((call) => call.to === node && call.t >= t)?.t ?? run.until
        const departures = [...eventsOf(trace, 'node.away'), ...eventsOf(trace, 'node.crashed')]
          .filter((event) => event.node === node && event.t >= t)
          .map((event) => event.t)
        const end = Math.min(firstRequestAt, ...departures)
        const countRequestsBetween = (from: number, to: number) =>
          clientCalls(trace).filter(({ start }) => from <= start && start <= to).length
        const renewUs = Number(settings.renewInterval) * US_PER_MS
        const lastFaultEnd = Math.max(t, ...faults.filter(({ from }) => from < end).map(({ to }) => to))
        const discoveredBy = lastFaultEnd + renewUs + propagationUs(finished) + (lastFaultEnd > t ? 2_000_000 : 0)
        const hasNoLaterFault = isFaultFree(faults, lastFaultEnd + 1, end - 1)
        const transitUs = propagationUs(finished) - Number(settings.fetchInterval) * US_PER_MS
        if (hasNoLaterFault && countRequestsBetween(discoveredBy, end - transitUs) > 25) return 'violated'
        return countRequestsBetween(t + renewUs, end) > 2 * Number(settings.servers) ? 'borderline' : 'held'
      })
      return (
        verdicts.find((verdict) => verdict === 'violated') ??
        verdicts.find((verdict) => verdict === 'borderline') ??
        'held'
      )
    },

    'requests-succeed': (finished) => {
      const timeoutMs = Number(finished.settings.callTimeout)
      return requestsSucceed(withoutFaultsOn(finished, /^registry$/), {
        graceMs: timeoutMs + propagationUs(finished) / US_PER_MS + 3000,
        withinMs: 2 * timeoutMs + propagationUs(finished) / US_PER_MS,
      })
    },
  },
  derived: {
    'no-call-to-the-long-dead': ({ trace, cited, event: { t } }) => {
      const instance = cited('message.sent')[0]?.to
      const changes = trace.filter(
        (event) =>
          /^node\.(crashed|paused|restarted|resumed|away)$/.test(event.type) &&
          'node' in event &&
          event.node === instance,
      )
      const lastUp = changes.findLastIndex(({ type }) => type !== 'node.crashed' && type !== 'node.paused')
      return [(t - Number(changes[lastUp + 1]?.t)) / US_PER_MS]
    },
  },
  typedRequest: (random, { servers }) => (random.chance(25) ? `do s${Number(servers) + 1} join` : 'ask client request'),
}
