// Decides whether the service is down, partly down or back, from the outages of all requests and of each group of them.

import { isMostOf } from '../../pattern-api/chance.ts'
import { isDownKind, type RequestGroups } from '../../pattern-api/impact.ts'
import { isSuccess } from '../../sim/replay/runSnapshot.ts'
import { US_PER_S } from '../../sim/time.ts'
import { type DownSpan, endOfSpan } from '../downSpans.ts'
import type { ClientEvidence, ClientFinding } from './evidence.ts'
import { BY_CLIENT, REQUEST } from './groups.ts'
import {
  DURATION_MIN,
  findOutages,
  isBackAfter,
  type Outage,
  type OutageEvidence,
  RECOVERY_SERIES,
  wentBadAt,
} from './outages.ts'
import {
  badRequestsOf,
  endOfRequest,
  latencyOf,
  longest,
  middleOf,
  type Request,
  type SortedRequests,
  sortRequests,
} from './requests.ts'
import * as texts from './texts.ts'

/** The fewest bad requests that make an outage of the whole service, and of one group of requests. */
const SERIES_MIN = 2
const GROUP_SERIES_MIN = 3
/** How long after the faults have ended an outage goes on without a new bad request. */
const GRACE = 2 * US_PER_S
/** An older success does not show that a group is still served. */
const RECENT = 3 * US_PER_S

interface OutageJudgement {
  readonly finding: ClientFinding | undefined
  readonly spans: readonly DownSpan[]
}

export function judgeOutages(
  requests: SortedRequests,
  control: SortedRequests,
  evidence: ClientEvidence,
): OutageJudgement {
  const groupings = groupOutages(evidence)
  const finding = findDown(groupings, evidence) ?? findInterruption(groupings, requests, control, evidence)
  return { finding, spans: listSpans(groupings, finding, evidence) }
}

/** A span is open only if the finding says that the service is down now. */
function listSpans(
  groupings: readonly Grouping[],
  finding: ClientFinding | undefined,
  evidence: ClientEvidence,
): DownSpan[] {
  const [whole = [], ...parts] = groupings.map(({ groups }) => groups.flatMap(({ outages }) => outages))
  const isOpen = (outage: Outage) => isDownKind(finding?.kind) && goesOn(outage, evidence)
  const spanOf = (outage: Outage, isWhole: boolean): DownSpan => ({
    from: outage.from,
    to: isOpen(outage) ? null : (outage.to ?? Math.min(evidence.t, evidence.faultsEndAt + GRACE)),
    isWhole: isWhole && (!isOpen(outage) || finding?.kind === 'down'),
  })
  const isOwn = (outage: Outage) =>
    (isOpen(outage) && finding?.kind === 'partly-down') || !isPartOf(whole, outage, evidence)
  // While one group is down, the others may merely send nothing for a second.
  const isLull = ({ to, requests }: Outage) =>
    to !== null &&
    parts.flat().some((part) => endOfSpan(part) > to && requests.every((one) => part.requests.includes(one)))
  const partial = parts.flat().filter(isOwn)
  const current = finding?.kind === 'down' ? [{ from: finding.outageStart ?? 0, to: null, isWhole: true }] : []
  return [
    ...current,
    ...partial.map((outage) => spanOf(outage, false)),
    ...whole.map((outage) => spanOf(outage, !isLull(outage))),
  ]
}

/** Every group is down during one outage of the whole service, and a rare one is not seen to come back for a while. */
function isPartOf(whole: readonly Outage[], { requests }: Outage, evidence: OutageEvidence): boolean {
  return whole.some((outage) =>
    requests.every((request) => wentBadAt(request, evidence) >= outage.from && request.invoked <= endOfSpan(outage)),
  )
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
  const outages = findOutages(evidence, SERIES_MIN)
  const repaired = outages.filter(({ to }) => to !== null && !evidence.isBlockedAt(to))
  const whole = { name: () => REQUEST, groups: [{ key: '', evidence, outages }] }
  const others = evidence.groupings.flatMap(({ keyOf, name }) => {
    const keys = [...new Set(evidence.control.map(keyOf))].filter((key) => key !== undefined).sort()
    if (keys.length < 2) return []
    const groups = keys.map((key) => {
      const own = (requests: readonly Request[]) => requests.filter((request) => keyOf(request) === key)
      const { requests, control, unsent } = evidence
      const part = { ...evidence, requests: own(requests), control: own(control), unsent: own(unsent) }
      const ownOutages = findOutages(part, GROUP_SERIES_MIN).filter((outage) => !isPartOf(repaired, outage, part))
      return { key, evidence: part, outages: ownOutages }
    })
    return [{ name, groups }]
  })
  return [whole, ...others]
}

