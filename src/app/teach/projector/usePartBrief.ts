// The text that the projector shows beside a part of a course plan.

import { setupOf } from '../../../exercises/exercise.ts'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { loadChallenges } from '../../../runs/loadChallenges.ts'
import { taskOf } from '../../../runs/plans/partLink.ts'
import type { PlanPart } from '../../../runs/plans/plan.ts'
import { useSession } from '../../../session/store.ts'
import type { Run } from '../../../sim/run.ts'
import { stripBackticks } from '../../../text/markup.ts'
import { createDownloadHook } from '../../learn/lesson/useDownload.ts'
import { useText } from '../../ui/i18n/messages.ts'

const useChallenges = createDownloadHook(loadChallenges)

/** Returns what the class is asked to do, or '' for a saved run that has no note about it. */
export function usePartBrief(part: PlanPart, pattern: Pattern, run: Run): string {
  const text = useText()
  const exercise = useSession((session) => session.exercise)
  const exerciseTask = exercise ? setupOf(exercise, run.variant).task : []
  const { challenges } = useChallenges(run.design && run.challenge ? run.pattern : null).value ?? pattern
  const challenge = challenges.find(({ id }) => id === run.challenge)
  const { question, instructions } = taskOf(run)
  if (part.kind === 'task') return instructions
  if (part.kind === 'exercise') return exerciseTask.map((paragraph) => stripBackticks(text(paragraph))).join('\n\n')
  return challenge ? text(challenge.task) : `${question}\n${instructions}`.trim()
}
