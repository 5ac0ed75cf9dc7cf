// Says whether the teacher's attempt has solved the challenge or task. Only a solution is given in detail.
import type { AttemptReview } from '../../../runs/judging/reviewAttempt.ts'
import { AttemptOutcome } from '../../learn/challenges/AttemptOutcome.tsx'
import css from './Slides.module.css'

export function ProjectedOutcome({ review }: { readonly review: AttemptReview | null }) {
  return (
    <div role="status" className={css.outcome}>
      {review && (
        <AttemptOutcome
          review={review.outcome === 'solved' ? review : { ...review, checklist: [], explanation: null }}
        />
      )}
    </div>
  )
}
