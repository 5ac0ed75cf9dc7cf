// What has come of the latest action. It gives facts from the trace, and claims no cause. Times are in µs.

import { isMoreThanUsual } from '../../pattern-api/chance.ts'
import { type Cause, type ImpactKind, isDownKind, isHarmless, isWorse } from '../../pattern-api/impact.ts'
import { BLOCKING } from '../../sim/interventionCategory.ts'
import { isSuccess } from '../../sim/replay/runSnapshot.ts'
import type { Run } from '../../sim/run.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { toCauses } from '../causes.ts'
import { AND, BUT, joinClauses, SEMICOLON } from '../clauses.ts'
import { RECOVERY_SERIES } from '../clients/outages.ts'
import {
  badRequestsOf,
  latencyOf,
  longest,
  type Request,
  type SortedRequests,
  sortRequests,
} from '../clients/requests.ts'
import type { Comparer, Difference } from '../comparer.ts'
import { endOfSpan } from '../downSpans.ts'
import type { Present } from '../kindNames.ts'
import { type Action, isRepair } from './actions.ts'
import { findWorkRecovery, type PastImpact, pastImpactAt } from './history.ts'
import * as texts from './texts.ts'

export interface Outcome {
  /** The rule that gave it. */
  readonly rule: 'ongoing' | 'recovery' | 'count' | 'state'
  /** A clause. */
  readonly what: LocalizedText
  readonly present: Present
  /** True if the clause includes the pattern's finding about its work. */
  readonly namesWork?: boolean
}

/** What is known about the time since an action. */
interface Period {
  readonly comparer: Comparer
  readonly run: Run
  readonly action: Action
  readonly before: PastImpact
  readonly now: Difference
  /** The requests that were sent since, in the run and in its control. */
  readonly sent: SortedRequests
  readonly control: SortedRequests
  /** The earlier faults that are still active. */
  readonly inForce: readonly Cause[]
}

/** Fewer requests than this are not worth counting. */
const COUNT_MIN = 3

export function findOutcome(comparer: Comparer, run: Run, action: Action, now: Difference): Outcome {
  const { requests, control, unsent, t, patience } = now.clients.evidence
  const since = (all: readonly Request[]) => all.filter(({ invoked }) => invoked >= action.to)
  const period: Period = {
    comparer,
    run,
    action,
    before: pastImpactAt(comparer, run, action.from - 1),
    now,
    sent: sortRequests(since(requests), since(unsent), t, patience),
    control: sortRequests(since(control), [], t, patience),
    inForce: toCauses(comparer, run, now, now.faults).filter(
      ({ fault, isActive }) => isActive && !action.started.includes(fault),
    ),
  }
  const outcome = findOutage(period) ?? findRecovery(period) ?? countRequests(period)
  return withBacklog(outcome, period) ?? describeState(period)
}

function findOutage(period: Period): Outcome | undefined {
  const { action, before, now, sent } = period
  const { kind } = now
  if (!isDownKind(kind)) return undefined
  // The rest of the service was last seen to work before the action, which may have stopped it too.
  const counted = kind === 'partly-down' && sent.succeeded.length === 0 && countRequests(period)
  if (counted) return { ...counted, present: kind }
  // A repair worsens nothing, although the outage may have been too young to be classified, and a fault mends nothing.
  const hasNotRecovered = sent.succeeded.length === 0 || (now.clients.finding?.outageStart ?? 0) < action.from
  const wasAlreadyDown = isRepair(action) ? !isDownKind(before.kind) && hasNotRecovered : before.kind === 'down'
  return {
    rule: 'ongoing',
    what: texts.outage(kind, wasAlreadyDown ? kind : before.kind, period.comparer),
    present: kind,
  }
}

function findRecovery(period: Period): Outcome | undefined {
  const { action, inForce, now, sent } = period
  // While a fault makes new requests go bad, it is no good news that something else has recovered.
  const isFailing = badRequestsOf(sent).some(
    ({ invoked, client }) =>
      !isRepair(action) || (invoked >= halfwayOf(period) && !now.clients.evidence.failAnyway.has(client)),
  )
  if (isFailing && (!isRepair(action) || inForce.some(isBlocking))) return undefined
  const recovered = findServiceBack(period) ?? findCaughtUp(period)
  if (!recovered) return undefined
  const state = describeBlocking(period)
  return { ...recovered, rule: 'recovery', what: state ? texts.although(recovered.what, state) : recovered.what }
}

