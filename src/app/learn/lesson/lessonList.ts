// Lists every lesson, and says where its files are. The page, the build and the tests all use it.
import type { Card, PatternPart } from '../../../pattern-api/definePattern.ts'
import { card as primer } from '../../../patterns/primer/content/card.ts'
import { findLessonId, patternOfLesson } from '../../../runs/links/lessonLink.ts'
import { guides } from '../guides/guides.ts'

export type LessonCard = Pick<Card, 'id' | 'title' | 'summary'>

/** Returns a pattern's lesson, and those of its parts that have one. */
export function lessonsOf<C extends Pick<Card, 'id' | 'parts'>>(card: C): readonly (C | PatternPart)[] {
  return [card, ...(card.parts ?? []).filter(({ id }) => findLessonId(id) === id)]
}

export function listLessons(catalogue: readonly Card[]): readonly LessonCard[] {
  return [...[primer, ...catalogue].flatMap((card) => lessonsOf(card)), ...guides]
}

/** Returns the path, from `src/`, of the folder that has a lesson's Markdown and its checks. */
export function lessonFolder(id: string): string {
  const pattern = patternOfLesson(id)
  if (pattern === undefined) return `app/learn/guides/${id}`
  return pattern === id ? `patterns/${id}/content` : `patterns/${pattern}/content/${id}`
}
