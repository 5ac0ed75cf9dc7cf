// Computes a step's caption and correct answer before the audience sees them. The step may use a different run, so it
// is simulated in a separate worker.
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import type { Walkthrough } from '../../../pattern-api/walkthrough.ts'
import type { StepTexts } from '../../../runs/walkthroughs/evaluateStep.ts'
import { recordRun } from '../../../session/clips/recordRun.ts'
import { playStep } from '../stills/playStory.ts'

/** Returns null if the step does not exist or its run cannot be simulated. */
export function previewStep(pattern: Pattern, walkthrough: Walkthrough, stepIndex: number): Promise<StepTexts | null> {
  return playStep(pattern, walkthrough, stepIndex, recordRun).then(
    ({ caption, shortCaption, premise, outcomes }) => ({ caption, shortCaption, premise, outcomes }),
    () => null,
  )
}
