// Reads a course plan that comes from outside, and checks that each of its parts opens. Nothing is simulated, so a
// program in a saved run is not executed.
import { practiceCards } from '../../practice/cards.ts'
import { unknownName } from '../../sim/interventions/syntax/unknownName.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { readLink } from '../links/link.ts'
import * as errorTexts from './errorTexts.ts'
import { partLink } from './partLink.ts'
import type { PlanPart } from './plan.ts'
import { type PlanResult, parsePlanFile } from './planFile.ts'
import { partFromLink } from './savedRun.ts'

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
async function checkPart(part: PlanPart): Promise<PlanPart | { readonly why: LocalizedText }> {
  if (part.kind === 'practice') {
    const paths = practiceCards.map(({ pattern, id }) => `${pattern}/${id}`)
    const path = `${part.pattern}/${part.id}`
    return paths.includes(path) ? part : { why: unknownName({ en: 'practice', fr: 'd’entraînement' }, path, paths) }
  }
  if (part.kind !== 'run') {
    const result = await readLink(partLink(part, 'en'))
    return result.ok ? part : result
  }
  const repaired = await partFromLink(part.link)
  const { title, minutes, notes } = part
  return 'why' in repaired ? repaired : { ...repaired, title, minutes, ...(notes && { notes }) }
}
