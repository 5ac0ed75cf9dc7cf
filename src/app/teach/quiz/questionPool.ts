// Lists every question that a plan's quiz may ask, without simulating anything.

import type { Pattern } from '../../../pattern-api/definePattern.ts'
import type { Question, Walkthrough } from '../../../pattern-api/walkthrough.ts'
import { findPracticeCard } from '../../../practice/cards.ts'
import { loadPractice, type Practice } from '../../../practice/findQuestion.ts'
import { firstStepOf } from '../../../runs/plans/firstStep.ts'
import type { PracticePart, StoryPart } from '../../../runs/plans/plan.ts'
import { caseKey, type ProgressKey, questionKey } from '../../../runs/progress/progress.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { keepEarliestStarts } from '../../learn/course/keepEarliestStarts.ts'
import type { QuizPart } from '../../learn/course/quiz.ts'
import { loadStory } from '../stills/playStory.ts'

export interface PracticeItem {
  readonly key: ProgressKey
  readonly part: PracticePart
  readonly practice: Practice
  readonly caseId: string
  /** It can give the answer away, so only the score shows it. */
  readonly caseTitle: LocalizedText
}

export interface PredictionItem {
  readonly key: ProgressKey
  readonly part: StoryPart
  readonly pattern: Pattern
  readonly walkthrough: Walkthrough
  /** The index of the step that asks the question. */
  readonly step: number
  readonly question: Question
}

/** One case of a kind of practice, or one question of a story. */
export type QuizItem = PracticeItem | PredictionItem

export const isPractice = (item: QuizItem): item is PracticeItem => item.part.kind === 'practice'

export const topicOf = (item: QuizItem) => (isPractice(item) ? item.practice : item).pattern.card

/** The items are in the order of the parts. Rejects if a part cannot be fetched. */
export async function loadPool(parts: readonly QuizPart[]): Promise<readonly QuizItem[]> {
  const lists = (await keepEarliestStarts(parts)).map((part) =>
    part.kind === 'story' ? loadPredictions(part) : loadCases(part),
  )
  return (await Promise.all(lists)).flat()
}

async function loadCases(part: PracticePart): Promise<readonly PracticeItem[]> {
  const card = findPracticeCard(part.pattern, part.id)
  if (!card) return []
  const practice = await loadPractice(card)
  return card.cases.map(({ id, title }) => ({
    key: caseKey(part.pattern, part.id, id),
    part,
    practice,
    caseId: id,
    caseTitle: title,
  }))
}

/** A question for discussion has no right answer, so it is left out. */
async function loadPredictions(part: StoryPart): Promise<readonly PredictionItem[]> {
  const { pattern, walkthrough } = await loadStory(part)
  const firstStep = firstStepOf(walkthrough, part)
  return walkthrough.steps.flatMap(({ id: stepId, question }, step) =>
    step >= firstStep && question?.answers.some(({ right }) => right !== undefined)
      ? { key: questionKey(part.pattern, part.id, stepId), part, pattern, walkthrough, step, question }
      : [],
  )
}