type DownSummary = ReturnType<typeof summarizeDown>

function findDown(groupings: readonly Grouping[], evidence: ClientEvidence): ClientFinding | undefined {
  const [whole, ...parts] = groupings.map((grouping) => summarizeDown(grouping, evidence)) as [
    DownSummary,
    ...DownSummary[],
  ]
  const byClient = groupings.at(-1)?.name === BY_CLIENT.name ? parts.at(-1) : undefined
  return (
    findCrashedClients(whole, byClient, evidence) ??
    findPartDown(whole, parts, evidence) ??
    findAllDown(
      [whole, ...parts].find(({ isProvenWhole }) => isProvenWhole),
      evidence,
    )
  )
}

const findingOf = (kind: 'partly-down' | 'down', { what, bad, start }: DownSummary): ClientFinding => ({
  kind,
  what,
  size: bad.length,
  outageStart: start,
})

/** If a crashed client is all that is wrong, the other clients need not prove that they are still served. */
function findCrashedClients(
  whole: DownSummary,
  clients: DownSummary | undefined,
  { unsent }: ClientEvidence,
): ClientFinding | undefined {
  if (!clients || clients.bad.length === 0 || clients.served.length > 0 || clients.isWhole) return undefined
  const notSent = new Set(unsent)
  const isOnlyUnsent = whole.bad.length > 0 && whole.bad.every((request) => notSent.has(request))
  return isOnlyUnsent ? findingOf('partly-down', clients) : undefined
}

/** If several groupings have groups that are down, the one that accounts for the most requests is reported. */
function findPartDown(
  whole: DownSummary,
  parts: readonly DownSummary[],
  evidence: ClientEvidence,
): ClientFinding | undefined {
  // While nothing succeeds, the service is only partly down if some group is merely between two requests.
  const isServed = (group: Group) => whole.bad.length === 0 || !isFailing(group, evidence)
  const [part] = parts
    .filter(({ bad, served }) => bad.length > 0 && served.some(isServed))
    .sort((a, b) => b.bad.length - a.bad.length)
  if (!part) return undefined
  const { t, hasNewBlockDuring } = evidence
  const isRecentSuccess = (request: Request) =>
    isSuccess(request) && endOfRequest(request) > t - RECENT && !hasNewBlockDuring(endOfRequest(request), t)
  const stillServes = part.served.some(
    (group) => !isFailing(group, evidence) && group.evidence.requests.some(isRecentSuccess),
  )
  return { ...findingOf('partly-down', part), ...(stillServes && { detail: texts.withOthersServed(part.what) }) }
}

/** The outage is proven for all the requests together, or for every group of them. */
function findAllDown(whole: DownSummary | undefined, evidence: ClientEvidence): ClientFinding | undefined {
  if (!whole) return undefined
  const { start } = whole
  const what = texts.down(REQUEST, evidence.t - start)
  const during = evidence.requests.filter((request) => endOfRequest(request) > start || request.invoked >= start)
  const unsent = evidence.unsent.filter(({ invoked }) => invoked >= start)
  return {
    ...findingOf('down', whole),
    what,
    detail: texts.withCounts(what, sortRequests(during, unsent, evidence.t, -1)),
  }
}

/** `bad` has the requests of the groups that are down, and `served` the groups that have had a success meanwhile. */
function summarizeDown({ name, groups }: Grouping, evidence: ClientEvidence) {
  const ongoing = (group: Group) => group.outages.filter((outage) => goesOn(outage, evidence))
  const outages = groups.flatMap(ongoing)
  const start = longest(outages.map(({ from }) => from))
  const noticedAt = longest(outages.map((outage) => outage.noticedAt))
  const successesOf = (group: Group) => group.evidence.requests.filter(isSuccess)
  const lastSuccessOf = (group: Group) => longest(successesOf(group).map(endOfRequest))
  // A group with few requests is not enough to prove an outage, but it is named along with one that does.
  const failingSince = (t: number) =>
    groups.filter((group) => ongoing(group).length > 0 || (isFailing(group, evidence) && lastSuccessOf(group) <= t))
  const down = failingSince(start)
  const withRecent = failingSince(Math.max(start, evidence.t - DURATION_MIN))
  const named = withRecent.length < groups.length ? withRecent : down
  return {
    start,
    what: texts.down(name(named.map(({ key }) => key)), evidence.t - longest([start, ...named.map(lastSuccessOf)])),
    isWhole: down.length === groups.length,
    isProvenWhole: groups.every((group) => ongoing(group).length > 0),
    bad: outages.flatMap(({ requests }) => requests),
    served: groups.filter((group) => successesOf(group).some(({ invoked }) => invoked >= noticedAt)),
  }
}

