// The state and actions of the session store.

import type { StoreApi, UseBoundStore } from 'zustand'
import type { AnyExercise } from '../exercises/exercise.ts'
import type { Pattern, Situation } from '../pattern-api/definePattern.ts'
import type { Comparison } from '../runs/comparison.ts'
import type { Excerpt } from '../runs/links/excerpt.ts'
import type { LessonRef } from '../runs/links/lessonLink.ts'
import type { StepRef, WalkthroughLink } from '../runs/links/walkthroughLink.ts'
import type { RunProblem } from '../runs/reading/checkRun.ts'
import type { Coverage } from '../sim/coverage.ts'
import type { Intervention } from '../sim/intervention.ts'
import type { Topology } from '../sim/model.ts'
import type { ParameterValue, Run, Settings } from '../sim/run.ts'
import type { LimitReached } from '../sim/trace.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import type { BranchTree, EditHistory, Move } from './branches/tree.ts'
import type { Edit } from './edits.ts'
import type { Origin } from './origin.ts'
import type { RunEvent } from './runEvents.ts'

/** A story's run, opened again to add a fault to its own. */
export interface WhatIf {
  /** The step that the run was taken from, and that comes back afterwards. */
  readonly stepRef: StepRef
  /** The claims that the step's own run was seen to violate, before or after the instant on screen. */
  readonly violatedInStory: readonly string[]
  /** What the step leaves out of its picture. */
  readonly hides?: readonly string[] | undefined
  /** Set once a run that the search has found replaces the story's, with the claim that it violates and the step's own run. */
  readonly found?: { readonly claim: string; readonly story: Run }
}

/** How a run was opened. */
export interface Opening {
  readonly atUs: number
  readonly speed: number | 'auto'
  readonly playing: boolean
  /** The run of the story's step that was opened. It stays in a “what if?” until another run is found, and when the step is opened in the lab. */
  readonly story?: Run | undefined
  /** True if the user's first fault may stop the script of a situation. It never does in a run that someone has sent. */
  readonly allowsTakeOver: boolean
  readonly whatIf?: WhatIf | undefined
  readonly excerpt?: Excerpt | undefined
}

/** Something that the user can open instead of an invalid link. */
export interface Fallback {
  readonly title: LocalizedText
  open(): void
}

/** A run with the code that it needs. */
export interface LoadedRun {
  readonly run: Run
  readonly pattern: Pattern
  readonly exercise: AnyExercise | null
}

/** One arrival on a lesson's page. */
export interface LessonVisit extends LessonRef {
  /** The id of the browser's history entry. */
  readonly entryId: number
  /** True if the previous screen showed a run of the lesson's pattern. */
  readonly isFromLab: boolean
  /** Opens the pattern's lab as the user left it, or else on its first situation. */
  openLab(): void
}

