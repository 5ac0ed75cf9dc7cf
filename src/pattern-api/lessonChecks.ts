// What a lesson says about its figures and in its answers, and what “Show me” answers, as conditions on their runs. A
// pattern lists them in content/lessonChecks.ts, which only the tests load.
import type { Settings } from '../sim/run.ts'
import type { TraceTypes } from '../sim/trace.ts'
import type { RunInstant } from './walkthrough.ts'

export interface FigureCheck<T extends TraceTypes = TraceTypes> {
  /** The words that are being checked, quoted from the English lesson's paragraph before or after the figure. */
  readonly says: string
  /** Values for the figure's controls, by name. */
  readonly set?: Settings
  /** The line of a button to press. It is tried early, halfway and late in the figure. */
  readonly press?: string
  /** How many times to press it, each time at the end of what the last press has shown. Default: once. */
  readonly times?: number
  /** `end` is the figure's last frame. `untouched` is the last frame without `set` and `press`, for which it must be false. */
  holds(end: RunInstant<T>, untouched: RunInstant<T>): boolean
}

/** One list for each figure, in the order of the lesson. */
export type FigureChecks<T extends TraceTypes = TraceTypes> = readonly (readonly FigureCheck<T>[])[]

/** What a worked answer says about a run that it links to. */
export interface AnswerCheck<T extends TraceTypes = TraceTypes> {
  /** Quoted from the English answer. */
  readonly says: string
  /** Receives the end of each run that the answer links to, in order. */
  holds(...ends: RunInstant<T>[]): boolean
}

/** One list for each answer, in the order of the lesson. It is empty if the answer links to no run. */
export type AnswerChecks<T extends TraceTypes = TraceTypes> = readonly (readonly AnswerCheck<T>[])[]

/** What the text of a link says about the end of its run, or about its instant `at`, by that text in English. */
export type LinkChecks<T extends TraceTypes = TraceTypes> = Readonly<Record<string, (end: RunInstant<T>) => boolean>>

/** What the answer of a situation's “Show me” says about its run. */
interface ShowMeCheck<T extends TraceTypes = TraceTypes> {
  /** Quoted from the English answer. */
  readonly says: string
  /** `end` is where playback pauses on the answer, and `unedited` the same instant of the situation itself. */
  holds(end: RunInstant<T>, unedited: RunInstant<T>): boolean
}

/** By the id of the situation. */
export type ShowMeChecks<T extends TraceTypes = TraceTypes> = Readonly<Record<string, readonly ShowMeCheck<T>[]>>
