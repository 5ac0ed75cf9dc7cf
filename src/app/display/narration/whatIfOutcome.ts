// What a “what if?” has changed in its story's run. A worker compares the two after each edit, ahead of the playhead.
import { useEffect, useMemo, useState } from 'react'
import type { WhatIfOutcome } from '../../../impact/whatIf.ts'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { isSameUpToEnd } from '../../../runs/situationOf.ts'
import { playhead, usePlayback } from '../../../session/playback/playback.ts'
import { useSession } from '../../../session/store.ts'
import { createWhatIfRunner } from '../../../worker/impactRunner.ts'
import type { WhatIfJob } from '../../../worker/protocol.ts'
import { createJobSlot } from '../status/jobSlot.ts'

/** Returns the open run and its story's own, or null unless it is a “what if?” in which something has been changed. */
export function useChangedStory(pattern: Pattern): WhatIfJob | null {
  const story = useSession(({ opening }) => opening.whatIf?.story)
  const run = useSession((session) => session.run)
  return useMemo(() => {
    // Another design is another pattern, with claims of its own.
    if (!run || !story || run.design !== story.design) return null
    return isSameUpToEnd(run, story, pattern) ? null : { story, run }
  }, [pattern, story, run])
}

/** The answer to a “what if?”. It first extends the run until the system has settled, and takes along a playhead at its end. */
export function useSettledOutcome(job: WhatIfJob | null): WhatIfOutcome | 'pending' | null {
  const outcome = useWhatIfOutcome(job)
  const until = job && outcome && outcome !== 'pending' && outcome.until > job.run.until ? outcome.until : null
  useEffect(() => {
    const { run, extendRun } = useSession.getState()
    if (until === null || run !== job?.run) return
    const isAtEnd = playhead() >= run.until
    extendRun(until)
    if (isAtEnd) usePlayback.getState().seekToEnd()
  }, [job, until])
  return until === null ? outcome : 'pending'
}

/** Returns null if there is no job, or if the worker has failed. A job that is replaced within `delayMs` never starts. */
export function useWhatIfOutcome(job: WhatIfJob | null, delayMs = 0): WhatIfOutcome | 'pending' | null {
  const [slot] = useState(() => createJobSlot(createWhatIfRunner()))
  const [answer, setAnswer] = useState<{ readonly job: WhatIfJob; readonly outcome: WhatIfOutcome | null }>()
  useEffect(() => {
    if (!job) return
    const publish = (outcome: WhatIfOutcome | null) => setAnswer({ job, outcome })
    const timer = setTimeout(() => slot.start(job, publish, () => publish(null)), delayMs)
    return () => clearTimeout(timer)
  }, [slot, job, delayMs])
  useEffect(() => slot.close, [slot])
  if (!job) return null
  return answer?.job === job ? answer.outcome : 'pending'
}
