// Drives a walkthrough. Each step shows its lead-in, plays a span of the open run, then shows its text and perhaps a
// question. The session holds the current step and the playhead, so this store only holds the text on screen and the
// user's answers.

import { create } from 'zustand'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { challengeAfterStory, findStory } from '../../../pattern-api/prediction.ts'
import type { Walkthrough } from '../../../pattern-api/walkthrough.ts'
import type { StepRef } from '../../../runs/links/walkthroughLink.ts'
import {
  findStepSpan,
  instantAt,
  type RecordedRun,
  type StepSpan,
  type StepTexts,
  stepTextsOf,
} from '../../../runs/walkthroughs/evaluateStep.ts'
import { leadInDelayMs, MAX_STEP_S } from '../../../runs/walkthroughs/stepTiming.ts'
import { usePreferences } from '../../../session/persistence/preferences.ts'
import { frames, pauseAt, playhead, usePlayback } from '../../../session/playback/playback.ts'
import type { Side } from '../../../session/side.ts'
import { recording, useSession } from '../../../session/store.ts'
import { twin } from '../../../session/twin.ts'
import { screenHas } from '../../ui/state/screenMode.ts'
import { firstOpenStep } from '../course/navigation.ts'
import { startActivity } from '../course/startActivity.ts'
import { reviewNextQuestion, roleInReview } from '../progress/review.ts'

/** The text of the most recently played step. */
export interface StepNarration extends StepTexts {
  readonly step: number
}

/**
 * The phase of the current step. In `playing`, its lead-in is shown while its span of the run plays.
 * In `explaining`, its text and the result
 * of the prediction are shown. In `asking`, the question about the next step is shown. `ended` follows the last step.
 */
export type Phase = 'playing' | 'explaining' | 'asking' | 'ended'

interface WalkthroughState {
  readonly phase: Phase
  /** False from the moment that another step is requested until the playhead is in its run, ready to be drawn. */
  readonly isReady: boolean
  /** The span that is about to play or is playing. Null if the step is not ready, or jumps straight to its end. */
  readonly animatedSpan: StepSpan | null
  readonly narration: StepNarration | null
  /** Maps the index of a step to the index of the answer that the user chose for its question. */
  readonly answers: Readonly<Record<number, number>>
}

const INITIAL_STATE: WalkthroughState = {
  phase: 'playing',
  isReady: false,
  animatedSpan: null,
  narration: null,
  answers: {},
}

export const useWalkthroughStore = create<WalkthroughState>()(() => INITIAL_STATE)

/** Returns the walkthrough that `stepRef` refers to, or null. */
export function walkthroughOf(pattern: Pattern | null, stepRef: StepRef | null): Walkthrough | null {
  return findStory(pattern, stepRef?.id) ?? null
}

interface ActiveStep {
  readonly stepRef: StepRef
  /** True to jump straight to the end of the step. */
  skipsPlayback: boolean
  /** True if the reader has caused what the step starts with, so it plays without waiting for its lead-in to be read. */
  readonly isCausedByReader: boolean
  /** The time range of the run that the step plays. Null until enough of the run is simulated to determine it. */
  span: StepSpan | null
  /** Set while playback waits for the user to read the lead-in. */
  startTimer?: ReturnType<typeof setTimeout> | undefined
  /** Set by a replay or a return, which ends in the phase that it interrupted. */
  phaseAfterReplay?: Phase
}

/** Before a replay, the picture needs this long to fade back to the start of the step. */
const REPLAY_DELAY_MS = 500

let activeStep: ActiveStep | null = null
/**
 * The walkthrough whose text and answers are in the store. They are preserved if the user leaves for the lab and
 * returns to any step but the first.
 */
let walkthroughInStore: Walkthrough | null = null
/** How the next step that opens starts: after its lead-in, immediately, or at its end. */
type Start = 'afterLeadIn' | 'immediately' | 'atEnd'
let nextStart: Start = 'afterLeadIn'
/** Set to make the next step that opens go back to the phase in which it was left. */
let resumesNextStep = false

/** Drives the open walkthrough until the returned function is called. */
export function driveWalkthrough(reducedMotion: boolean): () => void {
  const onChange = () => syncActiveStep(reducedMotion)
  const unsubscribers = [useSession.subscribe(onChange), usePlayback.subscribe(onChange), frames.subscribe(onChange)]
  onChange()
  return () => {
    for (const unsubscribe of unsubscribers) unsubscribe()
    cancelStart()
    activeStep = null
  }
}

