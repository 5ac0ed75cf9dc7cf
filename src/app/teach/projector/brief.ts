// What a part of a course plan asks the class to do. The projector and the printed slides show the same text.

import { setupOf } from '../../../exercises/exercise.ts'
import { loadAnyExercise } from '../../../exercises/registry.ts'
import { findChallenge } from '../../../pattern-api/challenge.ts'
import { loadPattern } from '../../../patterns/loadPattern.ts'
import { readLink } from '../../../runs/links/link.ts'
import { lessonIdOf } from '../../../runs/plans/partLink.ts'
import { type LessonPart, listPoints, type PlanPart } from '../../../runs/plans/plan.ts'
import { situationOf } from '../../../runs/scripts/situationOf.ts'
import { DESIGN_ID } from '../../../runs/subjects/designOfRun.ts'
import type { Language } from '../../../text/localizedText.ts'
import { stripBackticks, stripMarkup } from '../../../text/markup.ts'
import { firstParagraphOf } from '../../learn/lesson/firstParagraph.ts'
import { listLessons } from '../../learn/lesson/lessonList.ts'

export interface Brief {
  readonly paragraphs: readonly string[]
  /** A design challenge's objectives and budget, and what to hand in. */
  readonly goals?: readonly string[]
  /** What to look for in a saved run that is a built-in situation. */
  readonly explanation?: string
}

const PRACTICE_BRIEF = {
  en: 'Open the link, and work out one question of each case by hand. Everyone gets different questions.',
  fr: 'Ouvrez le lien, et résolvez à la main une question de chaque cas. Chacun reçoit des questions différentes.',
}

const HAND_IN = {
  en: 'Hand in your solution’s link, with an explanation',
  fr: 'Rendez le lien de votre solution, avec une explication',
}

/** A saved run without instructions is only there to be watched. */
export function asksForWork(part: PlanPart, brief: Brief | null): boolean {
  return part.kind !== 'run' || Boolean(brief?.paragraphs.length)
}

/** A story has no paragraphs, and nor has a saved run without a note. Those of a slide are its points. */
export async function loadBrief(part: PlanPart, lang: Language, loadLesson = downloadLesson): Promise<Brief> {
  switch (part.kind) {
    case 'story':
      return { paragraphs: [] }
    case 'slide':
      return { paragraphs: listPoints(part.points?.[lang]) }
    case 'lesson':
      return { paragraphs: await loadLessonBrief(part, lang, loadLesson) }
    case 'task':
      return { paragraphs: part.instructions[lang].split(/\n+/) }
    case 'checkedTask':
    case 'challenge':
      return loadChallengeBrief(part.pattern, part.id, lang)
    case 'practice':
      return { paragraphs: [PRACTICE_BRIEF[lang]] }
    case 'exercise': {
      const exercise = await loadAnyExercise(part.id)
      return { paragraphs: exercise ? setupOf(exercise).task.map((paragraph) => stripBackticks(paragraph[lang])) : [] }
    }
    case 'run':
      return loadRunBrief(part.link, lang)
  }
}

/** Returns a lesson's HTML. It needs the bundler, so the video recorder has its own. */
async function downloadLesson(id: string, lang: Language): Promise<string> {
  const { lessonLoader } = await import('../../learn/lesson/lessonLoader.ts')
  return (await lessonLoader(id, lang)?.()) ?? ''
}

/** Returns a lesson's summary, or a section's first paragraph. */
async function loadLessonBrief(
  part: LessonPart,
  lang: Language,
  loadLesson: typeof downloadLesson,
): Promise<readonly string[]> {
  if (part.section) return listPoints(firstParagraphOf(await loadLesson(lessonIdOf(part), lang), part.section))
  const { catalogue } = await import('../../../patterns/catalogue.ts')
  const card = listLessons(catalogue).find(({ id }) => id === lessonIdOf(part))
  return card ? [card.summary[lang]] : []
}

async function loadRunBrief(hash: string, lang: Language): Promise<Brief> {
  const link = await readLink(hash)
  if (!link.ok) return { paragraphs: [] }
  const { run } = link
  if (run.challenge) return loadChallengeBrief(run.pattern, run.challenge, lang)
  const note = run.notes?.find(({ at }) => at === undefined)
  if (note) return { paragraphs: note.text.split(/\n+/) }
  const pattern = await loadPattern(run.pattern)
  const situation = pattern && situationOf(run, pattern)
  return { paragraphs: [], ...(situation && { explanation: stripMarkup(situation.summary[lang]) }) }
}

async function loadChallengeBrief(pattern: string, id: string, lang: Language): Promise<Brief> {
  if (pattern === DESIGN_ID) {
    const challenge = (await import('../../design/challenges/goals.ts')).describeDesignChallenge(id, lang)
    if (!challenge) return { paragraphs: [] }
    // The repair of an outage has no solution link.
    return { paragraphs: [challenge.task], goals: [...challenge.goals, ...(challenge.isOutage ? [] : [HAND_IN[lang]])] }
  }
  const challenge = findChallenge(await loadPattern(pattern), id)
  return { paragraphs: challenge ? [challenge.task[lang]] : [] }
}
