// How far the learner is in a course plan, and what to do next.

import type { Card, Pattern } from '../../../pattern-api/definePattern.ts'
import { lessonLink, patternOfLesson } from '../../../runs/links/lessonLink.ts'
import { writeWalkthroughLink } from '../../../runs/links/walkthroughLink.ts'
import { digest } from '../../../runs/plans/digest.ts'
import { lessonIdOf } from '../../../runs/plans/partLink.ts'
import {
  DEFAULT_MINUTES,
  isLinked,
  isSection,
  type LinkedPart,
  type Plan,
  type PlanPart,
  type SimulationPart,
} from '../../../runs/plans/plan.ts'
import {
  challengeKey,
  exerciseKey,
  lessonKey,
  type Place,
  type Progress,
  type ProgressKey,
  practiceKey,
  sectionKey,
  splitKey,
  storyKey,
} from '../../../runs/progress/progress.ts'
import type { Language } from '../../../text/localizedText.ts'
import { patternsFrom } from '../cards/order.ts'
import { hasBuiltInWording } from './formerTasks.ts'
import { walkthroughTitle } from './navigation.ts'
import { openingLink } from './openingStory.ts'
import { plannedStories } from './plans.ts'

/** A part has the same key in every plan that includes it, so work done in one plan counts in the others. */
export function partKey(part: LinkedPart): ProgressKey {
  switch (part.kind) {
    case 'story':
      return storyKey(part.pattern, part.id)
    case 'checkedTask':
    case 'challenge':
      return challengeKey(part.pattern, part.id)
    case 'practice':
      return practiceKey(part.pattern, part.id)
    case 'exercise':
      return exerciseKey(part.id)
    case 'lesson':
      return part.section ? sectionKey(lessonIdOf(part), part.section) : lessonKey(lessonIdOf(part))
    case 'task':
      // Teachers may set different tasks on one situation.
      return `task:${part.pattern}/${part.id}${hasBuiltInWording(part) ? '' : `/${digest(part.instructions.en)}`}`
    case 'run':
      return `run:${part.pattern}/${digest(part.link)}`
  }
}

/** Returns the keys of which any one finishes the part. A finished lesson counts for all its sections. */
export function finishingKeys(part: LinkedPart): readonly ProgressKey[] {
  return isSection(part) ? [partKey(part), lessonKey(lessonIdOf(part))] : [partKey(part)]
}

export function isPartDone(part: LinkedPart, { done }: Progress): boolean {
  return finishingKeys(part).some((key) => key in done)
}

/** Returns where the learner left a part that is not done. They may have left a section while reading its whole lesson. */
function placeIn(part: LinkedPart, progress: Progress): Place | undefined {
  if (isPartDone(part, progress)) return undefined
  const places = finishingKeys(part).flatMap((key) => progress.places[key] ?? [])
  return places.find((place) => !isSection(part) || place.part === part.section)
}

export function hasStarted(parts: readonly PlanPart[], progress: Progress): boolean {
  return parts.filter(isLinked).some((part) => isPartDone(part, progress) || placeIn(part, progress))
}

/** Returns the index of the part that the learner left most recently, else of the first one not done, else -1. Slides do not count. */
export function indexToContinue(parts: readonly PlanPart[], progress: Progress): number {
  const leftAt = parts.map((part) => (isLinked(part) ? placeIn(part, progress)?.at : undefined) ?? -1)
  const latest = Math.max(-1, ...leftAt)
  if (latest >= 0) return leftAt.indexOf(latest)
  return parts.findIndex((part) => isLinked(part) && !isPartDone(part, progress))
}

/** Like `openingLink`, but a story or a whole lesson opens where the learner stopped. */
export function resumeLink(part: LinkedPart, { places }: Progress, lang: Language, plan?: Pick<Plan, 'id'>): string {
  const place = places[partKey(part)]
  if (part.kind === 'lesson' && place) return lessonLink(part.id, part.section ?? place.part)
  if (part.kind !== 'story' || !place) return openingLink(part, lang, plan)
  return writeWalkthroughLink(part.pattern, { id: part.id, stepId: place.part, ...(plan && { plan: plan.id }) })
}

/** The stories that lead straight into a story of another pattern. */
const SEQUELS: Readonly<Record<ProgressKey, ProgressKey>> = {
  'story:primer/one-server-or-many': 'story:circuit-breaker/when-a-service-fails',
  'story:leader-election/one-leader-or-two': 'story:consensus/how-raft-works',
}

/**
 * Returns the story to take after a story, a lesson or a challenge: its sequel, else a story of the same pattern, else
 * one of the next pattern. `ownParts` are those of the pattern, if it is loaded, since a few stories are in no plan.
 */
export function suggestNextStory(
  finished: ProgressKey,
  progress: Progress,
  catalogue: readonly Card[],
  ownParts: readonly SimulationPart[] = [],
): SimulationPart | undefined {
  const [id = ''] = splitKey(finished).ids
  const patternId = patternOfLesson(id) ?? id
  const candidates = [
    ...plannedStories.filter((story) => partKey(story) === SEQUELS[finished]),
    ...ownParts.filter(({ kind }) => kind === 'story'),
    ...patternsFrom(patternId, catalogue).flatMap((id) => plannedStories.filter(({ pattern }) => pattern === id)),
  ]
  return candidates.find((story) => partKey(story) !== finished && !isPartDone(story, progress))
}

/** Returns a pattern's stories and challenges. */
export function partsOf({ card, walkthroughs = [], challenges }: Pattern): readonly SimulationPart[] {
  const common = { pattern: card.id, minutes: DEFAULT_MINUTES }
  return [
    ...walkthroughs.map(
      (story): SimulationPart => ({ ...common, kind: 'story', id: story.id, title: walkthroughTitle(card.id, story) }),
    ),
    ...challenges.map(({ id, title }): SimulationPart => ({ ...common, kind: 'challenge', id, title })),
  ]
}

/** Returns a story as a part. One that is in no built-in plan takes its pattern's title. */
export function storyPart(card: Pick<Card, 'id' | 'title'>, id: string): SimulationPart {
  const title = walkthroughTitle(card.id, { id, title: card.title })
  return { kind: 'story', pattern: card.id, id, title, minutes: DEFAULT_MINUTES }
}
