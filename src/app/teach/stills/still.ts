// A still is the drawing of a run at one instant, as an image. Slides and quiz questions are illustrated with stills.

import { stepComparison } from '../../../pattern-api/initialRuns.ts'
import type { Walkthrough } from '../../../pattern-api/walkthrough.ts'
import type { Comparison } from '../../../runs/comparison.ts'
import type { RecordedRun } from '../../../runs/walkthroughs/evaluateStep.ts'
import type { SvgImage } from '../../../view/picture/svgFile.ts'
import type { DrawingOptions } from '../../learn/walkthrough/StepDrawing.tsx'
import type { PlayedStep } from './playStory.ts'

/** What to draw: a run, and its twin if it has one. */
export interface StillSubject extends DrawingOptions {
  readonly recorded: RecordedRun
  readonly comparison: Comparison | null
  readonly atUs: number
}

export interface Still extends SvgImage {
  /** In a comparison, the settings in which this run differs from the other. */
  readonly title: string | null
  /** The text alternative. */
  readonly description: string
}

/** Returns what the story shows at the end of this step. */
export function subjectOfStep({ places }: Walkthrough, { script, recorded, endUs }: PlayedStep): StillSubject {
  const { shows, fields, nodes, parts, hides } = script
  return { recorded, comparison: stepComparison(script), atUs: endUs, shows, places, fields, nodes, parts, hides }
}
