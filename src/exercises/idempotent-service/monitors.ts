// Judges a service by its replies and by the balance on its disk. How it stores its keys is its own business.

import type { IdempotenceSettings } from '../../patterns/idempotence/parameters.ts'
import { valueRecords } from '../../patterns/idempotence/protocol/service.ts'
import type { IdempotenceTrace } from '../../patterns/idempotence/protocol/trace.ts'
import { lookUp } from '../../sim/persistentMap.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { DiskWritten, MessageDelivered, MessageSent, TraceEvent } from '../../sim/trace.ts'
import { answersRequests } from '../common/answersRequests.ts'
import { ruleMonitor } from '../common/ruleMonitor.ts'
import { sendingTests } from '../common/sentBy.ts'
import { type Deposit, depositOf, type Requests, requestsFold } from './requests.ts'

export type ServiceSettings = IdempotenceSettings & { readonly serviceTime: number; readonly workers: number }

/** The time allowed for disk syncs, on top of the service time. */
export const SLACK_MS = 200

/** In euros. It allows for rounding to the cent. */
const TOLERANCE = 0.01

/** The time by which a deposit whose processing starts at `t` must be applied. Both are in µs. */
const latestEnd = (t: number, { serviceTime }: ServiceSettings) => t + (serviceTime + SLACK_MS) * US_PER_MS

const arrivalsSinceStart = ({ arrivals }: Deposit, { startedAt }: Requests) => arrivals.filter((t) => t >= startedAt)

const attemptOf = ({ message }: MessageSent<IdempotenceTrace> | MessageDelivered<IdempotenceTrace>) =>
  `${message.call} ${message.attempt}`

const isBalanceWrite = (event: TraceEvent<IdempotenceTrace>): event is DiskWritten =>
  event.type === 'disk.written' && event.key === 'balance'

const { sending } = sendingTests<IdempotenceTrace>()
const isReply = sending('response', 'conflict')

type DepositEvent = MessageSent<IdempotenceTrace> | MessageDelivered<IdempotenceTrace> | DiskWritten

const isDepositEvent = (event: TraceEvent<IdempotenceTrace>): event is DepositEvent =>
  isReply(event) || isBalanceWrite(event) || (event.type === 'message.delivered' && event.message.type === 'add')

function depositIn(event: DepositEvent, requests: Requests): Deposit | undefined {
  return depositOf(requests, event.type === 'disk.written' ? valueRecords.writtenBy(event)?.call : event.message.call)
}

export function repliesInTime({ serviceTime }: ServiceSettings) {
  return answersRequests<undefined, IdempotenceTrace>({
    isServer: (node) => node === 'service',
    withinMs: serviceTime + SLACK_MS,
    requestKey: attemptOf,
    replyKey: attemptOf,
  })
}

export function durableBeforeResponse() {
  return ruleMonitor(requestsFold, sending('response'), (event, requests) => {
    const request = lookUp(requests.byCall, String(event.message.call))
    // A response to no request at all is for `repliesInTime` to report.
    if (!request) return null
    if (request.type === 'set') return requests.ledger.account.email === request.email
    return depositIn(event, requests)?.applications.length !== 0
  })
}

/** Judges the responses to a `set`, and the first response to a deposit that is on the disk. */
export function givesNewValue() {
  return ruleMonitor(requestsFold, sending('response'), (event, requests) => {
    const { call, value } = event.message
    const request = lookUp(requests.byCall, String(call))
    if (request?.type === 'set') return value === request.email
    const deposit = depositIn(event, requests)
    const latest = deposit?.applications.at(-1)
    return latest && !deposit?.hasResponse ? value === latest.balance : null
  })
}

/** A deposit that was applied twice has no single right value. */
export function repeatsValue() {
  return ruleMonitor(requestsFold, sending('response'), (event, requests) => {
    const deposit = depositIn(event, requests)
    if (!deposit?.hasResponse || deposit.applications.length !== 1) return null
    return event.message.value === deposit.applications[0]?.balance
  })
}

export function addsAmount() {
  return ruleMonitor(requestsFold, isBalanceWrite, (event, requests) => {
    const expected = Number(requests.ledger.account.balance) + (depositIn(event, requests)?.amount ?? 0)
    return Math.abs(Number(valueRecords.writtenBy(event)?.value) - expected) < TOLERANCE
  })
}

export function takesServiceTime({ serviceTime }: ServiceSettings) {
  return ruleMonitor(requestsFold, isBalanceWrite, (event, requests) => {
    const firstAt = depositIn(event, requests)?.arrivals[0]
    return firstAt === undefined ? null : event.t >= firstAt + serviceTime * US_PER_MS
  })
}

/** True if, by time `t` (µs), a request that arrived after the deposit was applied could have been processed. */
function isLateCopyProcessed(
  { arrivals, applications }: Deposit,
  t: number,
  { serviceTime }: ServiceSettings,
): boolean {
  const appliedAt = applications[0]?.at ?? Number.POSITIVE_INFINITY
  return arrivals.some((arrivedAt) => arrivedAt >= appliedAt && arrivedAt + serviceTime * US_PER_MS <= t)
}

/** A request for a deposit that is on the disk changes nothing, and gets no conflict. Its arrival tests the rule. */
export function recognizesAppliedKey(settings: ServiceSettings) {
  return ruleMonitor(requestsFold, isDepositEvent, (event, requests) => {
    const deposit = depositIn(event, requests)
    if (!deposit?.applications.length) return null
    if (event.type === 'disk.written') return isLateCopyProcessed(deposit, event.t, settings) ? false : null
    if (event.type === 'message.delivered') return true
    return event.message.type === 'conflict' ? false : null
  })
}

/** A copy that arrives during the processing neither restarts it nor starts another. */
export function processesOnce(settings: ServiceSettings) {
  return ruleMonitor(requestsFold, isBalanceWrite, (event, requests) => {
    const deposit = depositIn(event, requests)
    if (!deposit) return null
    const [firstAt = 0, ...copies] = arrivalsSinceStart(deposit, requests)
    if (copies.length === 0) return null
    const [first] = deposit.applications
    if (!first) return event.t <= latestEnd(firstAt, settings)
    // Otherwise, the second processing may have started after the first had ended.
    return event.t < first.at + settings.serviceTime * US_PER_MS ? false : null
  })
}

function mayBeInProgress(deposit: Deposit, requests: Requests, t: number, settings: ServiceSettings): boolean {
  const recent = arrivalsSinceStart(deposit, requests)
  // A service may save its unfinished deposits, and resume them when it restarts.
  const wasInterrupted = recent.length < deposit.arrivals.length
  if (wasInterrupted && t <= latestEnd(requests.startedAt, settings)) return true
  return recent.length > 1 && t <= latestEnd(recent[0] ?? 0, settings)
}

/** A response to a repeated request tests the rule too, because a correct service may never send a conflict. */
export function conflictsOnlyInProgress(settings: ServiceSettings) {
  return ruleMonitor(requestsFold, isReply, (event, requests) => {
    const deposit = depositIn(event, requests)
    if (event.message.type === 'response') return deposit && deposit.arrivals.length > 1 ? true : null
    if (!deposit) return false
    return deposit.applications.length > 0 ? null : mayBeInProgress(deposit, requests, event.t, settings)
  })
}
