import type { Outage } from '../../../../pattern-api/walkthrough.ts'
import type { Brief } from '../../projector/brief.ts'
import type { Still } from '../../stills/still.ts'

/** The content of one slide. The texts of a story may contain its inline markup; all other texts are plain. */
export type Slide = CoverSlide | StepSlide | QuestionSlide | EndingSlide | AssignmentSlide | PointsSlide

interface BaseSlide {
  /** The small line above the heading, which says where the slide belongs. */
  readonly context: readonly string[]
  readonly heading: string
  /** The full URL of the live step or run. */
  readonly link: string
}

/** The first slide of a plan or a story. */
interface CoverSlide extends BaseSlide {
  readonly kind: 'cover'
  /** The titles of a plan's parts. */
  readonly points: readonly string[]
}

/** The teacher's own slide. It has no run, and so no link. */
interface PointsSlide extends Omit<BaseSlide, 'link'> {
  readonly kind: 'points'
  readonly link?: undefined
  readonly points: readonly string[]
}

export interface StepSlide extends BaseSlide {
  readonly kind: 'step'
  readonly stills: readonly Still[]
  /** It describes the start of the step, and the stills show its end. So it is set only to announce a change of run. */
  readonly leadIn: string | undefined
  readonly caption: string
  /** The correct answer to the question on the previous slide, or all the answers if it is an open question. */
  readonly answers: readonly ExplainedAnswer[]
}

export interface ExplainedAnswer {
  readonly numeral: string
  readonly text: string
  readonly why: string
  readonly isCorrect: boolean
}

interface QuestionSlide extends BaseSlide {
  readonly kind: 'question'
  readonly stills: readonly Still[]
  readonly choices: readonly string[]
}

interface EndingSlide extends BaseSlide {
  readonly kind: 'ending'
  readonly limits: string
  readonly source: Outage['source'] | undefined
}

/** A task, a challenge, an exercise, a lesson or a saved run. */
export interface AssignmentSlide extends BaseSlide, Brief {
  readonly kind: 'assignment'
  readonly stills: readonly Still[]
}
