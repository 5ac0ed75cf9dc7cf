// Remedies on the calls to a failing component: timeouts, retries, idempotency keys and circuit breakers.
import type { Breaker, Component, Connection, Design, Retry } from '../../designer/design.ts'
import { mayWrite } from '../../designer/document/arrivals.ts'
import * as schema from '../../designer/document/schema.ts'
import { outlastedTimeouts } from '../../designer/document/warnings.ts'
import { findComponent, stepsOf } from '../../designer/document/wiring.ts'
import { editConnection } from '../../designer/editing/changes.ts'
import { defaultTimeoutMs } from '../../designer/editing/links.ts'
import { reaches } from '../../designer/editing/reach.ts'
import { roundTimeout } from '../../designer/roundTimeout.ts'
import type { HeldWorkers } from '../weakPoints.ts'
import { editConnections } from './designEdits.ts'
import { type Server, type Symptom, timeLimitMs } from './symptom.ts'

const TIMEOUT_PER_P99 = 3
/** For a call whose timeout fails no request, because it is optional, or is retried on another replica. */
const TIGHT_TIMEOUT_PER_P99 = 1.5
const TIMEOUT_MS_MIN = 100
/** With fewer calls, their p99 says too little. */
const CALLS_MIN = 20
const BUDGET_PERCENT = 20
/** A quota is counted per second, so quicker retries find it still used up. */
const QUOTA_BACKOFF_MS = 1000
const NO_RETRY: Retry = schema.retry.parse({ attempts: 1 })
export const BREAKER: Breaker = { ...schema.breaker.parse({}), minimumCalls: 10 }

/** A timeout is only changed by a factor of two or more, so that one remedy does not undo another. */
export const isFarApart = (shorterMs: number, longerMs: number): boolean => 2 * shorterMs <= longerMs

type Measured = Pick<Symptom, 'design' | 'latencies'>

/** Of the slowest route that uses the connection, in normal operation. */
function healthyP99Ms({ design, latencies }: Measured, { from, to }: Connection): number {
  const routes = latencies.filter((one) => one.from === from && one.to === to)
  const isKnown = routes.some(({ count }) => count >= CALLS_MIN)
  return Math.max(
    isKnown ? 0 : defaultTimeoutMs(design, from, to) / TIMEOUT_PER_P99,
    ...routes.map(({ p99Ms }) => p99Ms),
  )
}

export function safeTimeoutMs(measured: Measured, connection: Connection, perP99 = TIMEOUT_PER_P99): number {
  return roundTimeout(Math.max(TIMEOUT_MS_MIN, perP99 * healthyP99Ms(measured, connection)), Math.ceil)
}

/** True if the change leaves a call less time than its own timeouts and retries allow. */
export function cutsCallShort(design: Design, { from, to }: Connection, changes: Partial<Connection>): boolean {
  return (
    [...outlastedTimeouts(editConnection(design, from, to, changes))].length > [...outlastedTimeouts(design)].length
  )
}

export function timeOut(symptom: Symptom): Design | undefined {
  const { design, suspect } = symptom
  return shortenTimeouts(design, (connection) =>
    connection.to === suspect?.id ? shortenTimeout(symptom, connection, marginOf(symptom, connection, suspect)) : {},
  )
}

/** A retry on another replica only helps if it comes in time for the objective, which can take the smaller margin. */
function marginOf(symptom: Symptom, connection: Connection, { replicas }: Server): number {
  const isRetryLate = !retriesInTime(symptom, connection, safeTimeoutMs(symptom, connection))
  return retries(connection) && replicas > 1 && isRetryLate ? TIGHT_TIMEOUT_PER_P99 : TIMEOUT_PER_P99
}

function retriesInTime(measured: Measured, connection: Connection, timeoutMs: number): boolean {
  const { backoffMs } = connection.retry ?? NO_RETRY
  return timeoutMs + backoffMs + healthyP99Ms(measured, connection) <= timeLimitMs(measured.design)
}

/** A timeout covers a whole connection, so a single step that needs the response makes it required. */
export function isOptional(design: Design, { from, to }: Connection): boolean {
  const calls = stepsOf(findComponent(design, from) as Component).filter(
    ({ step }) => 'call' in step && step.call === to,
  )
  return calls.length > 0 && calls.every((call) => call.isOptional)
}

/** A request still waits for an optional call, whether the delay is in its callee or further down. */
export function hurryOptionalCalls(symptom: Symptom): Design | undefined {
  const { design, suspect, bottleneck, cause } = symptom
  const slow = suspect?.id ?? bottleneck?.id ?? cause.time[0]?.at
  if (!slow) return undefined
  return shortenTimeouts(design, (connection) =>
    isOptional(design, connection) && reaches(design, connection.to, slow, 'calls')
      ? shortenTimeout(symptom, connection, TIGHT_TIMEOUT_PER_P99)
      : {},
  )
}

/** Gives a timeout to each of the connections on which lost calls hold workers. */
export function freeWorkers(measured: Measured, { calls }: HeldWorkers): Design {
  return shortenTimeouts(measured.design, (connection) =>
    calls.some(({ from, to }) => from === connection.from && to === connection.to)
      ? shortenTimeout(measured, connection)
      : {},
  )
}

/** A write that times out may still be applied, so each caller that would then repeat it sends an idempotency key. */
function shortenTimeouts(design: Design, changesFor: (connection: Connection) => Partial<Connection>): Design {
  const shortened = editConnections(design, null, changesFor)
  const writes = design.connections.filter(
    (connection, index) =>
      connection.timeoutMs !== shortened.connections[index]?.timeoutMs && mayWrite(design, connection),
  )
  return withKeys(shortened, ({ from, to }) =>
    writes.some((write) => (write.from === from && write.to === to) || reaches(design, to, write.from, 'calls')),
  )
}

