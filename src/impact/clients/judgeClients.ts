// What the faults did to the clients, in any pattern. Each kind of trouble has a function, and the worst comes first.
import type { Finding, RequestGroups } from '../../pattern-api/impact.ts'
import { percentile } from '../../pattern-api/metrics.ts'
import { US_PER_S } from '../../sim/time.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { REQUEST } from './groups.ts'
import { findOutages, isBackAfter, type Outage, type OutageEvidence } from './outages.ts'
import {
  badRequestsOf,
  endOfRequest,
  isSuccess,
  latencyOf,
  longest,
  type Request,
  type SortedRequests,
  sortRequests,
  withMargin,
} from './requests.ts'
import * as texts from './texts.ts'

export interface ClientFinding extends Finding {
  /** A longer clause, for when nothing else is reported. */
  readonly detail?: LocalizedText
}

export interface ClientEvidence extends OutageEvidence {
  readonly groupings: readonly RequestGroups[]
  readonly faultCount: number
  /** When the last fault ends, which may be Infinity. */
  readonly faultsEndAt: number
}

export interface ClientImpact {
  /** Null if no request has ended or become overdue since the first fault. */
  readonly finding: ClientFinding | null
  /** The requests since the first fault. */
  readonly requests: SortedRequests
}

/** The fewest bad requests that make an outage of the whole service, and of one group of requests. */
const SERIES_MIN = 2
const GROUP_SERIES_MIN = 3
/** A request that has waited this long, and longer than any that succeeded, counts as lost. */
const LOST_AFTER = 2 * US_PER_S

export function judgeClients(evidence: ClientEvidence): ClientImpact {
  const { since, t, patience } = evidence
  const sinceFault = (all: readonly Request[]) => all.filter((request) => endOfRequest(request) >= since)
  const requests = sortRequests(sinceFault(evidence.requests), evidence.unsent, t, patience)
  const control = sortRequests(sinceFault(evidence.control), [], t, patience)
  if (requests.succeeded.length + badRequestsOf(requests).length === 0) return { finding: null, requests }
  const groups = groupOutages(evidence)
  const finding =
    findDown(groups, evidence) ??
    findInterruption(groups, requests, evidence) ??
    findFailures(requests, control, evidence) ??
    findSlowdown(requests, control, evidence) ??
    ({ kind: 'unnoticed', what: texts.unnoticed(requests, control, evidence.faultCount), size: 0 } as const)
  return { finding, requests }
}

interface Group {
  readonly key: string
  readonly evidence: OutageEvidence
  readonly outages: readonly Outage[]
}

interface Grouping extends Pick<RequestGroups, 'name'> {
  readonly groups: readonly Group[]
}

/** The first grouping has a single group, with all the requests. */
function groupOutages(evidence: ClientEvidence): Grouping[] {
  const whole = { name: () => REQUEST, groups: [{ key: '', evidence, outages: findOutages(evidence, SERIES_MIN) }] }
  const others = evidence.groupings.flatMap(({ keyOf, name }) => {
    const keys = [...new Set(evidence.control.map(keyOf))].filter((key) => key !== undefined).sort()
    if (keys.length < 2) return []
    const groups = keys.map((key) => {
      const own = (requests: readonly Request[]) => requests.filter((request) => keyOf(request) === key)
      const { requests, control, unsent } = evidence
      const part = { ...evidence, requests: own(requests), control: own(control), unsent: own(unsent) }
      return { key, evidence: part, outages: findOutages(part, GROUP_SERIES_MIN) }
    })
    return [{ name, groups }]
  })
  return [whole, ...others]
}

/** If several groupings have groups that are down, the one that accounts for the most requests is reported. */
function findDown(groupings: readonly Grouping[], evidence: ClientEvidence): ClientFinding | undefined {
  const { requests, unsent, t } = evidence
  const recoveredAt = groupings[0]?.groups[0]?.outages.at(-1)?.to ?? 0
  const candidates = groupings.map(({ name, groups }) => {
    const down = groups.flatMap(({ key, outages }) =>
      outages.filter((outage) => goesOn(outage, recoveredAt, evidence)).map((outage) => ({ key, ...outage })),
    )
    const lastSuccess = longest(down.map(({ from }) => from))
    return {
      what: texts.down(name(down.map(({ key }) => key)), lastSuccess > 0 ? t - lastSuccess : null),
      noticedAt: longest(down.map(({ noticedAt }) => noticedAt)),
      bad: down.flatMap((outage) => outage.requests),
    }
  })
  const [whole] = candidates
  if (whole && whole.bad.length > 0) {
    const { what, bad } = whole
    const notSent = new Set(unsent)
    const sent = bad.filter((request) => !notSent.has(request))
    const counts = sortRequests(
      sent,
      bad.filter((request) => notSent.has(request)),
      t,
      0,
    )
    return { kind: 'down', what, detail: texts.withCounts(what, counts), size: bad.length }
  }
  const isServedSince = (time: number) => requests.some((request) => isSuccess(request) && request.invoked >= time)
  const [part] = candidates
    .filter(({ bad, noticedAt }) => bad.length > 0 && isServedSince(noticedAt))
    .sort((a, b) => b.bad.length - a.bad.length)
  return (
    part && { kind: 'partly-down', what: part.what, detail: texts.withOthersServed(part.what), size: part.bad.length }
  )
}

