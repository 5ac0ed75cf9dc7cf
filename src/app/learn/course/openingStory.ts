// A task or a challenge of a class opens on its prediction, which then leads into it.
import { predictionId } from '../../../pattern-api/prediction.ts'
import { partLink } from '../../../runs/plans/partLink.ts'
import type { LinkedPart, Plan, PlanPart, StoryPart } from '../../../runs/plans/plan.ts'
import type { Language } from '../../../text/localizedText.ts'
import { hasPrediction } from './activities.ts'

/** Returns the story that the part starts with: itself or its prediction. Null if it has none. */
export function openingStory(part: PlanPart): StoryPart | null {
  if (part.kind === 'story') return part
  if ((part.kind !== 'challenge' && part.kind !== 'checkedTask') || !hasPrediction(part.pattern, part.id)) return null
  return { ...part, kind: 'story', id: predictionId(part.id) }
}

/** Like `partLink`, for someone who follows the plan. */
export function openingLink(part: LinkedPart, lang: Language, plan?: Pick<Plan, 'id'>): string {
  return partLink(openingStory(part) ?? part, lang, plan)
}
