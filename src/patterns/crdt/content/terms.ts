import type { Term } from '../../../pattern-api/term.ts'

const example = (situation: string) => ({ pattern: 'crdt', situation })

export const terms: readonly Term[] = [
  {
    id: 'rga',
    name: { en: 'replicated growable array (RGA)', fr: 'RGA (replicated growable array)' },
    forms: ['RGA'],
    definition: {
      en: 'A CRDT for lists and text, in which each element has a permanent id and is inserted after another element.',
      fr: 'CRDT pour les listes et le texte, dans lequel chaque élément a un identifiant permanent et s’insère après un autre élément.',
    },
    example: example('two-letters'),
  },
  {
    id: 'rga-anchor',
    name: { en: 'anchor (RGA)', fr: 'ancre (RGA)' },
    definition: {
      en: 'The character that an edit refers to by its id: the one that it is inserted after, or the one that it deletes.',
      fr: 'Caractère qu’une modification désigne par son identifiant : celui après lequel elle s’insère, ou celui qu’elle supprime.',
    },
    example: example('deleted-anchor'),
  },
  {
    id: 'operational-transformation',
    name: { en: 'operational transformation (OT)', fr: 'transformation opérationnelle (OT)' },
    definition: {
      en: 'A way of merging edits that keeps their indexes, and adjusts each one for the concurrent edits applied before it.',
      fr: 'Méthode de fusion qui conserve les indices des modifications, et corrige chacun d’après les modifications concurrentes déjà appliquées.',
    },
    example: example('shifted-index'),
  },
]
