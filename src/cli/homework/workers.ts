// The threads on which `verify` and `grade` mark a class.
import type { MarkingOptions } from '../../marking/marks.ts'
import { type Io, printToStderr } from '../io.ts'
import { createGraderPool } from '../threads/graders.ts'
import { createThreadPool, MIN_JOBS_PER_THREAD } from '../threads/pool.ts'
import { COUNTED, secondAttempts } from './texts.ts'

export function workersFor(io: Io): Omit<MarkingOptions, 'assigned'> {
  return {
    startWorkers: (count, round) =>
      // A long replay is worth a thread of its own, so inflate the count from which the pool derives its size.
      createThreadPool('verifyLink', round === 'long' ? count * MIN_JOBS_PER_THREAD : count, io.cores),
    startGraders(attempt) {
      if (attempt === 'second') printToStderr(io, secondAttempts)
      return createGraderPool(io.cores)
    },
    onProgress: (done, total, round) =>
      io.progress?.(done < total ? `${done} / ${total} ${COUNTED[round][io.language]}` : ''),
  }
}
