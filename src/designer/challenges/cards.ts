// The list of design challenges. It is apart from their content, so that a list or a search loads none of the designer.
import type { LocalizedText } from '../../text/localizedText.ts'

export interface DesignChallengeCard {
  readonly id: string
  readonly title: LocalizedText
  readonly difficulty: 'easy' | 'medium' | 'hard'
}

export const designChallengeCards = [
  { id: 'lose-a-server', difficulty: 'easy', title: { en: 'Lose a server', fr: 'Un serveur en moins' } },
  { id: 'charged-twice', difficulty: 'easy', title: { en: 'Charged twice', fr: 'Débité deux fois' } },
  { id: 'one-hot-key', difficulty: 'easy', title: { en: 'One hot key', fr: 'Une clé très demandée' } },
  { id: 'noisy-neighbour', difficulty: 'medium', title: { en: 'Noisy neighbour', fr: 'Voisin bruyant' } },
  {
    id: 'slow-recommendations',
    difficulty: 'medium',
    title: { en: 'Slow suggestions', fr: 'Suggestions lentes' },
  },
  { id: 'cold-start', difficulty: 'medium', title: { en: 'Cold start', fr: 'Démarrage à froid' } },
  { id: 'flash-sale', difficulty: 'medium', title: { en: 'Flash sale', fr: 'Vente flash' } },
  { id: 'failover', difficulty: 'medium', title: { en: 'Database failover', fr: 'Basculement de la base' } },
  { id: 'too-many-requests', difficulty: 'medium', title: { en: 'Too many requests', fr: 'Quota dépassé' } },
  { id: 'lose-a-zone', difficulty: 'hard', title: { en: 'Lose a zone', fr: 'Une zone en moins' } },
  { id: 'late-autoscaling', difficulty: 'hard', title: { en: 'Late autoscaling', fr: 'Autoscaling tardif' } },
  { id: 'twenty-seven-calls', difficulty: 'hard', title: { en: 'Twenty-seven calls', fr: 'Vingt-sept appels' } },
] as const satisfies readonly DesignChallengeCard[]

/** Returns the fragment of the link that opens a challenge on its starting design. */
export function designChallengeLink(id: string): string {
  return `#/design?challenge=${id}`
}
