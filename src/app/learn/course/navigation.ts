// Navigation within course plans: links to plans, and the position of the open story or run in its plan.

import { findStory } from '../../../pattern-api/prediction.ts'
import type { Walkthrough } from '../../../pattern-api/walkthrough.ts'
import { findLessonId, type LessonRef } from '../../../runs/links/lessonLink.ts'
import type { StepRef } from '../../../runs/links/walkthroughLink.ts'
import { firstStepOf } from '../../../runs/plans/firstStep.ts'
import { lessonIdOf, taskOf, taskQuestion } from '../../../runs/plans/partLink.ts'
import { isSection, type Plan, type PlanPart } from '../../../runs/plans/plan.ts'
import { planNameFromHash, shortAddress } from '../../../runs/plans/shortAddress.ts'
import { START_HASH, TEXTBOOKS_LINK } from '../../../session/navigation/router.ts'
import { useSession } from '../../../session/store.ts'
import type { Run } from '../../../sim/run.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { findPlan, useFollowedPart, usePlan } from './followedPart.ts'
import { hostedPlanId } from './hostedCopies.ts'
import { openingStory } from './openingStory.ts'
import { plannedStories, plans } from './plans.ts'

/** Returns the link to the start page with this plan open. */
export function planLink({ id, hosted }: Pick<Plan, 'id' | 'hosted'>): string {
  return hosted ? shortAddress(hosted.name) : `${START_HASH}?plan=${id}`
}

/** Returns the link that shows a plan with “For teachers” unfolded. */
export function teacherPlanLink(plan: Pick<Plan, 'id' | 'hosted'>): string {
  return `${planLink(plan)}&teach`
}

/** Shows the textbooks with each chapter's “For teachers” unfolded. */
export const TEACHER_TEXTBOOKS_LINK = `${TEXTBOOKS_LINK}?teach`

/** Returns the link to the editor of a plan that is kept in this browser. */
export function editPlanLink(plan: Plan): string {
  return `${planLink(plan)}&edit`
}

export function planIdFromHash(hash: string): string | undefined {
  const name = planNameFromHash(hash)
  return name ? hostedPlanId(name) : /^#\/\?plan=([\w-]+)/.exec(hash)?.[1]
}

/** Returns the link to the plan at one of its slides, which has no page of its own. */
export function slideLink({ plan, index }: PlanPosition): string {
  return `${planLink(plan)}&part=${index + 1}`
}

/** Returns -1 if the address names no slide. */
export function slideIndexFromHash(hash: string): number {
  return Number(/&part=(\d+)/.exec(hash)?.[1] ?? 0) - 1
}

/** Returns the slide that the address names, or null. */
export function findSlidePosition(hash: string): PartInPlan | null {
  const plan = findPlan(planIdFromHash(hash))
  const index = slideIndexFromHash(hash)
  const part = plan?.parts[index]
  return plan && part?.kind === 'slide' ? { plan, index, part } : null
}

export interface PlanPosition {
  readonly plan: Plan
  /** The zero-based index among the plan's parts. */
  readonly index: number
}

export interface PartInPlan extends PlanPosition {
  readonly part: PlanPart
}

/**
 * Returns the position of a run in the plan that the user is following, or null. A task of a built-in plan is found
 * even if the user arrived by its link.
 */
export function findRunPosition(run: Run): PartInPlan | null {
  const { question } = taskOf(run)
  const isTask = (part: PlanPart) =>
    part.kind === 'task' &&
    part.pattern === run.pattern &&
    [taskQuestion(part, 'en'), taskQuestion(part, 'fr')].includes(question)
  // The user may edit the run, so a part is recognised only by what edits leave unchanged.
  const matches = (part: PlanPart, isFollowed: boolean) => {
    if (part.kind === 'slide' || part.kind === 'lesson') return false
    if (part.kind === 'run') return isFollowed && part.pattern === run.pattern
    if (part.kind === 'task' || part.kind === 'story') return isTask(part)
    return part.pattern === run.pattern && part.id === (part.kind === 'exercise' ? run.exercise : run.challenge)
  }
  const followedPlan = findPlan(useFollowedPart.getState().planId)
  const isBuiltInTask = (part: PlanPart) => part.kind === 'checkedTask' && matches(part, false)
  return (
    findPart(followedPlan, matches) ??
    findPart(
      plans.find(({ parts }) => parts.some(isBuiltInTask)),
      isBuiltInTask,
    )
  )
}

