// The answer to a “what if?”. A worker computes it once for each edit, ahead of the playhead.
import { useEffect, useLayoutEffect, useMemo } from 'react'
import { create } from 'zustand'
import type { Counterexample } from '../../../impact/counterexample.ts'
import type { WhatIfOutcome } from '../../../impact/whatIf.ts'
import { isSameUpToEnd } from '../../../runs/scripts/situationOf.ts'
import { latestDisabledSafeguardOf } from '../../../session/latestSafeguard.ts'
import { playhead, usePlayback } from '../../../session/playback/playback.ts'
import { useSession } from '../../../session/store.ts'
import type { Run } from '../../../sim/run.ts'
import { createCounterexampleRunner, createWhatIfRunner } from '../../../worker/impactRunner.ts'
import type { WhatIfJob } from '../../../worker/protocol.ts'
import { useAtPlayhead } from '../playback/useFrame.ts'
import { useOwnEditCount } from './statusStore.ts'
import { useJobResult } from './useJobResult.ts'

/** The latest answer, with the run that it describes. The outcome is null if the worker has failed. */
const useAnswer = create<{ readonly run: Run | null; readonly outcome: WhatIfOutcome | null }>()(() => ({
  run: null,
  outcome: null,
}))

/** A run that violates the claim that the answer calls not guaranteed. It is null until the search has found one. */
export const useCounterexample = create<Counterexample | null>()(() => null)

/** Returns the open run and its story's own, or null unless it is a “what if?” in which something has been changed. */
export function useChangedStory(): WhatIfJob | null {
  const pattern = useSession((session) => session.pattern)
  const story = useSession(({ opening }) => opening.whatIf && opening.story)
  const run = useSession((session) => session.run)
  const isOtherRun = useOwnEditCount((count) => count !== null)
  return useMemo(() => {
    // Another design is another pattern, with claims of its own.
    if (!run || !pattern || !story || isOtherRun || run.design !== story.design) return null
    return isSameUpToEnd(run, story, pattern) ? null : { story, run }
  }, [pattern, story, run, isOtherRun])
}

export function useWhatIfAnswer(job: WhatIfJob | null): WhatIfOutcome | 'pending' | null {
  return useAnswer(({ run, outcome }) => job && (run === job.run ? outcome : 'pending'))
}

/** Returns the answer to the open “what if?” while the playhead is at its end. */
export function useFinalAnswer(): WhatIfOutcome | null {
  const job = useChangedStory()
  const outcome = useWhatIfAnswer(job)
  const isOver = useAtPlayhead(({ t }) => job !== null && t >= job.run.until)
  return isOver && outcome !== 'pending' ? outcome : null
}

/** Keeps the answer up to date. It extends the run until the system has settled, and takes along a playhead at its end. */
export function useWhatIfWatch(): void {
  const changed = useChangedStory()
  const job = useWhatIfAnswer(changed) === 'pending' ? changed : null
  const outcome = useJobResult(createWhatIfRunner, job)
  useCounterexampleWatch(changed)
  useEffect(() => {
    const { run, extendRun } = useSession.getState()
    if (outcome === 'pending' || run !== job?.run) return
    const isAtEnd = playhead() >= run.until
    if (outcome) extendRun(outcome.until)
    useAnswer.setState({ run: useSession.getState().run, outcome })
    if (isAtEnd) usePlayback.getState().seekToEnd()
  }, [job, outcome])
}

/** Once an answer has called a claim not guaranteed, looks for a run that violates it, unless a safeguard has the card's button. */
function useCounterexampleWatch(changed: WhatIfJob | null): void {
  const answer = useWhatIfAnswer(changed)
  const unguaranteed = answer !== 'pending' && answer?.unguaranteed
  const claim = useSession((session) => unguaranteed && !latestDisabledSafeguardOf(session) && unguaranteed)
  const run = changed?.run
  // A design's runs are too slow to shrink.
  const job = useMemo(() => (run && claim && !run.design ? { run, claim } : null), [run, claim])
  const found = useJobResult(createCounterexampleRunner, job)
  useLayoutEffect(() => useCounterexample.setState(found === 'pending' ? null : found, true), [found])
}
