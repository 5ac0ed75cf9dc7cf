// Runs the steps of a service or a worker, in order. The first step that fails ends them, unless it is optional.
// Simplified: a parallel step waits for all its calls, even after one has failed.

import { merge } from '../../sim/merge.ts'
import { EMPTY, lookUp, type PersistentMap, put, without } from '../../sim/persistentMap.ts'
import { SortedMap } from '../../sim/sortedMap.ts'
import type { CallStep, Design, PublishStep, Service, Step, Worker } from '../design.ts'
import { isFailure, type Result, type Subject } from '../messages.ts'
import { startCall } from '../policies/calls.ts'
import { cacheNodeOf, hasSharedCache } from './cache.ts'
import { isCancelled } from './cancellableJobs.ts'
import type { Job, Origin, Turn } from './turn.ts'

export interface StepData {
  /** The parallel steps in progress: how many of their calls are left, and their result so far. */
  readonly joins: SortedMap<{ readonly remaining: number; readonly result: Result }>
  /** For each call that concurrent cache misses share, the steps that wait for it. */
  readonly sharedCalls: PersistentMap<SortedMap<Continuation>>
  readonly namesOrigins: boolean
}

export function startSteps(design: Design): StepData {
  return { joins: SortedMap.EMPTY, sharedCalls: EMPTY, namesOrigins: hasSharedCache(design) }
}

export type StepTurn = Turn<Service | Worker, StepData>

/** Like `OnResult`, it must use only the turn that it is given. */
type Continuation = (turn: StepTurn, result: Result) => void

export function runSteps(turn: StepTurn, job: Job<Subject>, steps: readonly Step[], done: Continuation): void {
  function runFrom(current: StepTurn, index: number, soFar: Result): void {
    const step = steps[index]
    if (!step || isFailure(soFar)) return done(current, soFar)
    runStep(current, job, step, extendPath(job.message.path, index), (later, result) =>
      runFrom(later, index + 1, worseOf(soFar, result)),
    )
  }
  runFrom(turn, 0, 'done')
}

const extendPath = (path: string, index: number): string => (path === '' ? `${index + 1}` : `${path}.${index + 1}`)

/** The first failure wins, and a degraded success wins over a full one. */
function worseOf(first: Result, second: Result): Result {
  if (isFailure(first)) return first
  return isFailure(second) || second === 'degraded' ? second : first
}

function runStep(turn: StepTurn, job: Job<Subject>, step: Step, path: string, next: Continuation): void {
  if (!turn.chance(step.percent)) return next(turn, 'done')
  const done: Continuation = step.optional
    ? (later, result) => next(later, isFailure(result) ? 'degraded' : result)
    : next
  if ('parallel' in step) return runInParallel(turn, job, step.parallel, path, done)
  const { route, write } = job.message
  if ('publish' in step)
    return startCall(turn, turn.dependencyOn(step.publish), subjectOf(job, route, write, path), job, done)
  const subject = subjectOf(job, step.route ?? route, step.write ?? (write && step.cache === undefined), path)
  if (step.cache === undefined || subject.write) startCall(turn, turn.dependencyOn(step.call), subject, job, done)
  else readThroughCache(turn, job, step, step.cache, subject, done)
}

function subjectOf({ message }: Job<Subject>, route: string, write: boolean, path: string): Subject {
  const { request, client, key, idempotencyKey } = message
  return { request, client, route, key, write, path, idempotencyKey }
}

function runInParallel(
  turn: StepTurn,
  job: Job<Subject>,
  steps: readonly (CallStep | PublishStep)[],
  path: string,
  done: Continuation,
): void {
  const id = turn.nextId()
  const { data } = turn.state
  turn.state.data = { ...data, joins: data.joins.set(id, { remaining: steps.length, result: 'done' }) }

  function join(later: StepTurn, stepResult: Result): void {
    const { state } = later
    const { joins } = state.data
    const before = joins.get(id) as { readonly remaining: number; readonly result: Result }
    const after = { remaining: before.remaining - 1, result: worseOf(before.result, stepResult) }
    state.data = { ...state.data, joins: after.remaining > 0 ? joins.set(id, after) : joins.delete(id) }
    if (after.remaining === 0) done(later, after.result)
  }
  for (const [index, step] of steps.entries()) runStep(turn, job, step, extendPath(path, index), join)
}

/** Cache-aside. A cache error is a miss, and only a full response fills the cache. */
function readThroughCache(
  turn: StepTurn,
  job: Job<Subject>,
  { call, coalesce, lateFill }: CallStep,
  cacheId: string,
  subject: Subject,
  done: Continuation,
): void {
  const cache = turn.dependencyOn(cacheId)
  const { request, route, key } = subject
  const entry = turn.state.data.namesOrigins ? { route, key, origin: call } : { route, key }

  function fill(later: Turn, result: Result): void {
    if (result === 'done') later.send(cacheNodeOf(cache.target, key), { type: 'fill', request, ...entry })
  }

  function fetch(current: StepTurn, onFetched: Continuation): void {
    // A call that also serves other requests is not cancelled with this one.
    const origin: Origin = coalesce || lateFill ? { ...job, cancelKey: null } : job
    const onResult: Continuation = (later, result) => {
      fill(later, result)
      onFetched(later, result)
    }
    startCall(current, current.dependencyOn(call), subject, origin, onResult, lateFill ? fill : null)
  }

  startCall(turn, cache, merge(subject, entry), job, (later, result) => {
    if (result === 'hit' || isCancelled(later, job)) done(later, 'done')
    else if (coalesce) shareCall(later, `${call} ${route} ${key}`, fetch, done)
    else fetch(later, done)
  })
}

/** Starts the call unless one with this name is in progress on this replica, like Go's `singleflight`. */
function shareCall(
  turn: StepTurn,
  name: string,
  start: (turn: StepTurn, onResult: Continuation) => void,
  done: Continuation,
): void {
  const { data } = turn.state
  const earlier = lookUp(data.sharedCalls, name)
  const waiters = (earlier ?? (SortedMap.EMPTY as SortedMap<Continuation>)).push(done)
  turn.state.data = { ...data, sharedCalls: put(data.sharedCalls, name, waiters) }
  if (earlier) return
  start(turn, (later, result) => {
    const { sharedCalls } = later.state.data
    later.state.data = { ...later.state.data, sharedCalls: without(sharedCalls, name) }
    for (const waiter of lookUp(sharedCalls, name)?.values() ?? []) waiter(later, result)
  })
}
