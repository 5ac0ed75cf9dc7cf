import { useEffect, useState } from 'react'
import type { Runner } from '../../../runs/workers/workerPool.ts'
import { createJobSlot } from './jobSlot.ts'

/** Returns null if there is no job, or if the worker has failed. A job that is replaced within `delayMs` never starts. */
export function useJobResult<Job extends object, Result>(
  createRunner: () => Runner<Job, Result>,
  job: Job | null,
  delayMs = 0,
): Result | 'pending' | null {
  const [slot] = useState(() => createJobSlot(createRunner()))
  const [answer, setAnswer] = useState<{ readonly job: Job; readonly result: Result | null }>()
  useEffect(() => {
    if (!job) return
    const publish = (result: Result | null) => setAnswer({ job, result })
    const timer = setTimeout(() => slot.start(job, publish, () => publish(null)), delayMs)
    return () => {
      clearTimeout(timer)
      // An abandoned job would take processor time from the next answer. An idle worker stays.
      if (slot.job()) slot.close()
    }
  }, [slot, job, delayMs])
  useEffect(() => slot.close, [slot])
  if (!job) return null
  return answer?.job === job ? answer.result : 'pending'
}
