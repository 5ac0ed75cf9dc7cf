import type { Walkthrough } from '../../pattern-api/walkthrough.ts'
import { indexOfStep } from '../links/walkthroughLink.ts'
import type { PlanPart } from './plan.ts'

/** Returns the index of the step at which a part starts its story. A plan leaves out the steps before it. */
export function firstStepOf(story: Pick<Walkthrough, 'steps'>, part: PlanPart | undefined): number {
  return part?.kind === 'story' && part.step !== undefined ? Math.max(0, indexOfStep(story, part.step)) : 0
}