/**
 * A group that has simply made no request lately is not down. So an outage needs a bad request after the whole service
 * last recovered, and before long it also needs one after the faults have ended.
 */
function goesOn({ to, requests }: Outage, recoveredAt: number, { faultsEndAt, t }: ClientEvidence): boolean {
  const isRecent = ({ invoked, completed }: Request) =>
    invoked >= recoveredAt && (t < faultsEndAt + LOST_AFTER || invoked >= faultsEndAt || !completed)
  return to === null && requests.some(isRecent)
}

/** Reports the outage that struck the most requests, if the service and that outage's group are both back. */
function findInterruption(
  groupings: readonly Grouping[],
  requests: SortedRequests,
  { faultsEndAt, t }: ClientEvidence,
): ClientFinding | undefined {
  const [found] = groupings
    .flatMap(({ name, groups }) => groups.flatMap((group) => group.outages.map((outage) => ({ name, group, outage }))))
    .sort((a, b) => b.outage.requests.length - a.outage.requests.length)
  const isBack = ({ outages, evidence }: Group) => outages.slice(-1).every((outage) => isBackAfter(outage, evidence))
  if (!found || !isBack(found.group) || !groupings[0]?.groups.every(isBack)) return undefined
  const { name, group, outage } = found
  const duration = (outage.to ?? 0) - outage.from
  const what = texts.interrupted(name([group.key]), duration)
  const detail = texts.withRecovery(what, requests, faultsEndAt > t)
  return { kind: 'interrupted', what, detail, size: duration, at: middleOf(outage.requests) }
}

function findFailures(
  requests: SortedRequests,
  control: SortedRequests,
  { t, faultCount }: ClientEvidence,
): ClientFinding | undefined {
  const { succeeded, failed, waiting, unsent } = requests
  const lostAfter = Math.max(LOST_AFTER, withMargin(longest(succeeded.map(latencyOf))))
  const lost = waiting.filter(({ invoked }) => t - invoked > lostAfter)
  // Some patterns refuse requests on purpose, so only the failures beyond the control run's share count.
  const controlShare = control.failed.length / Math.max(1, control.failed.length + control.succeeded.length)
  const expected = controlShare * (failed.length + succeeded.length)
  const extra = failed.length - expected
  const hasMoreFailures = expected === 0 ? extra > 0 : extra >= 2 && extra * extra >= 4 * expected * (1 - controlShare)
  const bad = [...(hasMoreFailures ? failed : []), ...lost, ...unsent]
  if (bad.length === 0) return undefined
  const size = bad.length - (hasMoreFailures ? expected : 0)
  return { kind: 'some-failed', what: texts.someFailed(requests, control, faultCount), size, at: middleOf(bad) }
}

function findSlowdown(
  { succeeded, waiting }: SortedRequests,
  control: SortedRequests,
  { patience, t }: ClientEvidence,
): ClientFinding | undefined {
  const sortedLatencies = (requests: readonly Request[]) => Float64Array.from(requests, latencyOf).sort()
  const latencies = sortedLatencies(succeeded)
  const usual = sortedLatencies(control.succeeded)
  const at = (sorted: Float64Array, percent: number) => percentile(sorted, percent) ?? 0
  const late = succeeded.filter((request) => latencyOf(request) > patience)
  const delay = (request: Request) => Math.min(t, endOfRequest(request)) - request.invoked - at(usual, 50)
  const slower = (what: LocalizedText, slow: readonly Request[]): ClientFinding => ({
    kind: 'slower',
    what: slow.length > 0 ? texts.withWaiting(what, waiting.length) : what,
    size: [...slow, ...waiting].reduce((sum, request) => sum + delay(request), 0),
    at: middleOf([...slow, ...waiting]),
  })
  const isSlowerAt = (percent: number, sampleMin: number) =>
    Math.min(latencies.length, usual.length) >= sampleMin && at(latencies, percent) > withMargin(at(usual, percent))
  const slowerThan = (latency: number) => succeeded.filter((request) => latencyOf(request) >= latency)
  if (isSlowerAt(50, 5))
    return slower(texts.medianSlower(at(latencies, 50), at(usual, 50)), slowerThan(at(latencies, 50)))
  if (late.length > 0 && usual.length > 0)
    return slower(texts.someSlower(late.length, at(latencies, 100), at(usual, 100)), late)
  if (isSlowerAt(90, 50))
    return slower(texts.tailSlower(at(latencies, 90), at(usual, 90)), slowerThan(at(latencies, 90)))
  if (waiting.length === 0) return undefined
  const oldest = t - (waiting[0] as Request).invoked
  return slower(texts.onlyWaiting(waiting.length, oldest), [])
}

/** When the middle one of these requests started. */
function middleOf(requests: readonly Request[]): number {
  return requests.map(({ invoked }) => invoked).sort((a, b) => a - b)[Math.floor(requests.length / 2)] ?? 0
}
