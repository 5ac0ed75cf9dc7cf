// The cards of the catalogue with their drawings.
import type { Card } from '../../patterns/definePattern.ts'
import { card as primer } from '../../patterns/primer/card.ts'
import type { Thumbnail, Thumbnails } from '../../patterns/thumbnail.ts'
import type { Step } from './plans.ts'

const drawings = import.meta.glob<Thumbnails>('../../patterns/*/thumbnail.ts', { import: 'thumbnails', eager: true })
const byCard: Thumbnails = Object.assign({}, ...Object.values(drawings))

export function thumbnailOf({ id }: Pick<Card, 'id'>): Thumbnail {
  return byCard[id] ?? []
}

/** The card that stands for a step: its pattern's, or that of the part which its situation shows. */
export function cardAt({ pattern, situation }: Step, catalogue: readonly Card[]): Pick<Card, 'id' | 'title'> {
  if (pattern === primer.id) return primer
  const card = catalogue.find(({ id }) => id === pattern)
  if (!card) throw new Error(`There is no pattern ${pattern}.`)
  return card.parts?.find((part) => part.situation === situation) ?? card
}