/** Like `findRunPosition`, but re-renders when the user follows another part. */
export function useRunPosition(run: Run | null): PartInPlan | null {
  usePlan(useFollowedPart().planId)
  return run && findRunPosition(run)
}

/** The position of a run, or else of the open lesson or practice, but only in the plan that the user is following. */
export function useFollowedPosition(run?: Run): PartInPlan | null {
  const { planId } = useFollowedPart()
  usePlan(planId)
  const position = run ? findRunPosition(run) : currentPlanPosition()
  return position?.plan.id === planId ? position : null
}

/** Returns a walkthrough's position in its plan, or null if it was not opened from a plan. */
export function findPlanPosition(pattern: string, { id, plan }: StepRef): PartInPlan | null {
  return findPart(findPlan(plan), (part) => {
    const story = openingStory(part)
    return story?.pattern === pattern && story.id === id
  })
}

/** Returns the index of the step at which the open story starts. Only a plan can skip steps. */
export function firstOpenStep(): number {
  const { pattern, walkthrough } = useSession.getState()
  const story = findStory(pattern, walkthrough?.id)
  if (!pattern || !walkthrough || !story) return 0
  return firstStepOf(story, findPlanPosition(pattern.card.id, walkthrough)?.part)
}

/** Returns the position of the open story, run, lesson, practice or slide in its course plan, or null if it is not part of one. */
export function currentPlanPosition(): PartInPlan | null {
  const { walkthrough, run, status, lesson } = useSession.getState()
  if (status === 'start') return findSlidePosition(location.hash)
  if (status === 'lesson' && lesson) return findVisitPosition(lesson)
  if (!run) return null
  return walkthrough ? findPlanPosition(run.pattern, walkthrough) : findRunPosition(run)
}

/** A reader who goes on to another section stays in the part that they followed, unless that section is a part too. */
export function findVisitPosition({ id, section, practice }: LessonRef): PartInPlan | null {
  const plan = findPlan(useFollowedPart.getState().planId)
  if (practice)
    return findPart(plan, (part) => part.kind === 'practice' && part.pattern === id && part.id === practice.id)
  const isOfLesson = (part: PlanPart) => part.kind === 'lesson' && lessonIdOf(part) === (findLessonId(id) ?? id)
  return (
    findPart(
      plan,
      (part, isFollowed) => isOfLesson(part) && (isSection(part) ? part.section === section : isFollowed),
    ) ?? findPart(plan, (part, isFollowed) => isOfLesson(part) && (isFollowed || !isSection(part)))
  )
}

/** If several parts match, prefers the one that the user followed. */
function findPart(
  plan: Plan | undefined,
  matches: (part: PlanPart, isFollowed: boolean) => boolean,
): PartInPlan | null {
  if (!plan) return null
  const followed = useFollowedPart.getState()
  const followedIndex = followed.planId === plan.id ? followed.index : -1
  const found = plan.parts.flatMap((part, index) =>
    matches(part, index === followedIndex) ? { plan, index, part } : [],
  )
  return found.find(({ index }) => index === followedIndex) ?? found[0] ?? null
}

/**
 * Returns the title to display for a walkthrough: the question that the built-in plans ask, since its own title may
 * give the answer away. Falls back to its own title.
 */
export function walkthroughTitle(pattern: string, { id, title }: Pick<Walkthrough, 'id' | 'title'>): LocalizedText {
  return plannedStories.find(isStory(pattern, id))?.title ?? title
}

function isStory(pattern: string, id: string): (part: PlanPart) => boolean {
  return (part) => part.kind === 'story' && part.pattern === pattern && part.id === id
}
