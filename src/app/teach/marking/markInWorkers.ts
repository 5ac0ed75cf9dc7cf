import type { Round } from '../../../marking/gradeAll.ts'
import { type MarkingOptions, type Marks, markClass } from '../../../marking/marks.ts'
import type { Submission } from '../../../marking/reading/submission.ts'
import type { Runner } from '../../../runs/workers/workerPool.ts'
import { createGraderPool, createLinkPool } from '../../../worker/markingPools.ts'

export type Phase = 'reading' | Round

export interface WorkerOptions extends Pick<MarkingOptions, 'assigned' | 'knownGrades' | 'kept' | 'onRows'> {
  /** Terminates the workers. The promise then rejects or never settles. */
  readonly signal: AbortSignal
  onPhase(phase: Phase): void
}

/** Each worker loads its own copy of the code, so more would cost memory for little gain. */
const MAX_WORKERS = 4

/** Marks a class as `verify` does, in Web Workers. */
export function markInWorkers(
  submissions: readonly Submission[],
  { signal, onPhase, ...options }: WorkerOptions,
): Promise<Marks> {
  const size = Math.min(MAX_WORKERS, navigator.hardwareConcurrency || 1)

  function startPhase<Job, Result>(phase: Phase, pool: Runner<Job, Result>): Runner<Job, Result> {
    signal.throwIfAborted()
    signal.addEventListener('abort', pool.close)
    onPhase(phase)
    return pool
  }

  return markClass(submissions, {
    ...options,
    startWorkers: (_, round) => startPhase(round, createLinkPool(size)),
    startGraders: (attempt) => startPhase(attempt, createGraderPool(size)),
  })
}
