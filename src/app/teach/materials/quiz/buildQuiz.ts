import { findPracticeCard } from '../../../../practice/cards.ts'
import { loadPractice } from '../../../../practice/findQuestion.ts'
import type { Question } from '../../../../practice/question.ts'
import type { PracticePart } from '../../../../runs/plans/plan.ts'
import type { Language } from '../../../../text/localizedText.ts'
import { keepEarliestStarts } from '../../../learn/course/keepEarliestStarts.ts'
import { quizParts, quizSubject } from '../../../learn/course/quiz.ts'
import type { QuizCategory } from '../../moodle/moodleXml.ts'
import { drawVersions } from '../../practice/drawVersions.ts'
import { toCategories } from '../../practice/moodleBank.ts'
import { type JobControl, mapInTurn } from '../job.ts'
import type { ExportEnvironment, MaterialSource } from '../source.ts'
import { storyQuestions } from './storyQuestions.ts'
import { quizTexts } from './texts.ts'

/** Enough for neighbours to get different questions, without making the file much larger. */
const PRACTICE_VERSIONS = 5

/** Returns a category for each story, and the categories of each kind of practice under one of its own. */
export async function buildQuiz(
  source: MaterialSource,
  environment: ExportEnvironment,
  control: JobControl,
): Promise<QuizCategory[]> {
  const { lang } = environment
  const parentPath = 'parts' in source ? ['Faultline', quizSubject(source)[lang]] : ['Faultline']
  const parts = 'parts' in source ? await keepEarliestStarts(quizParts(source)) : [source]
  const categories = await mapInTurn(parts, control, async (part, _, partControl): Promise<QuizCategory[]> => {
    const path = [...parentPath, part.title[lang]]
    if (part.kind === 'practice') return practiceCategories(part, path, lang)
    const questions = await storyQuestions(part, environment, partControl)
    return [{ path, description: quizTexts[lang].categoryHelp, questions }]
  })
  return categories.flat()
}

async function practiceCategories(
  part: PracticePart,
  path: readonly string[],
  lang: Language,
): Promise<QuizCategory[]> {
  const card = findPracticeCard(part.pattern, part.id)
  if (!card) throw new Error(`There is no practice ${part.pattern}/${part.id}.`)
  const practice = await loadPractice(card)
  const questions: Question[] = []
  for await (const version of drawVersions(practice, PRACTICE_VERSIONS)) questions.push(...version)
  return toCategories(practice, questions, lang, path)
}
