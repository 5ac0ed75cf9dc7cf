// The messages between the page and the worker. The page always sends a complete run, and the worker decides how much
// of the previous simulation it can reuse. A fork resumes from a checkpoint.

import type { MarkingJob } from '../marking/jobs.ts'
import type { CodeJob } from '../runs/code/codeJob.ts'
import type { Answer, Check } from '../runs/grading/answer.ts'
import { otherEngineOf } from '../runs/reading/otherEngine.ts'
import { designKey } from '../runs/subjects/designOfRun.ts'
import type { ViolationJob } from '../runs/why/violationJob.ts'
import type { Attempt } from '../search/attempt.ts'
import type { Coverage } from '../sim/coverage.ts'
import { ENGINE, type Run } from '../sim/run.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import type { DesignJob } from '../weakPoints/cases/judgeDesign.ts'
import type { PackedEvents } from './packEvents.ts'

/**
 * True if two runs differ only in their interventions, end time, notes and the layout of their design, so that one
 * simulation can continue as the other. The page and the worker both use this, so they agree on which part of the trace
 * stays valid. An earlier engine that counts as current is no difference.
 */
export function canReuseSimulation(before: Run, after: Run): boolean {
  const identity = ({ interventions: _, until: __, notes: ___, parameters, design, ...otherFields }: Run) =>
    JSON.stringify([Object.entries(otherFields).sort(), Object.entries(parameters).sort(), designKey(design)])
  const normalized = (run: Run) => ({ ...run, engine: otherEngineOf(run) ?? ENGINE })
  return identity(normalized(before)) === identity(normalized(after))
}

/**
 * A message from the page to the simulation worker. A `ticket` is a request's sequence number, and each response
 * carries the ticket of the request that it belongs to.
 */
export type ToWorker =
  /**
   * Fetches the code of these patterns, which may be needed later while offline. A failed fetch is retried when the
   * pattern is needed.
   */
  | { readonly type: 'preload'; readonly patterns: readonly string[] }
  | { readonly type: 'setRun'; readonly ticket: number; readonly run: Run }
  /** Requests the trace again from event `from` on, because the page has evicted it. */
  | { readonly type: 'resimulate'; readonly ticket: number; readonly from: number }
  /** Makes the worker pause once it has sent the first `count` events. */
  | { readonly type: 'setEventLimit'; readonly count: number }
  /** Requests the hash of the whole trace. */
  | { readonly type: 'hash'; readonly ticket: number }
  /** Acknowledges a batch, which allows the worker to send another. */
  | { readonly type: 'ack' }
  /** A liveness check. A worker that does not respond is stuck in an endless loop. */
  | { readonly type: 'ping' }

/** A batch of trace events. */
export interface TraceMessage {
  readonly type: 'trace'
  readonly ticket: number
  /** The id of the first of `events`. */
  readonly from: number
  /** The index from which earlier events must be discarded: 0 for a new simulation. Null if they all stay valid. */
  readonly forkIndex: number | null
  readonly events: PackedEvents
  /** The furthest time simulated so far. `done` is true if that is the end of the run. */
  readonly frontierUs: number
  readonly done: boolean
  /** The statechart transitions taken up to `frontierUs`. */
  readonly coverage: Coverage
}

export type FromWorker =
  | TraceMessage
  | { readonly type: 'hash'; readonly ticket: number; readonly hash: string }
  /** The run cannot be simulated at all. */
  | { readonly type: 'error'; readonly ticket: number; readonly error: LocalizedText }
  /** The response to a ping. The worker also sends one unprompted as soon as its code has loaded. */
  | { readonly type: 'pong' }

/** A question about a run's faults up to `t` (µs). */
export interface ImpactJob {
  readonly run: Run
  readonly t: number
}

/** A run, and the version of it that a “what if?” or a setting has made. */
export interface WhatIfJob {
  readonly story: Run
  readonly run: Run
  /** The words for that setting. */
  readonly setting?: LocalizedText
}

/** A run, and the id of a claim that it does not guarantee. */
export interface CounterexampleJob {
  readonly run: Run
  readonly claim: string
}

/** A job for a worker that searches, grades, marks or explains. Such a worker is sent one job at a time. */
export type ToJobWorker =
  | { readonly type: 'attempt'; readonly attempt: Attempt }
  | { readonly type: 'grade'; readonly answer: Answer }
  | { readonly type: 'checkSeed'; readonly run: Run }
  | { readonly type: 'mark'; readonly job: MarkingJob }
  | { readonly type: 'judgeDesign'; readonly job: DesignJob }
  | { readonly type: 'testViolation'; readonly job: ViolationJob }
  | { readonly type: 'findNextStep'; readonly job: ImpactJob }
  | { readonly type: 'describeWhatIf'; readonly job: WhatIfJob }
  | { readonly type: 'findCounterexample'; readonly job: CounterexampleJob }
  | { readonly type: 'findCode'; readonly job: CodeJob }

/** Every job ends with `result` or `failed`. Before that, a `grade` job sends each `check`, in order. */
export type FromJobWorker<Result = unknown> =
  | { readonly type: 'check'; readonly check: Check }
  | { readonly type: 'result'; readonly result: Result }
  | { readonly type: 'failed'; readonly error: string }
  | { readonly type: 'pong' }
