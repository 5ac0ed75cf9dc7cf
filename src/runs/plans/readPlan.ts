// Reads a course plan that comes from outside, and checks that each of its parts opens. Nothing is simulated, so a
// program in a saved run is not executed.

import { practiceCards } from '../../practice/cards.ts'
import { unknownName } from '../../sim/interventions/syntax/unknownName.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { LESSON_IDS } from '../links/lessonIds.ts'
import { readLink } from '../links/link.ts'
import * as errorTexts from './errorTexts.ts'
import { partLink } from './partLink.ts'
import type { PlanPart } from './plan.ts'
import { type PlanResult, parsePlanFile } from './planFile.ts'
import { type PartResult, partFromLink } from './savedRun.ts'

const PRACTICE_PATHS = practiceCards.map(({ pattern, id }) => `${pattern}/${id}`)

export async function readPlanFile(text: string): Promise<PlanResult> {
  const parsed = parsePlanFile(text)
  if ('why' in parsed) return parsed
  const parts: PlanPart[] = []
  for (const [index, part] of (await Promise.all(parsed.plan.parts.map(checkPart))).entries()) {
    if ('why' in part) return { why: errorTexts.inPart(index, part.why) }
    parts.push(part)
  }
  return { plan: { ...parsed.plan, parts } }
}

/** Returns the part, with a saved run's link repaired if it was mangled. */
async function checkPart(part: PlanPart): Promise<PartResult<PlanPart>> {
  if (part.kind === 'slide') return part
  if (part.kind === 'lesson') return LESSON_IDS.includes(part.id) ? part : { why: unknownLesson(part.id) }
  if (part.kind === 'practice') {
    const path = `${part.pattern}/${part.id}`
    return PRACTICE_PATHS.includes(path) ? part : { why: unknownPractice(path) }
  }
  if (part.kind !== 'run') {
    const result = await readLink(partLink(part, 'en'))
    return result.ok ? part : result
  }
  const repaired = await partFromLink(part.link)
  const { title, minutes, notes } = part
  return 'why' in repaired ? repaired : { ...repaired, title, minutes, ...(notes && { notes }) }
}

export function unknownLesson(id: string): LocalizedText {
  return unknownName({ en: 'lesson', fr: 'de leçon' }, id, LESSON_IDS)
}

export function unknownPractice(path: string): LocalizedText {
  return unknownName({ en: 'practice', fr: 'd’entraînement' }, path, PRACTICE_PATHS)
}
