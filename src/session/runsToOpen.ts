// Builds the run and the playback options for opening a situation or a walkthrough step.
import type { Pattern, Situation } from '../pattern-api/definePattern.ts'
import { defaultRun, situationRun, stepComparison, stepRun } from '../pattern-api/initialRuns.ts'
import { findStory } from '../pattern-api/prediction.ts'
import { pairOf } from '../runs/comparison.ts'
import { type StepRef, stepIdInAddress } from '../runs/links/walkthroughLink.ts'
import type { Run } from '../sim/run.ts'
import { US_PER_MS } from '../sim/time.ts'
import type { OpenOptions } from './state.ts'

export function situationToOpen(pattern: Pattern, situation: Situation): { run: Run; options: OpenOptions } {
  const options = { ...situationOptions(situation), allowsTakeOver: true, comparison: pairOf(situation) }
  return { run: situationRun(pattern, situation), options }
}

/** Returns the run and the options for a walkthrough step, or the pattern's default run if the step does not exist. */
export function stepToOpen(pattern: Pattern, stepRef: StepRef): { run: Run; options: OpenOptions } {
  const walkthrough = findStory(pattern, stepRef.id)
  const step = walkthrough?.steps[stepRef.step]
  if (!walkthrough || !step) return { run: defaultRun(pattern), options: {} }
  const openStep = { ...stepRef, stepId: stepIdInAddress(walkthrough, stepRef.step) }
  const options = { atUs: (step.fromMs ?? 0) * US_PER_MS, playing: false, walkthrough: openStep }
  return { run: stepRun(pattern, walkthrough, stepRef.step), options: { ...options, comparison: stepComparison(step) } }
}

/** Returns the start time and speed that the situation recommends. */
export function situationOptions({ atMs = 0, speed }: Situation): OpenOptions {
  return { atUs: atMs * US_PER_MS, speed: speed ?? 'auto' }
}
