// Messages between the main window and the speaker window. The main window sends a cue that describes the current
// slide, and the speaker window sends back key presses.
import type { PlanPart } from '../../../runs/plans/plan.ts'
import type { AnswerOutcome } from '../../../runs/walkthroughs/evaluateStep.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import type { Phase } from '../../learn/walkthrough/walkthroughStore.ts'

export interface Cue {
  /** Null for a part that opens no pattern, such as practice. */
  readonly pattern: LocalizedText | null
  /** The title of the story or other part. */
  readonly title: LocalizedText
  /** The position in the story, where `step` counts from 0. Null for any other kind of part. */
  readonly progress: { readonly step: number; readonly stepCount: number; readonly phase: Phase } | null
  /** The lead-in while the step plays, and then the full caption, of which the projector shows the short form. */
  readonly caption: LocalizedText | null
  /** The question on screen. */
  readonly question: QuestionCue | null
  /** What the next click shows within the story: a caption or a question. Null at the end. */
  readonly next: LocalizedText | null
  /** The lead-in that comes before `next`, if the next click starts a step. */
  readonly nextLeadIn: LocalizedText | null
  /** The story's advice for the speaker, followed by the user's notes on the run. */
  readonly notes: readonly LocalizedText[]
  readonly plan: PlanProgress | null
}

export interface QuestionCue {
  readonly asks: LocalizedText
  readonly answers: readonly AnswerOutcome[]
}

export interface PlanProgress {
  readonly title: LocalizedText
  /** The zero-based index of the current part among the plan's parts. */
  readonly index: number
  readonly kind: PlanPart['kind']
  /** The teacher's notes on the current part, after those on the plan if it is the first. They are plain text. */
  readonly notes: readonly LocalizedText[]
  readonly partCount: number
  /** The minutes left in the plan, including the whole of the current part. */
  readonly minutes: number
  /** The plan's next part, or null if this is the last one. */
  readonly next: Pick<PlanPart, 'title' | 'minutes'> | null
}

/**
 * A cue (null if no story or part of a plan is open), or a ping. The main window pings after a reload to find out whether the
 * speaker window is still open.
 */
export type MainWindowMessage = Cue | null | 'ping'
/** A key press, or a signal that the speaker window has opened or is closing. */
export type SpeakerMessage = { readonly key: string } | 'opened' | 'closed'

/**
 * Opens the channel between a main window and its speaker window. Each main window has its own channel, so that two
 * presentations cannot control each other.
 */
export function openChannel(pageId: string): BroadcastChannel {
  return new BroadcastChannel(`faultline speaker ${pageId}`)
}
