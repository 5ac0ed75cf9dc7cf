// Works out the steps of a story without showing them: where each one ends, and what its texts say.

import type { Card, Pattern } from '../../../pattern-api/definePattern.ts'
import { stepComparison, stepRun } from '../../../pattern-api/initialRuns.ts'
import { findStory } from '../../../pattern-api/prediction.ts'
import type { Step, Walkthrough } from '../../../pattern-api/walkthrough.ts'
import { twinOf } from '../../../runs/comparison.ts'
import { firstStepOf } from '../../../runs/plans/firstStep.ts'
import type { StoryPart } from '../../../runs/plans/plan.ts'
import {
  findStepSpan,
  instantAt,
  type RecordedRun,
  type StepTexts,
  stepTextsOf,
} from '../../../runs/walkthroughs/evaluateStep.ts'
import { loadStoryPattern } from '../../../runs/walkthroughs/loadStoryPattern.ts'
import type { RunRecorder } from '../../../session/clips/recordRun.ts'
import { usePreferences } from '../../../session/persistence/preferences.ts'

export interface PlayedStep extends StepTexts {
  readonly script: Step
  readonly recorded: RecordedRun
  /** The end of the step, in µs. */
  readonly endUs: number
}

export interface PlayedStory {
  readonly part: StoryPart
  readonly card: Pick<Card, 'title'>
  readonly walkthrough: Walkthrough
  /** Without the steps that the part skips, or the answer to their last question. */
  readonly steps: readonly PlayedStep[]
}

/** Rejects if the story does not exist, or if one of its runs cannot be simulated. */
export async function playStory(part: StoryPart, record: RunRecorder): Promise<PlayedStory> {
  const { pattern, walkthrough } = await loadStory(part)
  const recordOnce = memoizeRecorder(record)
  const firstStep = firstStepOf(walkthrough, part)
  const steps: PlayedStep[] = []
  for (let index = firstStep; index < walkthrough.steps.length; index++) {
    const step = await playStep(pattern, walkthrough, index, recordOnce)
    steps.push(index === firstStep ? { ...step, outcomes: null } : step)
  }
  return { part, card: pattern.card, walkthrough, steps }
}

export async function playStep(
  pattern: Pattern,
  walkthrough: Walkthrough,
  index: number,
  record: RunRecorder,
): Promise<PlayedStep> {
  const script = walkthrough.steps[index]
  if (!script) throw new Error(`The story ${walkthrough.id} has no step ${index + 1}.`)
  const run = stepRun(pattern, walkthrough, index)
  const comparison = stepComparison(script)
  const recorded = {
    ...(await record(run, pattern)),
    ...(comparison && { twin: await record(twinOf(run, comparison, pattern), pattern) }),
  }
  const span = findStepSpan(walkthrough, index, recorded)
  if (!span || 'missing' in span) throw new Error(`Step ${index + 1} of the story ${walkthrough.id} never ends.`)
  return { script, recorded, endUs: span.to, ...stepTextsOf(walkthrough, index, instantAt(recorded, span.to)) }
}

export async function loadStory({
  pattern: owner,
  id,
}: StoryPart): Promise<{ pattern: Pattern; walkthrough: Walkthrough }> {
  const pattern = await loadStoryPattern(owner, id, { language: usePreferences.getState().lang })
  if (!pattern) throw new Error(`There is no pattern ${owner}.`)
  const walkthrough = findStory(pattern, id)
  if (!walkthrough) throw new Error(`The pattern ${owner} has no story ${id}.`)
  return { pattern, walkthrough }
}

/** Most steps of a story share their run, so each distinct run is simulated only once. */
export function memoizeRecorder(record: RunRecorder): RunRecorder {
  const cache = new Map<string, Promise<RecordedRun>>()
  return (run, pattern) => {
    const key = JSON.stringify(run)
    const recorded = cache.get(key) ?? record(run, pattern)
    cache.set(key, recorded)
    return recorded
  }
}
