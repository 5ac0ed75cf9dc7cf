// Tells the link of an assignment, as the teacher set it, from a student's attempt at it.
import { findChallenge } from '../pattern-api/challenge.ts'
import type { Pattern } from '../pattern-api/definePattern.ts'
import { challengeRun } from '../pattern-api/initialRuns.ts'
import { loadPattern } from '../patterns/loadPattern.ts'
import { changedSettings } from '../runs/judging/challengeRules.ts'
import type { ExtractedLink } from '../runs/links/findLinks.ts'
import { readExtractedLink } from '../runs/links/link.ts'
import { DESIGN_ID } from '../runs/subjects/designOfRun.ts'
import { printIntervention } from '../sim/interventions/syntax/print.ts'
import type { Run } from '../sim/run.ts'

export function taskSettings(run: Run, pattern: Pattern): string[] {
  const task = pattern.tasks?.find(({ id }) => id === run.challenge)
  return task ? changedSettings(task, pattern, run) : []
}

export function isUntouched(run: Run, pattern: Pattern): boolean {
  if (run.exercise !== undefined) return run.program === undefined
  const challenge = findChallenge(pattern, run.challenge)
  if (!challenge || taskSettings(run, pattern).length > 0) return false
  const imposed = challengeRun(pattern, challenge).interventions.map(printIntervention)
  return run.interventions.every((intervention) => imposed.includes(printIntervention(intervention)))
}

/** Decides without a replay. A link that cannot be read may be an attempt. */
export async function isUntouchedLink(link: ExtractedLink): Promise<boolean> {
  const parsed = await readExtractedLink(link)
  if (!parsed.ok) return false
  if (link.id === DESIGN_ID) return (await import('./verifyDesign.ts')).isUntouchedDesign(parsed.run)
  const pattern = await loadPattern(link.id)
  return pattern ? isUntouched(parsed.run, pattern) : false
}
