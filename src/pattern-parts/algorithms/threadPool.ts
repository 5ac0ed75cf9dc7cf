// A thread pool with a bounded queue, following java.util.concurrent.ThreadPoolExecutor. Jobs take the core threads
// first, then wait in the queue. Only when the queue is full does the pool grow to its maximum size, and after that
// jobs are rejected.
// Simplified: an extra thread ends as soon as the queue is empty (a `keepAliveTime` of 0).

export interface Pool<Job> {
  readonly running: readonly Job[]
  readonly waiting: readonly Job[]
}

interface PoolLimits {
  readonly coreSize: number
  readonly queueSize: number
  /** Default: `coreSize`. */
  readonly maxSize?: number
  /** Rejects jobs while this many are waiting, even if the queue has room (Hystrix's `queueSizeRejectionThreshold`). */
  readonly rejectionThreshold?: number
}

export type Admission = 'run' | 'wait' | 'reject'

/** Decides what becomes of a new job, from the numbers of jobs that are running and waiting. */
export function admit(running: number, waiting: number, limits: PoolLimits): Admission {
  const { coreSize, queueSize, maxSize = coreSize, rejectionThreshold = Number.POSITIVE_INFINITY } = limits
  if (waiting >= rejectionThreshold) return 'reject'
  if (running < coreSize) return 'run'
  if (waiting < queueSize) return 'wait'
  return running < maxSize ? 'run' : 'reject'
}

/** Returns the pool with the job running or queued, or null if the job is rejected. */
export function submit<Job>({ running, waiting }: Pool<Job>, job: Job, limits: PoolLimits): Pool<Job> | null {
  const decision = admit(running.length, waiting.length, limits)
  if (decision === 'reject') return null
  return decision === 'run' ? { running: [...running, job], waiting } : { running, waiting: [...waiting, job] }
}

/** Removes a job. If it was running, the oldest waiting job takes its thread and is returned as `next`. */
export function removeJob<Job>(
  { running, waiting }: Pool<Job>,
  job: Job,
): Pool<Job> & { readonly next: Job | undefined } {
  const stillRunning = running.filter((other) => other !== job)
  const [next, ...rest] = waiting
  if (stillRunning.length === running.length || next === undefined)
    return { running: stillRunning, waiting: waiting.filter((other) => other !== job), next: undefined }
  return { running: [...stillRunning, next], waiting: rest, next }
}