const halfwayOf = ({ action, now }: Period) => (action.to + now.runs.t) / 2

const isBlocking = ({ fault }: Cause) => BLOCKING.includes(fault.kind)

/** "@s2 is still down". A backlog matters more, and one sentence has no room for both. */
function describeBlocking({ comparer, inForce, now }: Period): LocalizedText | null {
  return now.work?.kind === 'behind' ? null : texts.stillActive(inForce.filter(isBlocking), comparer)
}

type Recovery = Omit<Outcome, 'rule'>

function findServiceBack(period: Period): Recovery | undefined {
  const { comparer, run, action, before, now, sent } = period
  const outages = now.clients.spans.filter((span) => endOfSpan(span) > action.from)
  const isOfClients = (isRepair(action) || isDownKind(before.kind)) && outages.some(({ from }) => from < action.from)
  if (!isOfClients && !isDownKind(before.work?.kind)) return undefined
  const hasRequests = sent.succeeded.length + badRequestsOf(sent).length > 0
  const isBack = isOfClients || hasRequests ? isServing(period) : now.work?.kind !== 'some-failed'
  if (!isBack) return undefined
  const whole = outages.filter(({ isWhole }) => isWhole)
  const at = isOfClients
    ? longest((whole.length > 0 ? whole : outages).map(endOfSpan))
    : findWorkRecovery(comparer, run, { from: action.to, to: now.runs.t }, isDownKind)
  // An outage whose requests have simply stopped coming has not been seen to end.
  if (isOfClients && !now.clients.requests.succeeded.some(({ completed }) => completed?.t === at)) return undefined
  return { what: texts.serviceIsBack(delayOf(at, action)), present: 'back' }
}

/** A single success can be luck, so the latest requests must all have succeeded. */
function isServing({ sent, now, inForce }: Period): boolean {
  const decided = [...sent.succeeded, ...badRequestsOf(sent)]
  const telling = decided.filter(
    (request) => isOk(request, sent) || !now.clients.evidence.failAnyway.has(request.client),
  )
  const latest = telling.sort((a, b) => a.invoked - b.invoked).slice(-RECOVERY_SERIES)
  // Behind a backlog, the next request may well be overdue too. Only a fault in force excuses that all are late.
  const isLate = (request: Request) => latencyOf(request) > now.clients.evidence.patience
  if (inForce.length === 0 && sent.succeeded.every(isLate)) return false
  const needed = hasOverdue(now) ? RECOVERY_SERIES : 1
  return latest.length >= needed && latest.every((request) => isOk(request, sent))
}

const hasOverdue = ({ clients }: Difference) => clients.requests.overdue.length > 0

/** A request that was never sent is taken from the control run, where it may have succeeded. */
const isOk = (request: Request, { unsent }: SortedRequests) => isSuccess(request) && !unsent.includes(request)

/** A worse kind can hide a backlog, and work that is lost has not caught up. */
const isHeldUp = (kind: ImpactKind | undefined) => kind !== undefined && isWorse(kind, 'slower')

function findCaughtUp(period: Period): Recovery | undefined {
  const { comparer, run, action, before, now } = period
  const { work } = now
  if (!isRepair(action) || isHeldUp(work?.kind)) return undefined
  // Nor is it good news if the backlog is only gone because no new work is accepted.
  if (hasFailures(period)) return undefined
  if (before.work?.kind !== 'behind') {
    // The backlog may have been too young to be classified.
    const hasFinishedLate = work?.kind === 'slower' && before.work?.kind !== 'slower' && (work.at ?? 0) < action.from
    return hasFinishedLate ? { what: texts.caughtUp(), present: 'working' } : undefined
  }
  const at = findWorkRecovery(comparer, run, { from: action.to, to: now.runs.t }, isHeldUp)
  return { what: texts.caughtUp(delayOf(at, action)), present: 'working' }
}

const delayOf = (at: number | undefined, { to }: Action) => (at !== undefined && at > to ? at - to : undefined)

function hasFailures({ sent, control }: Period): boolean {
  return sent.unsent.length > 0 || isMoreThanUsual(sent.failed.length, control.failed.length)
}

