// A design challenge is a design that misses its objectives under given faults, and the limits within which a learner
// may change it. Known solutions are in tests/designer/, so that the built page does not give them away.
import type { LocalizedText } from '../../text/localizedText.ts'
import type { Design, Objective } from '../design.ts'
import type { WrittenDesign } from '../document/schema.ts'
import type { DesignChallengeCard } from './cards.ts'

export interface ChallengeContent {
  readonly task: LocalizedText
  /** From the vaguest to the most precise. */
  readonly hints: readonly LocalizedText[]
  /** Shown once it is solved. It must be true whichever solution the learner found. */
  readonly debrief: LocalizedText
  /** The starting design, with the objectives. No step is optional, and those of one component run equally often. */
  readonly start: Omit<WrittenDesign, 'faultlineDesign'>
  /** Interventions in which a component's id stands for its first replica. Zone A is the one with the most replicas. */
  readonly faults: readonly string[]
  /** It leaves time to judge the last window that counts. */
  readonly untilMs: number
  /** The most workers, as `countWorkers` counts them. */
  readonly budget: number
  /** The components whose replicas and workers may not change. */
  readonly fixedSize: readonly string[]
  /** The component that a response can do without, once the first fault has begun. */
  readonly dispensable?: string
  /** More work may be left in a queue only if this is set. A design with a queue must also meet these objectives. */
  readonly queueObjectives?: readonly Objective[]
}

export interface DesignChallenge extends Pick<DesignChallengeCard, 'id' | 'title'>, Omit<ChallengeContent, 'start'> {
  readonly start: Design
  /** The repair of a famous outage follows its story, and is not marked. */
  readonly isOutage?: true
}

/** An answer must pass with each of them. A challenge opens with the first. */
export const SEEDS = [1, 2, 3, 4, 5] as const