function syncActiveStep(reducedMotion: boolean): void {
  const { walkthrough: stepRef, pattern, pendingPatternId, outdated } = useSession.getState()
  const walkthrough = walkthroughOf(pattern, stepRef)
  if (!stepRef || !walkthrough || pendingPatternId !== null) return
  if (activeStep?.stepRef !== stepRef) {
    const firstStep = firstOpenStep()
    // The learner's place in a story is shared by all plans, so it can lie before the step where this one starts.
    if (stepRef.step < firstStep) return goToStep(firstStep, 'afterLeadIn')
    enterStep(stepRef, walkthrough, reducedMotion)
  }
  if (!activeStep || useWalkthroughStore.getState().phase !== 'playing') return
  // Do not start while the recording is outdated, because the newly opened run will reset the playhead.
  if (!activeStep.span && !outdated) startPlayback(walkthrough, activeStep)
  const { span, startTimer } = activeStep
  const isUnderWay = startTimer !== undefined || usePlayback.getState().playing
  if (span && !isUnderWay && playhead() >= span.to && isSimulatedUntil(span.to))
    finishStep(walkthrough, activeStep, span)
}

function enterStep(stepRef: StepRef, walkthrough: Walkthrough, reducedMotion: boolean): void {
  const isFirstStep = stepRef.step === firstOpenStep()
  // Entering a step from a link, the lab or another story jumps to its end, unless it is the first step.
  const isDirectEntry = (activeStep === null || walkthroughInStore !== walkthrough) && !isFirstStep
  const keepsState = resumesNextStep || (walkthroughInStore === walkthrough && (activeStep !== null || !isFirstStep))
  const { phase } = useWalkthroughStore.getState()
  const jumpsToEnd = resumesNextStep ? phase !== 'playing' : nextStart === 'atEnd' || isDirectEntry
  walkthroughInStore = walkthrough
  cancelStart()
  activeStep = {
    stepRef,
    skipsPlayback: reducedMotion || jumpsToEnd,
    isCausedByReader: nextStart === 'immediately',
    span: null,
  }
  if (resumesNextStep && jumpsToEnd) activeStep.phaseAfterReplay = phase
  nextStart = 'afterLeadIn'
  resumesNextStep = false
  useWalkthroughStore.setState({
    ...(keepsState ? {} : INITIAL_STATE),
    phase: 'playing',
    isReady: false,
    animatedSpan: null,
  })
  // Pause any playback in progress, since it belongs to the previous step.
  if (usePlayback.getState().playing) usePlayback.getState().pause()
}

/** Plays the step. Does nothing until its span is known. */
function startPlayback(walkthrough: Walkthrough, active: ActiveStep): void {
  const { stepRef, skipsPlayback } = active
  const span = findStepSpan(walkthrough, stepRef.step, currentRuns())
  if (span === null || 'missing' in span) return
  // A picture drawn beyond the simulated time would show false values, so wait before jumping there.
  if (!isSimulatedUntil(skipsPlayback ? span.to : span.from)) return
  active.span = span
  const leadIn = !active.isCausedByReader && walkthrough.steps[stepRef.step]?.leadIn
  if (skipsPlayback) usePlayback.getState().seek(span.to)
  else playAfter(leadIn ? leadInDelayMs(leadIn, usePreferences.getState().lang) : 0, active, span)
  // Even a step that is not played needs its speed, which decides how its messages are drawn. It comes after the move,
  // because any change of the playback finishes a step whose end the playhead has passed.
  applyStepSpeed(active)
  useWalkthroughStore.setState({ isReady: true, animatedSpan: skipsPlayback ? null : span })
}

/** Shows the start of the span, and plays it once the delay is over. */
function playAfter(delayMs: number, active: ActiveStep, { from, to }: StepSpan): void {
  const { playTo } = usePlayback.getState()
  cancelStart()
  // The timer comes first, so that the step does not count as finished while the playhead is still past its end.
  active.startTimer = setTimeout(() => {
    active.startTimer = undefined
    applyStepSpeed(active)
    playTo(to, MAX_STEP_S)
  }, delayMs)
  pauseAt(from)
}

function applyStepSpeed({ stepRef }: ActiveStep): void {
  usePlayback.getState().setSpeed(walkthroughInStore?.steps[stepRef.step]?.speed ?? 'auto')
}

function cancelStart(): void {
  if (!activeStep) return
  clearTimeout(activeStep.startTimer)
  activeStep.startTimer = undefined
}

function finishStep(walkthrough: Walkthrough, { stepRef, phaseAfterReplay }: ActiveStep, span: StepSpan): void {
  const { outcomes } = publishNarration(walkthrough, stepRef, span)
  // If there is a prediction to explain, the step's own question waits until the user advances.
  const phase = !outcomes && walkthrough.steps[stepRef.step]?.question ? 'asking' : 'explaining'
  useWalkthroughStore.setState({ phase: phaseAfterReplay ?? phase })
}

function publishNarration(walkthrough: Walkthrough, { step }: StepRef, { to }: StepSpan): StepNarration {
  const texts = stepTextsOf(walkthrough, step, instantAt(currentRuns(), to))
  // A question that a plan has skipped gets no answer.
  const narration = { step, ...texts, ...(step === firstOpenStep() && { outcomes: null }) }
  useWalkthroughStore.setState({ narration })
  return narration
}

/** True if the run and its twin (the second run of a comparison), if any, are both simulated up to `timeUs`. */
function isSimulatedUntil(timeUs: number): boolean {
  const { frontier, twin: twinRun } = currentRuns()
  return frontier >= timeUs && (twinRun?.frontier ?? timeUs) >= timeUs
}

