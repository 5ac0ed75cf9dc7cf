// What a presentation remote does in projector mode: it moves through a story or to a saved run's outcome, and then
// through the course plan. From a “what if?”, it returns to the story.
// While a statechart is open, it steps through its transitions instead.

import { findChallenge } from '../../../pattern-api/challenge.ts'
import { loadPattern } from '../../../patterns/loadPattern.ts'
import { writeWalkthroughLink } from '../../../runs/links/walkthroughLink.ts'
import { partLink } from '../../../runs/plans/partLink.ts'
import type { LinkedPart, Plan } from '../../../runs/plans/plan.ts'
import { loadStoryPattern } from '../../../runs/walkthroughs/loadStoryPattern.ts'
import { usePreferences } from '../../../session/persistence/preferences.ts'
import { useSession } from '../../../session/store.ts'
import { useProjectedChart } from '../../display/statechart/projectedChart.ts'
import { findPlan, followPart } from '../../learn/course/followedPart.ts'
import { builtInSceneOf } from '../../learn/course/formerTasks.ts'
import {
  currentPlanPosition,
  firstOpenStep,
  type PlanPosition,
  planIdFromHash,
  planLink,
  slideLink,
} from '../../learn/course/navigation.ts'
import { openingStory } from '../../learn/course/openingStory.ts'
import {
  goBack,
  goForward,
  isStepLoading,
  useWalkthroughStore,
  walkthroughOf,
} from '../../learn/walkthrough/walkthroughStore.ts'
import { endWhatIf, isWhatIf } from '../../learn/walkthrough/whatIf.ts'
import { screenHas } from '../../ui/state/screenMode.ts'
import { skipToOutcome } from './skipToOutcome.ts'

/** A plan's cover is at index -1. */
export function slidePosition(): PlanPosition | null {
  const plan = useSession.getState().status === 'start' && findPlan(planIdFromHash(location.hash))
  return currentPlanPosition() ?? (plan ? { plan, index: -1 } : null)
}

let stepChart: ((direction: 1 | -1) => void) | null = null

/** Gives the remote to a statechart, until the returned function is called. */
export function lendClicker(step: (direction: 1 | -1) => void): () => void {
  stepChart = step
  return () => {
    stepChart = null
  }
}

export const goToNextSlide = (): void => (useProjectedChart.getState() ? stepChart?.(1) : press(moveForward))
export const goToPreviousSlide = (): void => (useProjectedChart.getState() ? stepChart?.(-1) : press(moveBack))

/** A press that comes while a slide is loading waits for it, so that each one counts. */
const waitingPresses: (() => void)[] = []
/** True from a press that leads to another part, until the session starts to open it. */
let isLeavingPart = false

export function isSlideLoading(): boolean {
  const { pendingPatternId, walkthrough, status } = useSession.getState()
  return isLeavingPart || pendingPatternId !== null || (walkthrough !== null && status !== 'failed' && isStepLoading())
}

function press(move: () => void): void {
  waitingPresses.push(move)
  takeWaitingPresses()
}

function takeWaitingPresses(): void {
  if (!screenHas('slides')) waitingPresses.length = 0
  while (waitingPresses.length > 0 && !isSlideLoading()) waitingPresses.shift()?.()
}

// The stores' other subscribers must see a change before a press makes the next one.
for (const store of [useSession, useWalkthroughStore])
  store.subscribe(() => waitingPresses.length > 0 && queueMicrotask(takeWaitingPresses))

function moveForward(): void {
  if (isWhatIf()) endWhatIf()
  else if (useSession.getState().walkthrough && useWalkthroughStore.getState().phase !== 'ended') goForward()
  else if (currentPlanPosition()?.part.kind !== 'run' || !skipToOutcome()) void leavePart(1)
}

function moveBack(): void {
  const { walkthrough } = useSession.getState()
  if (isWhatIf()) endWhatIf()
  else if (walkthrough && (walkthrough.step > firstOpenStep() || useWalkthroughStore.getState().phase === 'ended'))
    goBack()
  else void leavePart(-1)
}

async function leavePart(offset: 1 | -1): Promise<void> {
  isLeavingPart = true
  try {
    await openAdjacentPart(offset)
  } finally {
    isLeavingPart = false
    takeWaitingPresses()
  }
}

/** One of these changes when the router opens a link, or refuses it with a notice. */
const SIGNS_OF_ARRIVAL = ['status', 'opening', 'walkthrough', 'lesson', 'fallbacks'] as const

function navigate(link: string): Promise<void> {
  return new Promise((resolve) => {
    if (link === location.hash) return resolve()
    const unsubscribe = useSession.subscribe((now, before) => {
      if (SIGNS_OF_ARRIVAL.every((field) => now[field] === before[field])) return
      unsubscribe()
      resolve()
    })
    location.hash = link
  })
}

/** The cover and the teacher's slides are all on the start page, so the session does not change between two of them. */
async function openPlanPage(link: string): Promise<void> {
  if (useSession.getState().status === 'start') location.hash = link
  else await navigate(link)
}

/** A task's slide opens paused at the scene that its instructions describe. */
async function sceneLink(part: LinkedPart, plan: Plan): Promise<string> {
  const link = partLink(part, usePreferences.getState().lang, plan)
  const atMs = await sceneTimeOf(part)
  return atMs === undefined ? link : link.replace('?', `?at=${atMs}ms&`)
}

/** A checked task is shown at its deadline, where its goal is missed. */
async function sceneTimeOf(part: LinkedPart): Promise<number | undefined> {
  if (part.kind === 'task') return builtInSceneOf(part)?.atMs
  if (part.kind !== 'checkedTask') return undefined
  return findChallenge(await loadPattern(part.pattern).catch(() => null), part.id)?.setup.untilMs
}

/** Opens the next or previous part of the plan, or its cover. An activity's prediction comes before its slide. */
async function openAdjacentPart(offset: 1 | -1): Promise<void> {
  const position = slidePosition()
  if (!position) return
  const { plan } = position
  const current = plan.parts[position.index]
  const ownPrediction = offset < 0 && current && !useSession.getState().walkthrough ? openingStory(current) : null
  const index = ownPrediction ? position.index : position.index + offset
  if (index === -1) return openPlanPage(planLink(plan))
  const found = plan.parts[index]
  if (!found) return
  if (found.kind === 'slide') return openPlanPage(slideLink({ plan, index }))
  const part = ownPrediction ?? (offset > 0 ? openingStory(found) : null) ?? found
  // Going back opens a story at its last step.
  const link =
    offset < 0 && part.kind === 'story'
      ? writeWalkthroughLink(part.pattern, {
          id: part.id,
          stepId: await lastStepOf(part.pattern, part.id),
          plan: plan.id,
        })
      : await sceneLink(part, plan)
  // The user may have gone elsewhere while the pattern was loading.
  if (slidePosition()?.index !== position.index) return
  followPart(plan, index)
  await navigate(link)
}

/** Returns the step's id, or null if the pattern fails to load. Opening the link then reports the failure. */
async function lastStepOf(patternId: string, id: string): Promise<string | null> {
  const pattern = await loadStoryPattern(patternId, id).catch(() => null)
  return walkthroughOf(pattern, { id, step: 0 })?.steps.at(-1)?.id ?? null
}
