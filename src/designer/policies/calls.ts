// A call from one component to another, through the policies of their connection. From the outside in: the deadline,
// retries, admission (admission.ts), the choice of a replica (replicaChoice.ts), and the timeout of each attempt.

import {
  type Attempts,
  depositForRequest,
  FIRST_ATTEMPT,
  nextAttempt,
} from '../../pattern-parts/algorithms/retryPolicy.ts'
import { merge } from '../../sim/merge.ts'
import type { Received, Signal } from '../../sim/node.ts'
import { US_PER_MS } from '../../sim/time.ts'
import { addAttempt, isCancelled } from '../components/cancellableJobs.ts'
import { refusedBy } from '../components/killed.ts'
import type { Attempt, Call, Handlers, OnLateResult, OnResult, Origin, Turn } from '../components/turn.ts'
import {
  type Cause,
  type Failure,
  isFailure,
  nameOf,
  type Reply,
  type Request,
  type Result,
  resultOf,
  type Subject,
} from '../messages.ts'
import { admitAttempt } from './admission.ts'
import { passBreaker, recordInBreaker } from './breakers.ts'
import type { Dependency, Replica } from './dependency.ts'
import { drainPool, joinPool, leavePool } from './pool.ts'
import { chooseReplica } from './replicaChoice.ts'

/** Starts a call. If a policy refuses it, `onResult` runs before this returns. */
export function startCall<T extends Turn>(
  turn: T,
  dependency: Dependency,
  subject: Subject,
  origin: Origin,
  onResult: OnResult<T>,
  onLateResult: OnLateResult | null = null,
): void {
  if (dependency.retry?.budget) {
    const state = turn.editState(dependency)
    state.budget = depositForRequest(state.budget, dependency.retry, turn.elapsed)
  }
  startAttempt(turn, {
    dependency,
    subject,
    origin,
    deadlineAt: Math.min(origin.deadlineAt, turn.elapsed + dependency.deadlineMs),
    // The later turns belong to the same node, so they have the same type.
    onResult: onResult as OnResult,
    onLateResult,
    attempts: FIRST_ATTEMPT,
    previous: null,
    mayHaveRun: false,
  })
}

function startAttempt(turn: Turn, call: Call, pooledMs?: number): void {
  const { dependency, subject, origin, deadlineAt } = call
  const { elapsed } = turn
  // A cancelled job has no time left either.
  if (elapsed >= deadlineAt || isCancelled(turn, origin)) return refuse(turn, call, 'deadline')
  const state = turn.editState(dependency)
  const admission = admitAttempt(call, state, turn, pooledMs !== undefined)
  if (admission === 'bulkhead' && dependency.bulkheadWaitMs > 0) return joinPool(turn, call)
  if (typeof admission === 'string') return refuse(turn, call, admission)

  const id = turn.nextId()
  const replica = chooseReplica(turn, dependency, admission, subject, call.previous)
  state.replicas = withOpenChanged(state.replicas, replica, 1, id)
  const request = createRequest(turn, id, call)
  turn.send(replica.id, pooledMs ? merge(request, { pooledMs: Math.round(pooledMs * US_PER_MS) / US_PER_MS }) : request)

  const expiresAt = Math.min(deadlineAt, elapsed + dependency.timeoutMs)
  const timer = expiresAt === Number.POSITIVE_INFINITY ? null : nameOf('timeout', id)
  if (timer) turn.startTimer(timer, expiresAt - elapsed, { type: 'timeout', about: id })
  const attempt: Attempt = {
    call,
    replica,
    breakerSince: passBreaker(dependency, state, replica, elapsed),
    expiresAt,
    timer,
  }
  turn.state.attempts = turn.state.attempts.set(id, attempt)
  addAttempt(turn, origin, id)
}

function createRequest(turn: Turn, id: number, call: Call): Request {
  const { dependency, subject, origin, deadlineAt, attempts } = call
  const request: Request = {
    type: 'request',
    call: id,
    attempt: attempts.attempt,
    parent: origin.id,
    request: subject.request,
    client: subject.client,
    route: subject.route,
    key: subject.key,
    write: subject.write,
    path: subject.path,
    idempotencyKey: subject.idempotencyKey ?? (dependency.sendsIdempotencyKey ? origin.idempotencyKey : null),
    deadlineMs: deadlineAt === Number.POSITIVE_INFINITY ? null : Math.round(deadlineAt - turn.elapsed),
  }
  return subject.origin === undefined ? request : merge(request, { origin: subject.origin })
}

function withOpenChanged(
  replicas: readonly Replica[],
  { id, index }: Replica,
  change: number,
  attemptId = 0,
): readonly Replica[] {
  if (replicas.length === 1) return replicas
  const { open, lastRequestNumber } = replicas[index] as Replica
  const changed = { id, index, open: open + change, lastRequestNumber: Math.max(lastRequestNumber, attemptId) }
  return replicas.with(index, changed)
}

