// The teacher's attempt at a projected challenge or task. It is judged and revealed as in the lab.
import type { Challenge } from '../../../pattern-api/challenge.ts'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import type { AttemptReview } from '../../../runs/judging/reviewAttempt.ts'
import type { Run } from '../../../sim/run.ts'
import { useReveal } from '../../learn/challenges/useReveal.ts'
import { useReview } from '../../learn/challenges/useReview.ts'

export interface Attempt {
  readonly challenge: Challenge
  /** Null until something has been tried and judged. */
  readonly review: AttemptReview | null
  readonly isRevealed: boolean
}

export function useAttempt(challenge: Challenge, pattern: Pattern, run: Run): Attempt {
  const status = useReview(challenge, pattern, run)
  const review = typeof status === 'string' ? null : status
  const isRevealed = useReveal(review, run)
  return { challenge, review: review?.outcome === 'empty' ? null : review, isRevealed }
}
