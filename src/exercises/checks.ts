// Lists the checks of an exercise: its scenes, then its random runs.
import { randomStream } from '../sim/random.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import type { Exercise, RandomCheck, Scenario } from './exercise.ts'

/** A scene is played with each of these seeds, unless it asks for fewer. */
const SCENE_SEEDS = [1, 2, 3, 4, 5]

export const RANDOM_CHECK_ID = 'random-runs'

const RANDOM_CHECK_TITLE: LocalizedText = {
  en: 'Withstands random workloads and faults',
  fr: 'Résiste à des charges et à des pannes aléatoires',
}

export interface SeededScenario extends Scenario {
  readonly seed: number
}

export interface PlannedCheck {
  readonly id: string
  readonly title: LocalizedText
  readonly scenarios: readonly SeededScenario[]
}

export function listChecks({ scenes, randomCheck }: Exercise): PlannedCheck[] {
  const checks = scenes.map((scene) => ({
    id: scene.id,
    title: scene.title,
    scenarios: SCENE_SEEDS.slice(0, scene.seeds).map((seed): SeededScenario => ({ ...scene, seed })),
  }))
  const scenarios = Array.from({ length: randomCheck.runs }, (_, index) => drawScenario(randomCheck, index + 1))
  return [...checks, { id: RANDOM_CHECK_ID, title: RANDOM_CHECK_TITLE, scenarios }]
}

export function drawScenario(randomCheck: RandomCheck, seed: number): SeededScenario {
  return { ...randomCheck.draw(randomStream(seed, 'scenario'), seed), seed }
}
