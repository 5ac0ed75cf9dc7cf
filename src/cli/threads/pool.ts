// Runs jobs on all cores. A job depends only on its input, so it does not matter which thread runs it, or when.
import { Worker } from 'node:worker_threads'
import { createPool, type Runner } from '../../runs/workers/workerPool.ts'
import { type InputOf, type Job, type JobName, type OutputOf, runJob } from './jobs.ts'
import { createThreadRunner } from './threadRunner.ts'

/**
 * Use at most one thread per this many jobs, because starting a thread takes about as long as this many simulations.
 */
export const MIN_JOBS_PER_THREAD = 10

/** Creates a pool for about `count` jobs of one kind, on up to `cores` threads. */
export function createThreadPool<Name extends JobName>(
  name: Name,
  count: number,
  cores = 1,
): Runner<InputOf<Name>, OutputOf<Name>> {
  const threads = Math.min(cores, Math.floor(count / MIN_JOBS_PER_THREAD))
  const pool = threads < 2 ? createPool(1, createMainThreadRunner) : createPool(threads, createWorkerRunner)
  return { run: (input) => pool.run({ name, input }) as Promise<OutputOf<Name>>, close: pool.close }
}

/** Returns a promise of the job's result for each input, in input order. */
export function runAll<Name extends JobName>(
  name: Name,
  inputs: readonly InputOf<Name>[],
  cores = 1,
): Promise<OutputOf<Name>>[] {
  const pool = createThreadPool(name, inputs.length, cores)
  const results = inputs.map((input) => pool.run(input))
  void Promise.allSettled(results).then(pool.close)
  return results
}

function createMainThreadRunner(): Runner<Job, unknown> {
  return { run: runJob, close: () => {} }
}

/**
 * Creates a runner that sends its jobs to one worker thread. It falls back to the main thread if the worker fails to
 * start, crashes or exits. A job that throws also crashes the worker, so it runs again on the main thread.
 */
function createWorkerRunner(): Runner<Job, unknown> {
  const thread = createThreadRunner(startThread)
  let isBroken = false
  return {
    close: thread.close,
    async run(job) {
      if (isBroken) return runJob(job)
      try {
        return await thread.run(job)
      } catch {
        isBroken = true
        return runJob(job)
      }
    },
  }
}

// Starts a worker thread. build/threads.ts finds this exact `new URL(…)` expression and points it at the built file.
export function startThread(): Worker {
  return new Worker(new URL('./thread.ts', import.meta.url))
}