export interface SessionState {
  /**
   * 'empty' before anything has been opened, 'start' on the start page, 'lesson' on a lesson's page, 'loading' until
   * the first batch of the trace arrives, 'unapproved' while the run's program waits for the user to run it, and
   * 'failed' if nothing can be simulated (see `error`).
   */
  readonly status: 'empty' | 'start' | 'lesson' | 'loading' | 'unapproved' | 'ready' | 'failed'
  /** The lesson on screen or, once a run is open, the lesson that it was opened from. */
  readonly lesson: LessonVisit | null
  readonly run: Run | null
  /** The pattern of the open run. Null only if no run is open. */
  readonly pattern: Pattern | null
  /** The exercise that the open run belongs to, if any. The run then always has a program. */
  readonly exercise: AnyExercise | null
  /** The run's parameters with the defaults filled in. */
  readonly settings: Settings
  readonly topology: Topology | null
  /** The time (µs) up to which the run has been simulated. An edit takes it back to just before the change. */
  readonly frontier: number
  /** The state machine transitions taken up to the frontier. */
  readonly coverage: Coverage
  /** True once the run has been simulated to its end or has hit a limit. */
  readonly done: boolean
  readonly limit: LimitReached | null
  /** True until the recording holds this run. It may still hold the previous one, if that has the same variant and nodes. */
  readonly outdated: boolean
  /** True while the trace at the playhead, which was evicted from memory, is being simulated again. */
  readonly resimulating: boolean
  readonly error: LocalizedText | null
  /** The id of the pattern that is being loaded, if any. */
  readonly pendingPatternId: string | null
  /** Retries the failed pattern load or simulation. Null if there is nothing to retry. */
  readonly retry: (() => void) | null
  /** Shown as buttons next to the notice or error. */
  readonly fallbacks: readonly Fallback[]
  /** A message that stays until it is dismissed, for example about a broken link or dropped interventions. */
  readonly notice: LocalizedText | null
  /** True if the notice is about the run's lines or branches, and so only concerns someone who edits them. */
  readonly isEditorNotice: boolean
  /** A brief message, such as why an action was rejected. The next edit or a timeout clears it. */
  readonly toast: LocalizedText | null
  /** The branch tree, whose current branch is the open run. Null only if no run is open. */
  readonly tree: BranchTree | null
  /** Moves that undo applies, most recent last. */
  readonly past: readonly Move[]
  /** Moves that redo applies, next first. */
  readonly future: readonly Move[]
  /** Incremented when the recording changes, at most once per animation frame. */
  readonly recordingVersion: number
  /** True if the worker crashed and was replaced. */
  readonly workerRestarted: boolean
  /** The engine version that made the open run, if it is not this one. The run may then play differently. */
  readonly otherEngine: string | null
  /** The latest event. Subscribers read it with `runEventIn`. */
  readonly runEvent: RunEvent
  /** It stays the same through edits, so a component can use it as a key. */
  readonly opening: Opening
  /** The one of “My designs” that the open run continues. It is saved with the session, and is never part of a link. */
  readonly savedDesignId: string | undefined
  /** The situation that the open run is, or was edited from. */
  readonly origin: Origin | null
  /** How the twin (the second run of a comparison) differs from the open run, or null if there is no twin. */
  readonly comparison: Comparison | null
  /** The claim whose violation is being explained. It stays through edits, even if the claim then holds. */
  readonly why: OpenWhy | null
  /** The walkthrough step being shown, or null in the lab (the screen where the user edits runs freely). */
  readonly walkthrough: OpenStep | null
  /** The time (µs) up to which the twin has been simulated, or Infinity if playback need not wait for it. */
  readonly twinFrontier: number
}

interface OpenWhy {
  /** It may come from a link, and then be the id of no claim. */
  readonly claim: string
  /** True until the playhead has been moved to the violation, which may first have to be simulated. */
  readonly shouldSeek: boolean
}

/** A walkthrough step that is open, with what its address needs. */
type OpenStep = StepRef & WalkthroughLink

export interface OpenOptions {
  readonly atUs?: number
  /** Defaults to the speed of the matching situation, if there is one, and otherwise to 'auto'. */
  readonly speed?: number | 'auto'
  /** Defaults to true. */
  readonly playing?: boolean
  readonly allowsTakeOver?: boolean
  readonly whatIf?: WhatIf | undefined
  readonly excerpt?: Excerpt | undefined
  /** Opens the run next to a twin. */
  readonly comparison?: Comparison | null | undefined
  readonly why?: OpenWhy
  /** The walkthrough step that the run belongs to. */
  readonly walkthrough?: OpenStep
  /** Edit history to restore. The run must be its current branch. */
  readonly history?: EditHistory
  /** By default, the run continues no saved design, even if one is equal to its own. */
  readonly savedDesignId?: string | undefined
}

