// Claims are the properties that a pattern guarantees. Monitors check them against the trace as it grows.

import type { LocalizedText } from '../text/localizedText.ts'
import type { Intervention, InterventionKind } from './intervention.ts'
import type { TraceFold } from './replay/traceFold.ts'
import type { Settings } from './run.ts'
import type { TraceEvent, TraceTypes, Untested } from './trace.ts'
import type { Account, Violation } from './violation.ts'

/**
 * The kernel marks the claim as violated, with `evidence`, at time `due` (µs) unless the monitor's judgement changes
 * first.
 */
export interface Deadline {
  readonly due: number
  readonly evidence: readonly number[]
}

/**
 * A monitor's verdict on the trace so far. `evidence` and `undecided` are trace event ids. `pending` means that the
 * claim is waiting for progress, and is shown as such. A `held` claim can carry a `deadline` too, for routine
 * obligations (such as "every request ends in time") that would otherwise keep it pending for the whole run. The UI
 * shows no check mark for a `held` claim that has `untested`, which says why it was not tested, or `undecided`, which
 * says where the checker gave up.
 */
export type Judgement =
  | {
      readonly verdict: 'held'
      readonly undecided?: readonly number[]
      readonly untested?: Untested
      readonly deadline?: Deadline
    }
  | ({ readonly verdict: 'pending' } & Deadline)
  | { readonly verdict: 'violated'; readonly evidence: readonly number[] }

export type Verdict = Judgement['verdict']

export const HELD: Judgement = { verdict: 'held' }

/** Nothing has happened yet that could violate the claim. */
export const NOT_EXERCISED: Judgement = { verdict: 'held', untested: 'notExercised' }

/** For liveness monitors: a fault is active, so no progress is required. */
export const DISTURBED: Judgement = { verdict: 'held', untested: 'stillBroken' }

/** For liveness monitors: the faults have ended, but the grace period for recovery has not. */
export const TOO_EARLY: Judgement = { verdict: 'held', untested: 'tooEarly' }

/** For liveness monitors: no fault is to blame, but no progress is required. The claim must have a `suspension`. */
export const SUSPENDED: Judgement = { verdict: 'held', untested: 'suspended' }

export function deadlineOf(judgement: Judgement): Deadline | undefined {
  if (judgement.verdict === 'violated') return undefined
  return judgement.verdict === 'pending' ? judgement : judgement.deadline
}

/** Adds a deadline, if there is one, to `HELD` or to one of the untested judgements above. */
export function withDeadline(judgement: Judgement, deadline: Deadline | undefined): Judgement {
  if (!deadline) return judgement
  const untested = judgement.verdict === 'held' && judgement.untested
  return untested ? { verdict: 'held', untested, deadline } : { verdict: 'held', deadline }
}

/** Returns a violation if there is evidence, and `HELD` otherwise. */
export function violatedBy(evidence: readonly number[] | null): Judgement {
  return evidence ? { verdict: 'violated', evidence } : HELD
}

/**
 * True if a liveness claim was met at least once after `t` (µs), normally the end of the last fault. A claim that is
 * pending at the end of a run may just be waiting for the latest request, so it counts as a failure only if this
 * returns false.
 */
export function isMetSince(trace: readonly TraceEvent[], claim: string, t: number): boolean {
  return trace.some((event) => event.type === 'claim.settled' && event.claim === claim && event.t > t)
}

/**
 * A fold over the trace whose state can be judged. `next` must return the same reference when nothing has changed, so
 * that the kernel can skip `judge`.
 */
export interface Monitor<State, T extends TraceTypes = TraceTypes> extends TraceFold<State, T> {
  judge(state: State): Judgement
}

interface SafetyState<State> {
  readonly state: State
  readonly evidence: readonly number[] | null
}

/**
 * Creates a monitor that reports "held" until `next` calls `reportViolation` with the ids of the trace events that
 * prove a violation. Only the first violation counts, and later events are ignored.
 */
export function safetyMonitor<State, T extends TraceTypes = TraceTypes>(
  start: State,
  next: (
    state: State,
    event: TraceEvent<T>,
    id: number,
    reportViolation: (...evidence: readonly number[]) => void,
  ) => State,
): Monitor<SafetyState<State>, T> {
  // One callback serves every event, because creating one per event would cost more than most monitors do.
  let reported: SafetyState<State>['evidence'] = null
  const reportViolation = (...evidence: readonly number[]) => {
    reported ??= evidence
  }
  return {
    start: { state: start, evidence: null },
    next: (previous, event, id) => {
      if (previous.evidence) return previous
      reported = null
      const state = next(previous.state, event, id, reportViolation)
      return state === previous.state && !reported ? previous : { state, evidence: reported }
    },
    judge: ({ evidence }) => violatedBy(evidence),
  }
}