function countRequests(period: Period, countMin = COUNT_MIN): Outcome | undefined {
  const { action, sent, control, now } = period
  if (sent.succeeded.length + badRequestsOf(sent).length < countMin) return undefined
  const late = sent.succeeded.filter((request) => latencyOf(request) > now.clients.evidence.patience)
  const counts = texts.counts(sent, control, late.length)
  // The reason for an outage that is over is in the past tense, even for a fault that goes on.
  const state = isRepair(action) && now.explained?.kind === 'interrupted' && describeBlocking(period)
  const what = state ? joinClauses(counts, SEMICOLON, state) : counts
  return { rule: 'count', what, present: judgeCounts(period, late) }
}

function judgeCounts(period: Period, late: readonly Request[]): Present {
  if (hasFailures(period)) return 'some-failed'
  if (period.sent.overdue.length > late.length) return 'overdue'
  return late.length === 0 || isFastAgain(period, late) ? judgeCalm(period) : 'slower'
}

/** After the last repair, the delays are over if no request sent in the second half of the period was late. */
function isFastAgain(period: Period, late: readonly Request[]): boolean {
  const { action, inForce, sent } = period
  if (!isRepair(action) || inForce.length > 0 || sent.overdue.length > 0) return false
  const isRecent = ({ invoked }: Request) => invoked >= halfwayOf(period)
  return !late.some(isRecent) && sent.succeeded.filter(isRecent).length >= RECOVERY_SERIES
}

/** The present, if no request has gone bad since the action. */
function judgeCalm({ action, now }: Period): Present {
  if (now.kind === 'interrupted') return isRepair(action) ? 'back' : 'working'
  return !isHarmless(now) && (now.explained?.at ?? 0) < action.from ? 'working' : now.kind
}

/** Successful requests do not show that the work behind them is done. Work that is behind, or was lost since, is named. */
function withBacklog(outcome: Outcome | undefined, period: Period): Outcome | undefined {
  const { action, before, now, sent, inForce } = period
  const { work } = now
  const isSame = before.work?.kind === work?.kind
  // Once no fault is left, a loss that comes to light is an earlier one.
  const mayLose = inForce.length > 0 || !isRepair(action)
  const hasLostMore = work?.kind === 'some-failed' && mayLose && (!isSame || work.size > (before.work?.size ?? 0))
  if (!work || isDownKind(now.kind) || (work.kind !== 'behind' && !hasLostMore)) return outcome
  const what = isSame ? texts.goesOn(work) : work.what
  const ofWork: Outcome = { rule: 'ongoing', what, present: work.kind, namesWork: true }
  if (outcome?.rule === 'recovery') return { ...ofWork, rule: 'recovery', what: joinClauses(outcome.what, BUT, what) }
  if (!outcome || (!hasFailures(period) && sent.overdue.length === 0)) return ofWork
  // Failed requests are news enough, and the summary has the rest.
  if (work.kind === 'some-failed') return { ...outcome, present: work.kind }
  const present = outcome.present === 'some-failed' ? outcome.present : work.kind
  return { ...ofWork, what: joinClauses(outcome.what, AND, work.what), present }
}

/** With few requests, it gives whatever news there is, and otherwise the faults that remain. */
function describeState(period: Period): Outcome {
  const { comparer, action, inForce, before, now, sent } = period
  const { work } = now
  const few = countRequests(period, 1)
  if (few && (!isRepair(action) || badRequestsOf(sent).length > 0)) return { ...few, rule: 'state' }
  const present = few?.present ?? judgeCalm(period)
  // With no request since the action, nothing shows that the system works.
  const isStuck = hasOverdue(now) && (present === 'back' || (present === 'working' && !few))
  const state = { rule: 'state', present: isStuck ? 'overdue' : present } as const
  if (!isRepair(action) && work && work.what.en !== before.work?.what.en)
    return { ...state, what: work.what, namesWork: true }
  const remaining = texts.stillActive(inForce, comparer)
  const resumed = findFirstSuccess(period)
  if (resumed) return { ...state, what: remaining ? texts.although(resumed, remaining) : resumed }
  return { ...state, what: remaining ?? texts.otherFaults(inForce.length, action) }
}

/** An earlier request has ended the outage, which does not yet show that new ones are served. */
function findFirstSuccess({ action, now: { clients } }: Period): LocalizedText | undefined {
  const end = clients.spans.findLast(({ from, isWhole }) => isWhole && from < action.from)?.to ?? 0
  const isSeen = end > action.to && clients.requests.succeeded.some(({ completed }) => completed?.t === end)
  return isSeen && isRepair(action) ? texts.firstSuccess(end - action.to) : undefined
}
