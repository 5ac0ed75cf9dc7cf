import { readLessonLink } from '../../../runs/links/lessonLink.ts'
import type { PlanPart } from '../../../runs/plans/plan.ts'
import { unknownPractice } from '../../../runs/plans/readPlan.ts'
import { type PartResult, partFromLink } from '../../../runs/plans/savedRun.ts'
import { walkthroughTitle } from '../../learn/course/navigation.ts'
import { practiceParts } from '../../learn/course/practiceParts.ts'
import { partFromLessonLink } from '../../learn/lesson/lessonParts.ts'

/** Returns the part that a link opens: a lesson, practice, a story from its step, or a run. */
export async function partFromPastedLink(text: string): Promise<PartResult<PlanPart>> {
  const lesson = readLessonLink(text.slice(text.indexOf('#')))
  if (lesson?.practice) {
    const found = practiceParts.find(({ pattern, id }) => pattern === lesson.id && id === lesson.practice?.id)
    return found ?? { why: unknownPractice(`${lesson.id}/${lesson.practice.id}`) }
  }
  if (lesson) return partFromLessonLink(lesson)
  const part = await partFromLink(text)
  return 'why' in part || part.kind !== 'story' ? part : { ...part, title: walkthroughTitle(part.pattern, part) }
}