function onReply(turn: Turn, { message }: Received<Reply>): void {
  const { state } = turn
  const id = message.call
  const attempt = state.attempts.get(id)
  // A paused node may read a reply after its time limit. That is too late as well, and the timer is about to fire.
  if (attempt && turn.elapsed <= attempt.expiresAt) return endAttempt(turn, id, attempt, resultOf(message), 'answered')
  const onLateResult = attempt?.call.onLateResult ?? state.lateAttempts.get(id)
  state.lateAttempts = state.lateAttempts.delete(id)
  onLateResult?.(turn, resultOf(message))
}

/** Stops waiting for an attempt, because its time is up or its job is cancelled. A breaker counts both as failures. */
export function abandonAttempt(turn: Turn, id: number): void {
  const { state } = turn
  const attempt = state.attempts.get(id)
  if (!attempt) return
  const { call, replica, expiresAt } = attempt
  const { target } = call.dependency
  if (call.onLateResult) state.lateAttempts = state.lateAttempts.set(id, call.onLateResult)
  else if ((target.kind !== 'client' && target.cancelsAbandoned) || isCancelled(turn, call.origin))
    turn.send(replica.id, { type: 'cancel', call: id, request: call.subject.request })
  if (expiresAt === call.deadlineAt) endAttempt(turn, id, attempt, failureOf(turn, call, 'deadline'), 'out-of-time')
  else endAttempt(turn, id, attempt, failureOf(turn, call, 'timeout'), 'unanswered')
}

/** Fails the attempts in progress on a node that has been killed. */
export function resetAttemptsTo(turn: Turn, node: string): void {
  for (const [id, attempt] of turn.state.attempts)
    if (attempt.replica.id === node)
      endAttempt(turn, id, attempt, refusedBy(attempt.call.dependency.target.id), 'unanswered')
}

/** An attempt that is `out-of-time` is unanswered at the call's deadline. */
type Ending = 'answered' | 'unanswered' | 'out-of-time'

function endAttempt(turn: Turn, id: number, attempt: Attempt, result: Result, ending: Ending): void {
  const { call, replica, timer } = attempt
  if (timer) turn.cancelTimer(timer)
  turn.state.attempts = turn.state.attempts.delete(id)

  const failed = isFailure(result)
  const state = turn.editState(call.dependency)
  state.open -= 1
  state.replicas = withOpenChanged(state.replicas, replica, -1)
  recordInBreaker(state, attempt, failed, turn.elapsed)
  drainPool(turn, call.dependency, startAttempt)

  const mayHaveRun = call.mayHaveRun || ending !== 'answered'
  const attempts = failed && ending !== 'out-of-time' ? planRetry(turn, call) : null
  if (attempts) retry(turn, { ...call, attempts, previous: replica.id, mayHaveRun })
  else call.onResult(turn, result, mayHaveRun)
}

/** Takes a retry from the budget. Returns null if there is none, or if its backoff would outlast the deadline. */
function planRetry(turn: Turn, { dependency, origin, attempts, deadlineAt }: Call): Attempts | null {
  if (!dependency.retry || isCancelled(turn, origin)) return null
  const { elapsed } = turn
  const state = turn.editState(dependency)
  const planned = nextAttempt(dependency.retry, attempts, state.budget, { elapsed, random: turn.draw() })
  if (!planned || elapsed + planned.next.delayMs >= deadlineAt) return null
  state.budget = planned.budget
  return planned.next
}

function retry(turn: Turn, call: Call): void {
  const { delayMs } = call.attempts
  if (delayMs === 0) startAttempt(turn, call)
  else turn.startTimer(`backoff ${turn.nextId()}`, delayMs, { type: 'backoff', call })
}

function failureOf({ state }: Turn, { dependency }: Call, cause: Cause): Failure {
  return { cause, at: dependency.target.id, caller: state.component.id }
}

function refuse(turn: Turn, call: Call, cause: Cause): void {
  call.onResult(turn, failureOf(turn, call, cause), call.mayHaveRun)
}

export const CALL_HANDLERS: Handlers = {
  response: onReply,
  error: onReply,
  written: onReply,
  stored: onReply,
  timeout: (turn, { about }: Signal<'timeout', { readonly about: number }>) => abandonAttempt(turn, about),
  poolTimeout(turn, { about, call, cause }: Signal<'poolTimeout', { about: number; call: Call; cause: Cause }>) {
    leavePool(turn, call.dependency, about)
    refuse(turn, call, cause)
  },
  backoff: (turn, { call }: Signal<'backoff', { readonly call: Call }>) => startAttempt(turn, call),
}
