import type { Card } from '../../../pattern-api/definePattern.ts'
import { type LinkedPart, untranslated } from '../../../runs/plans/plan.ts'
import { cardOfPart } from '../../learn/cards/cards.ts'
import { listLessons } from '../../learn/lesson/lessonList.ts'

/** Returns the card of the part's lesson or pattern. A lesson from a later version is named by its id. */
export function subjectOfPart(part: LinkedPart, catalogue: readonly Card[]): Pick<Card, 'id' | 'title'> {
  if (part.kind !== 'lesson') return cardOfPart(part, catalogue)
  return listLessons(catalogue).find(({ id }) => id === part.id) ?? { id: part.id, title: untranslated(part.id) }
}
