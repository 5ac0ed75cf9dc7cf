// Plays the step that asks a story's question, and the next one for the verdict.
import type { AnswerOutcome } from '../../../runs/walkthroughs/evaluateStep.ts'
import type { RunRecorder } from '../../../session/clips/recordRun.ts'
import { memoizeRecorder, type PlayedStep, playStep } from '../stills/playStory.ts'
import type { PredictionItem } from './questionPool.ts'

export interface Prediction {
  readonly asking: PlayedStep
  readonly revealing: PlayedStep
  readonly outcomes: readonly AnswerOutcome[]
}

export async function preparePrediction(
  { pattern, walkthrough, step }: PredictionItem,
  record: RunRecorder,
): Promise<Prediction> {
  const recordOnce = memoizeRecorder(record)
  const play = (index: number) => playStep(pattern, walkthrough, index, recordOnce)
  const [asking, revealing] = await Promise.all([play(step), play(step + 1)])
  return { asking, revealing, outcomes: revealing.outcomes ?? [] }
}