function currentRuns(): RecordedRun {
  const { comparison } = useSession.getState()
  const main = runOfSide({ useStore: useSession, recording })
  return comparison && twin.useStore.getState().run ? { ...main, twin: runOfSide(twin) } : main
}

function runOfSide({ useStore, recording }: Pick<Side, 'useStore' | 'recording'>): Omit<RecordedRun, 'twin'> {
  const { run, pattern, frontier, done, outdated } = useStore.getState()
  if (!run || !pattern) throw new Error('no run is open')
  // The frontier is the time up to which the run is simulated. -1 means that none of this run is recorded yet.
  const effectiveFrontier = done ? Number.POSITIVE_INFINITY : outdated ? -1 : frontier
  return { run, pattern, recording: recording(), frontier: effectiveFrontier }
}

/** True while the open step cannot move on, because its screen is loading, or its start or its end is being simulated. */
export function isStepLoading(): boolean {
  const { phase, isReady } = useWalkthroughStore.getState()
  if (!isReady || !activeStep?.span || activeStep.stepRef !== useSession.getState().walkthrough) return true
  return phase === 'playing' && activeStep.startTimer === undefined && playhead() >= activeStep.span.to
}

export function recordAnswer(step: number, choice: number): void {
  useWalkthroughStore.setState(({ answers }) => ({ answers: { ...answers, [step]: choice } }))
}

/**
 * Plays the current step again. This is an explicit request, so it also plays for a user who prefers reduced motion.
 * A slide keeps its caption, its highlights and its question, since somebody is talking about them.
 */
export function replayStep(): void {
  const { phase, isReady } = useWalkthroughStore.getState()
  if (!activeStep?.span || !isReady || phase === 'ended') return
  if (phase !== 'playing') activeStep.phaseAfterReplay = phase
  useWalkthroughStore.setState({ phase: screenHas('slides') ? phase : 'playing', isReady: false })
  playAfter(REPLAY_DELAY_MS, activeStep, activeStep.span)
  useWalkthroughStore.setState({ isReady: true, animatedSpan: activeStep.span })
}

/**
 * Advances to whichever comes next: the end of the playing step, its question, the next step, or the closing text.
 * A prediction has no closing text, and goes on to its activity.
 */
export function goForward(): void {
  const { phase, narration } = useWalkthroughStore.getState()
  const { walkthrough: stepRef, pattern } = useSession.getState()
  const walkthrough = walkthroughOf(pattern, stepRef)
  if (!pattern || !walkthrough || !stepRef) return
  const activityId = challengeAfterStory(walkthrough.id)
  if (phase === 'playing') {
    cancelStart()
    if (activeStep?.span) pauseAt(activeStep.span.to)
    // The step is still being simulated, so it will jump to its end instead of playing.
    else if (activeStep) activeStep.skipsPlayback = true
  } else if (roleInReview(stepRef) === 'answers') reviewNextQuestion()
  else if (phase === 'explaining' && narration?.outcomes && walkthrough.steps[stepRef.step]?.question) {
    useWalkthroughStore.setState({ phase: 'asking' })
  } else if (stepRef.step + 1 < walkthrough.steps.length) goToStep(stepRef.step + 1, 'afterLeadIn')
  else if (activityId && screenHas('navigation')) startActivity(pattern, stepRef, activityId)
  else useWalkthroughStore.setState({ phase: 'ended' })
}

/** The crash is already in the next step's run, so the reader only starts that step. */
export function causeCrash(): void {
  const { walkthrough: stepRef } = useSession.getState()
  if (stepRef && useWalkthroughStore.getState().isReady) goToStep(stepRef.step + 1, 'immediately')
}

/**
 * Goes back one screen: from the closing text or a question to the explanation before it, or else to the end of the
 * previous step.
 */
export function goBack(): void {
  const { phase, narration } = useWalkthroughStore.getState()
  const { walkthrough: stepRef } = useSession.getState()
  if (!stepRef) return
  if (phase === 'ended' || (phase === 'asking' && narration?.outcomes))
    useWalkthroughStore.setState({ phase: 'explaining' })
  else if (stepRef.step > firstOpenStep()) goToStep(stepRef.step - 1, 'atEnd')
}

/** Opens the step that was left for a “what if?”, with its question and the answers so far. */
export async function resumeStep(patternId: string, stepRef: StepRef): Promise<void> {
  resumesNextStep = true
  await useSession.getState().openWalkthrough(patternId, stepRef)
  if (!useSession.getState().walkthrough) resumesNextStep = false
}

function goToStep(step: number, start: Start): void {
  const { walkthrough: stepRef, pattern, openWalkthrough } = useSession.getState()
  if (!stepRef || !pattern) return
  nextStart = start
  useWalkthroughStore.setState({ isReady: false })
  void openWalkthrough(pattern.card.id, { ...stepRef, step }).then((problems) => {
    // The current step stays open.
    if (problems.length > 0) useWalkthroughStore.setState({ isReady: true })
  })
}
