// Looks up catalogue cards and their thumbnails.

import { BLANK_PAGE } from '../../../exercises/blank-page/card.ts'
import type { Card } from '../../../pattern-api/definePattern.ts'
import type { Thumbnail, Thumbnails } from '../../../pattern-api/thumbnail.ts'
import { card as primer } from '../../../patterns/primer/content/card.ts'
import type { SimulationPart } from '../../../runs/plans/plan.ts'
import { DESIGN_CARD } from '../../../runs/subjects/designCard.ts'

const thumbnailModules = import.meta.glob<Thumbnails>('../../../patterns/*/content/thumbnail.ts', {
  import: 'thumbnails',
  eager: true,
})
const thumbnailsByCard: Thumbnails = Object.assign({}, ...Object.values(thumbnailModules))

/** The gateway's thumbnail shows a small system, and that of peer-to-peer a mesh of equal nodes. */
const BORROWED_THUMBNAILS = new Map([
  [DESIGN_CARD.id, 'api-gateway'],
  [BLANK_PAGE.id, 'peer-to-peer'],
])

export function thumbnailOf({ id }: Pick<Card, 'id'>): Thumbnail {
  return thumbnailsByCard[BORROWED_THUMBNAILS.get(id) ?? id] ?? []
}

/**
 * Returns the card for a part of a plan. If a task's situation demonstrates a sub-pattern, this is the sub-pattern's
 * card. A teacher's plan may come from a later version, so an unknown pattern is named by its id.
 */
export function cardOfPart(part: SimulationPart, catalogue: readonly Card[]): Pick<Card, 'id' | 'title'> {
  if (part.pattern === primer.id) return primer
  if (part.pattern === DESIGN_CARD.id) return DESIGN_CARD
  if (part.pattern === BLANK_PAGE.pattern) return BLANK_PAGE
  const card = catalogue.find(({ id }) => id === part.pattern)
  if (!card) return { id: part.pattern, title: { en: part.pattern, fr: part.pattern } }
  return card.parts?.find(({ situation }) => part.kind === 'task' && situation === part.id) ?? card
}
