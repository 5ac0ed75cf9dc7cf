// What a design challenge asks for, in a few words for each goal.
import { findDesignChallenge } from '../../../designer/challenges/registry.ts'
import { countWorkers } from '../../../designer/challenges/rules.ts'
import type { Objective } from '../../../designer/design.ts'
import { describeObjective } from '../../../designer/objectives/wording.ts'
import type { Language } from '../../../text/localizedText.ts'
import { designChallengeTexts } from './texts.ts'

/** The title of a recovery leaves out its target, which the learner needs to know. */
export function describeGoal(objective: Objective, lang: Language): string {
  const title = describeObjective(objective).title[lang]
  if (objective.kind !== 'recovery') return title
  return `${title} (${describeObjective({ ...objective, kind: 'success' }).title[lang]})`
}

/** Returns the challenge's task, and its objectives followed by its budget. */
export function describeDesignChallenge(
  id: string,
  lang: Language,
): { task: string; goals: string[]; isOutage: boolean } | undefined {
  const challenge = findDesignChallenge(id, lang)
  if (!challenge) return undefined
  const { task, start, queueObjectives = [], budget, isOutage = false } = challenge
  const objectives = [...start.objectives, ...queueObjectives].map((objective) => describeGoal(objective, lang))
  return {
    task: task[lang],
    goals: [...objectives, designChallengeTexts[lang].budget(countWorkers(start), budget)],
    isOutage,
  }
}