/** The actions of the session store. If an action returns any problems, it has left the run unchanged. */
export interface SessionActions {
  open(run: Run, options?: OpenOptions): Promise<readonly RunProblem[]>
  /**
   * Opens the first situation that matches `choice`, or the default run if none does. `id` can also be the id of a
   * catalogue card that presents one part of a pattern. That card's situation is then opened.
   */
  openPattern(id: string, choice?: RunChoice | ((pattern: Pattern) => RunChoice)): Promise<readonly RunProblem[]>
  openSituation(pattern: Pattern, situation: Situation, comparison?: Comparison): Promise<readonly RunProblem[]>
  /**
   * Opens the run of a walkthrough step, unless it is already open. It starts paused, because the step's start time has
   * to be read from the trace.
   */
  openWalkthrough(pattern: string, stepRef: StepRef): Promise<readonly RunProblem[]>
  /** Switches to the lab, keeping the current run. */
  leaveWalkthrough(): void
  /** Has the worker load these patterns now, so that their runs can be opened offline. */
  preload(patternIds: readonly string[]): void
  /** Cancels the opening of a run whose pattern is still loading. The current run is not affected. */
  cancelOpen(): void
  /** Closes the open run and shows the start page. */
  showStartPage(): void
  /** Closes the open run and shows a lesson. */
  showLesson(lesson: LessonVisit): void
  /** Shows the open run next to a twin with these differences, or alone if `comparison` is null. */
  compare(comparison: Comparison | null): void
  /** Opens the explanation of a violation, or closes it if `why` is null. */
  showWhy(why: OpenWhy | null): void
  /**
   * Validates an edit, records it for undo and shows the new run. Every edit goes through here. If the edit takes effect
   * near the end of the run, the run is extended in the same undo step. `atUs` is when it takes effect, by default the
   * start of the last intervention that it adds.
   */
  applyEdit(edit: Edit, atUs?: number): readonly RunProblem[]
  /** The user's first fault in a situation also removes the script's faults that have not begun. */
  addInterventions(...added: readonly Intervention[]): readonly RunProblem[]
  replaceIntervention(index: number, replacement: Intervention): readonly RunProblem[]
  removeIntervention(index: number): readonly RunProblem[]
  /**
   * Sets a parameter. Interventions that become invalid, such as those on a removed node, are dropped and listed in a
   * notice.
   */
  setParameter(id: string, value: ParameterValue): readonly RunProblem[]
  /**
   * Switches to another variant. Drops invalid interventions like `setParameter`, and shows a toast if any
   * interventions remain.
   */
  setVariant(id: string): readonly RunProblem[]
  setSeed(seed: number): readonly RunProblem[]
  /** Sets the end time of the run (µs). */
  setUntil(until: number): readonly RunProblem[]
  /** Makes the run longer, up to `until` (µs) or by a stretch that suits its pattern, without an undo step. */
  extendRun(until?: number): void
  /** Replaces the program in every branch, without an undo step. Unless it is the learner's own, it awaits approval. */
  setProgram(program: string): void
  /** Approves the open run's program, and simulates the run. */
  runProgram(): void
  undo(): void
  redo(): void
  /** Undoes the latest change of the design, with every edit that followed it. */
  undoDesign(): void
  redoDesign(): void
  /** Switches to another branch without moving the playhead. */
  reopenBranch(id: number): void
  /**
   * Renames a branch. A blank name restores the default label, which describes how the branch differs from its parent.
   */
  renameBranch(id: number, name: string): void
  /** Deletes a branch and reattaches its children to its parent. The only remaining branch cannot be deleted. */
  deleteBranch(id: number): void
  /** Shows a notice. If neither a run nor a page is open, the text also becomes the session's `error`. */
  showNotice(
    notice: LocalizedText,
    actions?: { readonly retry?: () => void; readonly fallbacks?: readonly Fallback[] },
  ): void
  showToast(toast: LocalizedText): void
  clearToast(): void
  /** Clears the notice, the toast and the message about a worker restart. */
  dismissNotices(): void
  /** Resolves to the hash of the whole trace once the run has been simulated to its end. */
  hash(): Promise<string>
  /** Simulates nothing until the returned function is called, unless the hash is requested. Edits still apply. */
  suspendSimulation(): () => void
}

export type SessionStore = UseBoundStore<StoreApi<SessionState & SessionActions>>

export const INITIAL_STATE: SessionState = {
  status: 'empty',
  lesson: null,
  run: null,
  pattern: null,
  exercise: null,
  settings: {},
  topology: null,
  frontier: 0,
  coverage: {},
  done: false,
  limit: null,
  outdated: false,
  resimulating: false,
  error: null,
  pendingPatternId: null,
  retry: null,
  fallbacks: [],
  notice: null,
  isEditorNotice: false,
  toast: null,
  tree: null,
  past: [],
  future: [],
  recordingVersion: 0,
  workerRestarted: false,
  otherEngine: null,
  runEvent: { kind: 'closed' },
  opening: { atUs: 0, speed: 1, playing: false, allowsTakeOver: false },
  savedDesignId: undefined,
  origin: null,
  comparison: null,
  why: null,
  walkthrough: null,
  twinFrontier: Number.POSITIVE_INFINITY,
}

export interface RunChoice {
  readonly variant?: string | undefined
  readonly situation?: string
}
