// Makes a plan's part of a lesson or of one of its sections. Only the lesson's text lists those, so this needs a browser.

import { catalogue } from '../../../patterns/catalogue.ts'
import { findLessonId, type LessonRef } from '../../../runs/links/lessonLink.ts'
import { inPart } from '../../../runs/plans/errorTexts.ts'
import { lessonIdOf } from '../../../runs/plans/partLink.ts'
import { type LessonPart, PLAN_LIMITS, type PlanContent } from '../../../runs/plans/plan.ts'
import type { PlanResult } from '../../../runs/plans/planFile.ts'
import { readPlanFile, unknownLesson } from '../../../runs/plans/readPlan.ts'
import type { PartResult } from '../../../runs/plans/savedRun.ts'
import { unknownName } from '../../../sim/interventions/syntax/unknownName.ts'
import type { Language, LocalizedText } from '../../../text/localizedText.ts'
import { inBoth } from '../../../text/sentences.ts'
import { type LessonCard, listLessons } from './lessonList.ts'
import { lessonLoader } from './lessonLoader.ts'
import { findSectionAbout, type ParsedLesson, parseLesson } from './renderLesson.tsx'
import { lessonTexts } from './texts.ts'

const LESSON_NOT_LOADED = inBoth((lang) => lessonTexts[lang].failed)

const MINUTES = { lesson: 15, section: 5 }

export interface LessonSection {
  readonly id: string
  readonly title: LocalizedText
}

async function loadLesson(id: string, language: Language): Promise<ParsedLesson> {
  return parseLesson((await lessonLoader(id, language)?.()) ?? '')
}

/** Subsections count too. Rejects if the lesson cannot be fetched. */
export async function loadSections(lessonId: string): Promise<readonly LessonSection[]> {
  const [english, french] = await Promise.all([loadLesson(lessonId, 'en'), loadLesson(lessonId, 'fr')])
  const frenchHeadings = french.body.querySelectorAll('h2, h3')
  return [...english.body.querySelectorAll('h2, h3')].map(({ id, textContent: en }, index) => ({
    id,
    title: { en, fr: frenchHeadings[index]?.textContent ?? en },
  }))
}

export function toLessonPart({ id, title }: LessonCard, section?: LessonSection): LessonPart {
  if (!section) return { kind: 'lesson', id, title, minutes: MINUTES.lesson }
  const joined = inBoth((lang) => `${title[lang]} · ${section.title[lang]}`)
  const isShort = Math.max(joined.en.length, joined.fr.length) <= PLAN_LIMITS.title
  return { kind: 'lesson', id, section: section.id, title: isShort ? joined : section.title, minutes: MINUTES.section }
}

/** The part starts where the link leads. That link may name a situation, instead of a section. */
export async function partFromLessonLink(link: LessonRef): Promise<PartResult<LessonPart>> {
  const card = listLessons(catalogue).find(({ id }) => id === (findLessonId(link.id) ?? link.id))
  if (!card) return { why: unknownLesson(link.id) }
  if (link.section === null) return toLessonPart(card)
  const sections = await loadSections(card.id)
  const findSection = (wanted: string | null | undefined) => sections.find(({ id }) => id === wanted)
  const section =
    findSection(link.section) ?? findSection(findSectionAbout(await loadLesson(card.id, 'en'), link.section))
  return toLessonPart(card, section)
}

/** Like `readPlanFile`, but also checks the lessons' sections, since a file may have been written by hand. */
export async function readPlanFileWithSections(text: string): Promise<PlanResult> {
  const result = await readPlanFile(text)
  const why = 'plan' in result && (await findUnknownSection(result.plan).catch(() => LESSON_NOT_LOADED))
  return why ? { why } : result
}

/** Returns the reason to refuse a plan that names a section which its lesson lacks, or null. */
async function findUnknownSection({ parts }: PlanContent): Promise<LocalizedText | null> {
  for (const [index, part] of parts.entries()) {
    if (part.kind !== 'lesson' || part.section === undefined) continue
    const ids = (await loadSections(lessonIdOf(part))).map(({ id }) => id)
    if (!ids.includes(part.section))
      return inPart(index, unknownName({ en: 'section', fr: 'de section' }, part.section, ids))
  }
  return null
}
