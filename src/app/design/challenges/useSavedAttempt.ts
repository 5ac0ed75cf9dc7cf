import { useMemo } from 'react'
import { attemptRun } from '../../../designer/challenges/attemptRun.ts'
import type { DesignChallenge } from '../../../designer/challenges/challenge.ts'
import { browser } from '../../../session/navigation/browser.ts'
import { PRIVATE_RUN_HASH } from '../../../session/navigation/privateRun.ts'
import type { DesignDocument } from '../../../sim/run.ts'
import { useMyDesigns } from '../saved/designStore.ts'
import { isSameWork, type SavedDesign } from '../saved/savedDesign.ts'

/** Returns the latest attempt at a challenge while its starting design is open, except in a teacher's replay. */
export function useSavedAttempt(challenge: DesignChallenge | undefined, open: DesignDocument): SavedDesign | undefined {
  const saved = useMyDesigns(({ designs }) => designs)
  const start = useMemo(() => challenge && attemptRun(challenge).design, [challenge])
  if (!start || browser.hash() === PRIVATE_RUN_HASH) return undefined
  const isStart = (design: DesignDocument) => isSameWork({ design }, { design: start })
  return isStart(open) ? saved.find((work) => work.challenge === challenge?.id && !isStart(work.design)) : undefined
}
