// Chooses where the start page's main button leads: back to where the learner stopped, or on to what comes next.

import type { Card, Pattern } from '../../../pattern-api/definePattern.ts'
import { lessonLink } from '../../../runs/links/lessonLink.ts'
import { type BuiltInPlan, isLinked, type LinkedPart, type Plan } from '../../../runs/plans/plan.ts'
import {
  listNewestFirst,
  type Place,
  type Progress,
  type ProgressKey,
  splitKey,
} from '../../../runs/progress/progress.ts'
import type { Language, LocalizedText } from '../../../text/localizedText.ts'
import type { PlanPosition } from '../../learn/course/navigation.ts'
import {
  finishingKeys,
  indexToContinue,
  isPartDone,
  partKey,
  partsOf,
  resumeLink,
  storyPart,
  suggestNextStory,
} from '../../learn/course/planProgress.ts'
import { plans as builtInPlans, isChapterPlanId, primer as primerStory } from '../../learn/course/plans.ts'
import { listLessons } from '../../learn/lesson/lessonList.ts'

export interface NextLink {
  readonly href: string
  readonly title: LocalizedText
  readonly position?: PlanPosition
  /** Set if the learner has neither finished nor left anything, so there is nothing to continue. */
  readonly isStart?: true
}

interface Context {
  readonly progress: Progress
  readonly catalogue: readonly Card[]
  readonly myPlans: readonly Plan[]
  /** The plan from which the learner last opened a part. */
  readonly followedPlan?: Plan | undefined
  /** The pattern of the last thing done, once it has been downloaded. */
  readonly lastPattern?: Pattern | null | undefined
  readonly lang: Language
}

/** Returns null once every plan is done. */
export function findNextLink(context: Context): NextLink | null {
  const { progress, catalogue, myPlans, followedPlan, lastPattern, lang } = context
  const [lastDone, { at: lastDoneAt } = { at: -1 }] = listNewestFirst(progress.done)[0] ?? []
  const places = listNewestFirst(progress.places).flatMap(([key, place]) => {
    const link = linkToPlace(key, place, context)
    return link ? { link, at: place.at } : []
  })
  const [lastPlace] = places
  if (lastPlace && lastPlace.at > lastDoneAt) return lastPlace.link

  const linkTo = (part: LinkedPart, plan?: Plan): NextLink => ({
    href: resumeLink(part, progress, lang, plan),
    title: part.title,
  })
  if (!lastDone) return { ...linkTo(primerStory), isStart: true }
  const linkInto = (plan: Plan): NextLink[] => {
    const index = indexToContinue(plan.parts, progress)
    const part = plan.parts[index]
    return part && isLinked(part) ? [{ ...linkTo(part, plan), position: { plan, index } }] : []
  }
  // Nearly every story is in a built-in plan, so finishing one does not show that the learner follows that plan.
  const isStory = splitKey(lastDone).kind === 'story'
  const [inPlan] = [
    ...myPlans,
    ...(followedPlan ? [followedPlan] : []),
    ...builtInPlans.filter((plan) => !isStory || isTakenInOrder(plan, lastDone, progress)),
  ]
    .filter(({ parts }) => parts.filter(isLinked).some((part) => finishingKeys(part).includes(lastDone)))
    .flatMap(linkInto)
  if (inPlan) return inPlan
  const story = suggestNextStory(lastDone, progress, catalogue, lastPattern ? partsOf(lastPattern) : [])
  return story ? linkTo(story) : (lastPlace?.link ?? builtInPlans.flatMap(linkInto)[0] ?? null)
}

/** True if the learner has come to this part through all the earlier ones. */
function isTakenInOrder({ parts }: BuiltInPlan, key: ProgressKey, progress: Progress): boolean {
  const index = parts.map(partKey).indexOf(key)
  return index > 0 && parts.slice(0, index).every((part) => isPartDone(part, progress))
}

/** Returns null for a place in a pattern that this version does not have, or in a section that is no longer to be read. */
function linkToPlace(key: ProgressKey, place: Place, { progress, catalogue, myPlans, lang }: Context): NextLink | null {
  const { kind, ids } = splitKey(key)
  const [pattern, story] = ids
  if (kind === 'lesson' && ids.length > 1) {
    const plan = myPlans.find(({ id }) => id === place.plan)
    const index = plan?.parts.findIndex((part) => isLinked(part) && partKey(part) === key) ?? -1
    const part = plan?.parts[index]
    if (!plan || !part || !isLinked(part) || isPartDone(part, progress)) return null
    return { href: resumeLink(part, progress, lang), title: part.title, position: { plan, index } }
  }
  const card = listLessons(catalogue).find(({ id }) => id === pattern)
  if (!card) return null
  if (kind === 'lesson') return { href: lessonLink(card.id, place.part), title: card.title }
  if (kind !== 'story' || story === undefined) return null
  const part = storyPart(card, story)
  const plan = isChapterPlanId(place.plan)
    ? { id: place.plan }
    : [...myPlans, ...builtInPlans].find(({ id }) => id === place.plan)
  return { href: resumeLink(part, progress, lang, plan), title: part.title }
}