interface ExercisedState<State> {
  readonly state: State
  readonly isExercised: boolean
}

/**
 * Wraps a monitor so that it reports "not tested" instead of "held" until the first event that exercises the claim,
 * such as the first completed read. `exercisesClaim` also receives the monitor's state after that event.
 */
export function exercisedBy<State, T extends TraceTypes = TraceTypes>(
  exercisesClaim: (event: TraceEvent<T>, state: State) => boolean,
  monitor: Monitor<State, T>,
): Monitor<ExercisedState<State>, T> {
  return {
    start: { state: monitor.start, isExercised: false },
    next: (previous, event, id) => {
      const state = monitor.next(previous.state, event, id)
      const isExercised = previous.isExercised || exercisesClaim(event, state)
      return state === previous.state && isExercised === previous.isExercised ? previous : { state, isExercised }
    },
    judge: ({ state, isExercised }) => {
      const judgement = monitor.judge(state)
      if (isExercised || judgement.verdict !== 'held' || judgement.untested || judgement.undecided) return judgement
      return withDeadline(NOT_EXERCISED, judgement.deadline)
    },
  }
}

/** The faults that most claims tolerate: everything except a disk that loses or corrupts data. */
export const ALL_BUT_DISK_LOSS: readonly InterventionKind[] = [
  'crash',
  'restart',
  'pause',
  'slow',
  'partition',
  'heal',
  'cut',
  'drop',
  'duplicate',
  'delay',
  'reorder',
  'dropMessage',
  'delayMessage',
  'skew',
  'drift',
  'diskFull',
  'diskSlow',
  'fail',
]

/** A condition on all the running nodes of some roles. `holds` receives their machines' contexts, and must be pure. */
export interface Invariant {
  readonly roles: readonly string[]
  holds(contexts: readonly unknown[]): boolean
}

/** A property that a pattern guarantees under stated assumptions. */
export interface Claim<S extends Settings = Settings> {
  readonly id: string
  readonly kind: 'safety' | 'liveness'
  /** The claim's name, in a few words. */
  readonly title: LocalizedText
  /** The heading under which it is listed, where there are many claims. */
  readonly group?: LocalizedText
  /** The property, stated as a full sentence. */
  readonly sentence: LocalizedText
  /** The assumptions, in words. */
  readonly assumes: LocalizedText
  /** Says what went wrong, from the trace alone. It must be right for every violation, not only the counterexample. */
  explain?(violation: Violation<S>): Account
  /** The ids of the pattern's `remedies` that are real remedies for this claim even where they do not guarantee it. */
  readonly candidates?: readonly string[]
  /**
   * For a candidate that leaves the claim untested, because a fault lasts. Returns a clause on how the work that `evidence`
   * shows to be blocked finishes in `trace`, if it does.
   */
  describeUnblocking?(evidence: readonly TraceEvent[], trace: readonly TraceEvent[]): LocalizedText | undefined
  /** A fixed sentence, for a violation that has no account. It must be true of every violation. */
  readonly failure?: LocalizedText
  /**
   * Set this if no caption `explains` the claim before it is violated. The search then has no near miss to look for, and
   * does not compute the captions of the runs in which the claim holds.
   */
  readonly hasNoNearMisses?: true
  /** Says why no progress is required while the monitor returns `SUSPENDED`. It must be true of every such case. */
  readonly suspension?: LocalizedText
  /**
   * The faults under which the claim is guaranteed. `ask`, `do`, `traffic`, `heal` and `restart` are allowed unless
   * `promised` rejects them.
   */
  readonly tolerates: readonly InterventionKind[]
  /** The id of a situation that violates the claim, by disabling a safeguard or breaking an assumption. */
  readonly counterexample: string
  /**
   * The variants that the claim applies to; all of them by default. In other variants it is neither checked nor shown.
   */
  readonly variants?: readonly string[]
  /**
   * True if the settings, the variant and this combination of interventions satisfy the assumptions. The caller has
   * already checked the kinds of the interventions against `tolerates`.
   */
  promised(settings: S, variant: string, interventions: readonly Intervention[]): boolean
  /** Set only on a learner's own claim, which the kernel marks as violated as soon as this is false. */
  readonly invariant?: Invariant
  monitor(settings: S, variant: string): Monitor<unknown>
}
