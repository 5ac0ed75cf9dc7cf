import { BLANK_PAGE, BLANK_PAGE_LINK } from '../../exercises/blank-page/card.ts'
import type { ExerciseCard } from '../../exercises/exercise.ts'

/** Opens an exercise with the learner's draft. The blank page's short link also restores their workload. */
export function exerciseLink({ id, pattern }: Pick<ExerciseCard, 'id' | 'pattern'>): string {
  return id === BLANK_PAGE.id ? BLANK_PAGE_LINK : `#/${pattern}?exercise=${id}`
}
