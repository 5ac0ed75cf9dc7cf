// Sums up the checks of an exercise level by level. The page imports this file, so it must not load the sandbox.
import type { Exercise } from '../../exercises/exercise.ts'
import { LEVEL_TITLES, LEVELS, type Level } from '../../exercises/levels.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import type { Check } from './answer.ts'
import type { Cost } from './cost.ts'
import { markChecks } from './mark.ts'

export interface LevelResult {
  readonly id: Level
  readonly title: LocalizedText
  /** True if the level's requirements are met, and none of its runs failed. */
  readonly passed: boolean
  /** Measured in the level's first scene. Null if that check fails, since a wrong protocol can be as cheap as it likes. */
  readonly cost: Cost | null
}

/** Empty for an exercise without levels. `checks` must be complete. */
export function levelResults(exercise: Exercise, checks: readonly Check[]): LevelResult[] {
  const { requirements } = markChecks(exercise, checks)
  const failures = checks.flatMap(({ broken }) => Object.values(broken).flat())
  return LEVELS.flatMap((id) => {
    const firstScene = exercise.scenes.find(({ level }) => level === id)
    if (!firstScene) return []
    const isMet = requirements.every(({ requirement, met }) => met || requirement.level !== id)
    return {
      id,
      title: LEVEL_TITLES[id],
      passed: isMet && failures.every(({ level }) => level !== id),
      cost: checks.find((check) => check.id === firstScene.id)?.cost ?? null,
    }
  })
}