/** True if the group's latest request that has ended or is overdue did not succeed. */
function isFailing({ evidence: { requests, unsent } }: Group, { t, patience, failAnyway }: ClientEvidence): boolean {
  const latest = requests.findLast(
    (request) => (request.completed || t - request.invoked > patience) && !failAnyway.has(request.client),
  )
  return (latest !== undefined && !isSuccess(latest)) || unsent.some(({ invoked }) => invoked > (latest?.invoked ?? 0))
}

/** Some time after the faults have ended, a group that has simply made no request since then no longer counts as down. */
function goesOn({ to, requests }: Outage, { faultsEndAt, t }: ClientEvidence): boolean {
  if (to !== null) return false
  return t < faultsEndAt + GRACE || requests.some(({ invoked, completed }) => invoked >= faultsEndAt || !completed)
}

interface GroupOutage extends Pick<Grouping, 'name'> {
  readonly group: Group
  readonly outage: Outage
}

/** Reports the latest outage, if the service and its group are both back. */
function findInterruption(
  groupings: readonly Grouping[],
  requests: SortedRequests,
  control: SortedRequests,
  evidence: ClientEvidence,
): ClientFinding | undefined {
  const all = groupings.flatMap(({ name, groups }) =>
    groups.flatMap((group) => group.outages.map((outage) => ({ name, group, outage }))),
  )
  const found = latestOf(all)
  if (!found || !isBack(found.group) || !groupings[0]?.groups.every(isBack)) return undefined
  if (!coverMostFailures(all, requests, control)) return undefined
  const { name, group, outage } = found
  const [outageStart, outageEnd] = [outage.from, endOfSpan(outage)]
  const size = outageEnd - outageStart
  const isFaultActive = evidence.faultsEndAt > evidence.t
  if (isFaultActive && (hasFailingGroup(groupings, evidence) || beginsSlowdown(outage, size, requests)))
    return undefined
  const isRepeat = all.some((other) => endOfSpan(other.outage) <= outageStart)
  const what = texts.interrupted(name([group.key]), size, isRepeat)
  const detail = texts.withTotals(what, requests, control)
  return { kind: 'interrupted', what, detail, size, outageStart, outageEnd, at: middleOf(outage.requests) }
}

/** Of the outages that overlap the latest one, this is the largest. */
function latestOf(all: readonly GroupOutage[]): GroupOutage | undefined {
  const latestStart = longest(all.map(({ outage }) => outage.noticedAt))
  return all
    .filter(({ outage }) => endOfSpan(outage) >= latestStart)
    .sort((a, b) => b.outage.requests.length - a.outage.requests.length)[0]
}

function isBack({ outages, evidence }: Group): boolean {
  return outages.slice(-1).every((outage) => isBackAfter(outage, evidence))
}

/** If most failures were outside the outages, those were only the unlucky stretches of a longer trouble. */
function coverMostFailures(all: readonly GroupOutage[], requests: SortedRequests, control: SortedRequests): boolean {
  const struck = new Set(all.flatMap(({ outage }) => outage.requests))
  return isMostOf(struck.size, badRequestsOf(requests).length - control.failed.length)
}

function hasFailingGroup(groupings: readonly Grouping[], evidence: ClientEvidence): boolean {
  return groupings.some(({ groups }) => groups.some((group) => isFailing(group, evidence)))
}

/** A lasting slowdown also begins with a gap: its requests all succeeded in the end, and the latest ones take as long. */
function beginsSlowdown({ requests }: Outage, duration: number, { succeeded }: SortedRequests): boolean {
  const isAsSlow = (request: Request) => latencyOf(request) > duration / 2
  return requests.every(isSuccess) && succeeded.slice(-RECOVERY_SERIES).every(isAsSlow)
}
