// Spreads jobs over workers, be they Node's threads or the browser's: each runs one at a time, the rest wait in order.

/** Runs jobs until it is closed. A pool is one, and so is each of its workers. */
export interface Runner<Job, Result> {
  run(job: Job): Promise<Result>
  /** Jobs that are not finished by then may never settle. */
  close(): void
}

/** Workers are started as jobs come, `size` at most. */
export function createPool<Job, Result>(size: number, start: () => Runner<Job, Result>): Runner<Job, Result> {
  type Worker = Runner<Job, Result>
  const all: Worker[] = []
  const idle: Worker[] = []
  const waiting: ((worker: Worker) => void)[] = []
  let isClosed = false

  function take(): Worker | Promise<Worker> {
    if (idle.length > 0 || all.length >= size) return idle.pop() ?? new Promise((resolve) => waiting.push(resolve))
    const worker = start()
    all.push(worker)
    return worker
  }

  return {
    async run(job) {
      if (isClosed) throw new Error('The pool is closed.')
      const worker = await take()
      try {
        return await worker.run(job)
      } finally {
        const next = waiting.shift()
        if (next) next(worker)
        else idle.push(worker)
      }
    },
    close() {
      isClosed = true
      waiting.length = 0
      for (const worker of all) worker.close()
    },
  }
}
