// What a plan's quiz and its Moodle file draw on, and the quiz's link. The quiz itself is in teach/quiz/.
import type { Plan, PracticePart, StoryPart } from '../../../runs/plans/plan.ts'
import { QUIZ_LINK } from '../../../session/navigation/router.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { openingStory } from './openingStory.ts'

export const QUIZ_TITLE = { en: 'Test yourself', fr: 'Testez-vous' }

export type QuizPart = StoryPart | PracticePart

export function quizPartKey(part: QuizPart): string {
  const key = `${part.kind}:${part.pattern}/${part.id}`
  return part.kind === 'story' && part.step ? `${key}/${part.step}` : key
}

/**
 * Returns the plan's practice, its stories and the predictions that open its activities. A chapter's extras count. Only a
 * story can be there twice, from different steps.
 */
export function quizParts({ parts, extras = [] }: Pick<Plan, 'parts' | 'extras'>): readonly QuizPart[] {
  const asking = [...parts, ...extras].flatMap((part) => (part.kind === 'practice' ? part : (openingStory(part) ?? [])))
  const keys = asking.map(quizPartKey)
  return asking.filter((part, index) => keys.indexOf(quizPartKey(part)) === index)
}

/** A chapter's questions cover all of it, even if the plan is only one of its two classes. */
export function quizSubject({ title, chapterName }: Pick<Plan, 'title' | 'chapterName'>): LocalizedText {
  return chapterName ?? title
}

export function hasQuiz(plan: Plan): boolean {
  return quizParts(plan).length > 0
}

/** Like the plan's own address, it only works in this browser unless the plan is built in or hosted. */
export function quizLink({ id, hosted }: Pick<Plan, 'id' | 'hosted'>): string {
  return hosted ? `${QUIZ_LINK}?name=${hosted.name}` : `${QUIZ_LINK}/${id}`
}
