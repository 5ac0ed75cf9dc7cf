// Naive checks of the load balancer's claims: only healthy servers get traffic, traffic matches the weights, and
// requests succeed while one server is healthy.
import { faultsAt, findBarrier, selectsLink } from '../../../src/sim/interventions/activeFaults.ts'
import { pick } from '../../../src/sim/random.ts'
import { US_PER_MS } from '../../../src/sim/time.ts'
import {
  type CrossCheck,
  eventsOf,
  type FaultPeriod,
  type FinishedRun,
  faultPeriods,
  type NaiveCheck,
  verdictOver,
} from '../naiveCheck.ts'
import { requestsSucceed } from '../requestsSucceed.ts'

const serversOf = ({ settings }: FinishedRun) =>
  Array.from({ length: Number(settings.servers) }, (_, index) => `s${index + 1}`)

const sentByBalancers = ({ trace }: FinishedRun, ...types: readonly string[]) =>
  eventsOf(trace, 'message.sent').filter(
    ({ from, message }) => from.startsWith('balancer') && types.includes(message.type),
  )

/** The time that a balancer needs to mark a server as unhealthy, in ms. */
function detectionMs({ settings }: FinishedRun): number {
  const { unhealthyThreshold, checkInterval, checkTimeout, latency, jitter } = settings
  const intervalMs = Math.max(Number(checkInterval), Number(checkTimeout) + 1)
  return Number(unhealthyThreshold) * intervalMs + Number(checkTimeout) + Number(latency) + 4 * Number(jitter)
}

const onlyHealthyServersGetTraffic: NaiveCheck = (finished) => {
  const periods = faultPeriods(finished)
  const isUnusable = (balancer: string, server: string, t: number) => {
    const faults = faultsAt(finished.run.interventions, t)
    const isCut = (from: string, to: string) =>
      findBarrier(faults, from, to) ||
      faults.drops.some(({ link, percent }) => percent === 100 && selectsLink(link, from, to))
    const isDown = periods.some(
      ({ fault, from, to }) => fault.kind === 'crash' && fault.node === server && from <= t && t < to,
    )
    return (
      isDown ||
      faults.paused.includes(server) ||
      faults.fail[server] === 100 ||
      isCut(balancer, server) ||
      isCut(server, balancer)
    )
  }
  const faultBoundaries = periods.flatMap(({ from, to }) => [from, to])
  const cases = sentByBalancers(finished, 'request', 'error').flatMap(({ from, to, t }) => {
    const since = t - detectionMs(finished) * US_PER_MS - 1
    const instants = [since, ...faultBoundaries.filter((change) => since < change && change <= t)]
    const failed = serversOf(finished).filter((server) =>
      instants.every((instant) => isUnusable(from, server, instant)),
    )
    return failed.length > 0 ? [{ to, failed }] : []
  })
  return verdictOver(cases, ({ to, failed }) => failed.includes(to))
}

const trafficMatchesWeights: NaiveCheck = (finished) => {
  const weights = serversOf(finished).map((server, index) => ({
    server,
    weight: Number(finished.settings[`weight${index + 1}`] ?? 1),
  }))
  const total = weights.reduce((sum, { weight }) => sum + weight, 0)
  const restarts = eventsOf(finished.trace, 'node.restarted')
  const requests = sentByBalancers(finished, 'request')
  return verdictOver(requests, (last) => {
    const startedAt = restarts.findLast(({ node, t }) => node === last.from && t <= last.t)?.t ?? 0
    const forwarded = requests.filter(({ from, t, id }) => from === last.from && t >= startedAt && id <= last.id)
    return weights.some(
      ({ server, weight }) =>
        Math.abs(forwarded.filter(({ to }) => to === server).length - (forwarded.length * weight) / total) > 1.2,
    )
  })
}

/** Treats each server in turn as the healthy one. Requests must then succeed despite faults on the other servers. */
const succeedsWithOneHealthyServer: NaiveCheck = (finished) => {
  const { callTimeout, latency, jitter, healthyThreshold, checkInterval, checkTimeout, queue, serviceTime, workers } =
    finished.settings
  const readmissionMs = (Number(healthyThreshold) + 1) * (Number(checkInterval) + Number(checkTimeout))
  const drainMs = (3 * Number(queue) * Number(serviceTime)) / Number(workers)
  const expectation = {
    withinMs: Number(callTimeout) + 2 * Number(latency) + 8 * Number(jitter),
    minGraceMs: Math.min(60_000, detectionMs(finished)),
    graceMs: detectionMs(finished) + readmissionMs + drainMs + Number(callTimeout) + 6000,
  }
  const verdicts = serversOf(finished).map((healthy) => {
    const others = serversOf(finished).filter((server) => server !== healthy)
    const tolerated = ({ fault }: FaultPeriod) => {
      // Delayed messages may still arrive, so they count as an ongoing fault.
      if (fault.kind === 'delay' || fault.kind === 'reorder') return false
      const nodes = 'link' in fault ? [fault.link.a, fault.link.b] : 'node' in fault ? [fault.node] : []
      return nodes.some((node) => others.includes(node))
    }
    return requestsSucceed(finished, { ...expectation, tolerated })
  })
  return (['violated', 'borderline', 'held'] as const).find((verdict) => verdicts.includes(verdict)) ?? 'untested'
}

const REQUEST_ARGUMENTS = [
  '',
  'path=/cart',
  'user=u1',
  'path=constructor',
  'user=__proto__',
  'user=7',
  'call=1',
  'attempt=2',
]

export const crossCheck: CrossCheck = {
  claims: {
    'only-healthy-served': onlyHealthyServersGetTraffic,
    'shares-follow-weights': trafficMatchesWeights,
    'requests-succeed': succeedsWithOneHealthyServer,
  },
  derived: {
    'only-healthy-served': ({ all, event, cited }) => {
      const server = cited('message.sent')[0]?.to ?? ''
      const faults = all('intervention').filter(({ text }) => text.includes(server) || /\*|^partition/.test(text))
      return faults.map(({ t }) => (event.t - t) / US_PER_MS)
    },
    'shares-follow-weights': ({ all, cited, settings }) => {
      const balancer = cited('message.sent')[0]?.from
      const startedAt = all('node.restarted').findLast(({ node }) => node === balancer)?.t ?? 0
      const requests = all('message.sent').filter(
        ({ from, t, message }) => from === balancer && t >= startedAt && message.type === 'request',
      )
      const weights = Array.from({ length: Number(settings.servers) }, (_, index) =>
        Number(settings[`weight${index + 1}`] ?? 1),
      )
      const total = weights.reduce((sum, weight) => sum + weight, 0)
      return weights.flatMap((weight, index) => {
        const received = requests.filter(({ to }) => to === `s${index + 1}`).length
        const due = (requests.length * weight) / total
        return Math.abs(received - due) > 1.2
          ? [`s${index + 1}`, received, requests.length, Math.round(10 * due) / 10]
          : []
      })
    },
  },
  typedRequest: (random) => `ask client request ${pick(random, REQUEST_ARGUMENTS)}`,
}