/** The timeout also leaves their time to the calls that the callee makes. */
function shortenTimeout(measured: Measured, connection: Connection, perP99 = TIMEOUT_PER_P99): Partial<Connection> {
  const { from, to, timeoutMs: presentMs = Number.POSITIVE_INFINITY } = connection
  const safeMs = safeTimeoutMs(measured, connection, perP99)
  const inner = [...outlastedTimeouts(editConnection(measured.design, from, to, { timeoutMs: safeMs }))]
  const innerMs = inner.filter(({ outer }) => outer.from === from && outer.to === to).map((one) => one.innerMs + 1)
  const timeoutMs = roundTimeout(Math.max(safeMs, ...innerMs), Math.ceil)
  return isFarApart(timeoutMs, presentMs) ? { timeoutMs } : {}
}

const retries = (connection: Connection): boolean => (connection.retry?.attempts ?? 1) > 1

/**
 * One more attempt, where no other layer retries. Against silence, it must come in time for the objective. No retry behind
 * a killed replica can save the calls that it refuses, so its load balancer may retry even then.
 */
export function retry(symptom: Symptom): Design | undefined {
  const { design, fault, suspect } = symptom
  if (!suspect || (fault && (suspect.replicas === 1 || fault.kind === 'all-slow'))) return undefined
  return editConnections(design, suspect.id, (connection, caller) => {
    const { from, to, timeoutMs = Number.POSITIVE_INFINITY } = connection
    const picksAnother = caller.kind === 'load-balancer' && fault?.kind === 'kill'
    const isOnPath = (other: Connection) =>
      other === connection ||
      reaches(design, other.to, from, 'calls') ||
      (!picksAnother && reaches(design, to, other.from, 'calls'))
    if (design.connections.filter(retries).some(isOnPath)) return {}
    const idempotencyKey = connection.retry?.idempotencyKey || mayWrite(design, connection)
    // Until the killed replica is avoided, its whole share of the calls needs a retry.
    const budgetPercent = Math.max(BUDGET_PERCENT, picksAnother ? 10 * Math.ceil(10 / suspect.replicas) : 0)
    const changes = { retry: { ...NO_RETRY, attempts: 2, budgetPercent, idempotencyKey } }
    const fits = !cutsCallShort(design, connection, changes)
    // A quick failure leaves time for both attempts, and a deadline ends them when the caller gives up.
    if (!fault || fault.kind === 'kill') return fits ? changes : withDeadline(design, connection, changes)
    return fits && retriesInTime(symptom, { ...connection, ...changes }, timeoutMs) ? changes : {}
  })
}

function withDeadline(design: Design, connection: Connection, changes: Partial<Connection>): Partial<Connection> {
  const { from, to, timeoutMs = 0 } = connection
  const outlasted = [...outlastedTimeouts(editConnection(design, from, to, changes))]
  const deadlineMs = Math.min(
    ...outlasted.filter(({ inner }) => inner.from === from && inner.to === to).map(({ outerMs }) => outerMs),
  )
  return deadlineMs > timeoutMs ? { ...changes, deadlineMs } : {}
}

export function budgetRetries({ design, bottleneck, suspect }: Symptom): Design | undefined {
  const server = bottleneck ?? suspect
  return (
    server &&
    editConnections(design, server.id, (connection) =>
      connection.retry && retries(connection) ? { retry: { budgetPercent: BUDGET_PERCENT, ...connection.retry } } : {},
    )
  )
}

export const sendKeys = ({ design }: Symptom): Design => withKeys(design)

/** A worker needs a key even without retries, because its messages can be delivered again. */
export function withKeys(design: Design, isChosen: (connection: Connection) => boolean = () => true): Design {
  return editConnections(design, null, (connection, caller) =>
    isChosen(connection) && (retries(connection) || caller.kind === 'worker') && mayWrite(design, connection)
      ? { retry: { ...NO_RETRY, ...connection.retry, idempotencyKey: true } }
      : {},
  )
}

/** Later retries are more often accepted, and so can repeat a write: they come with keys. */
export function backOffFromQuota(symptom: Symptom): Design | undefined {
  const { design, cause } = symptom
  const provider = cause.failures.find((failure) => failure.cause === 'quota')?.at
  const isHasty = ({ to, retry }: Connection) =>
    to === provider && retry !== undefined && retry.attempts > 1 && retry.backoffMs < QUOTA_BACKOFF_MS / 2
  if (!design.connections.some(isHasty)) return undefined
  const patient = editConnections(design, null, (connection) => {
    const { retry } = connection
    if (!retry || !isHasty(connection)) return {}
    const maxBackoffMs = Math.max(retry.maxBackoffMs, QUOTA_BACKOFF_MS)
    return { retry: { ...retry, backoffMs: QUOTA_BACKOFF_MS, maxBackoffMs, jitter: 'full' } }
  })
  return withKeys(patient)
}

/** If the other replicas are healthy, each has its own breaker. */
export function addBreaker({ design, fault, suspect }: Symptom): Design | undefined {
  if (!suspect || !fault) return undefined
  const breaker = suspect.replicas > 1 && fault.kind !== 'all-slow' ? { ...BREAKER, perReplica: true } : BREAKER
  return editConnections(design, suspect.id, (connection) => ({ breaker: connection.breaker ?? breaker }))
}
