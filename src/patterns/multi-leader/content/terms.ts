import type { Term } from '../../../pattern-api/term.ts'

export const terms: readonly Term[] = [
  {
    id: 'multi-leader-replication',
    name: { en: 'multi-leader replication', fr: 'réplication multi-maître' },
    forms: ['multi-master'],
    definition: {
      en: 'Replication in which several nodes accept writes, and send them to each other afterwards.',
      fr: 'Réplication dans laquelle plusieurs nœuds acceptent les écritures, et se les transmettent ensuite.',
    },
    example: { pattern: 'multi-leader', situation: 'two-names' },
  },
  {
    id: 'sibling',
    name: { en: 'sibling', fr: 'sibling (version concurrente)' },
    definition: {
      en: 'One of several concurrent versions of a value, which are all kept until a later write replaces them.',
      fr: 'L’une des versions concurrentes d’une valeur, qui sont toutes conservées jusqu’à ce qu’une écriture ultérieure les remplace.',
    },
    example: { pattern: 'multi-leader', situation: 'both-stay' },
  },
  {
    id: 'crdt',
    name: { en: 'conflict-free replicated data type (CRDT)', fr: 'CRDT (type de données répliqué sans conflit)' },
    forms: ['CRDT'],
    definition: {
      en: 'A data type whose replicas merge automatically, and reach the same value whatever the order of the updates.',
      fr: 'Type de données dont les réplicas fusionnent automatiquement, et aboutissent à la même valeur quel que soit l’ordre des mises à jour.',
    },
    example: { pattern: 'multi-leader', situation: 'two-names' },
  },
  {
    id: 'g-counter',
    name: { en: 'G-Counter (grow-only counter)', fr: 'G-Counter (compteur croissant)' },
    forms: ['grow-only counter'],
    definition: {
      en: 'A CRDT counter in which each replica increments only its own entry, and whose value is the sum of the entries.',
      fr: 'Compteur CRDT dans lequel chaque réplica n’incrémente que sa propre entrée, et dont la valeur est la somme des entrées.',
    },
    example: { pattern: 'multi-leader', situation: 'two-names' },
  },
  {
    id: 'or-set',
    name: { en: 'OR-Set (observed-remove set)', fr: 'OR-Set (observed-remove set)' },
    forms: ['observed-remove set'],
    definition: {
      en: 'A CRDT set in which a removal cancels only the additions that its author had seen.',
      fr: 'Ensemble CRDT dans lequel un retrait n’annule que les ajouts que son auteur avait vus.',
    },
    example: { pattern: 'multi-leader', situation: 'answer-before-the-question' },
  },
  {
    id: 'strong-eventual-consistency',
    name: { en: 'strong eventual consistency', fr: 'cohérence à terme forte (strong eventual consistency)' },
    definition: {
      en: 'The guarantee that replicas that have received the same updates are in the same state, whatever the order of arrival.',
      fr: 'Garantie que des réplicas ayant reçu les mêmes mises à jour sont dans le même état, quel que soit l’ordre d’arrivée.',
    },
    example: { pattern: 'multi-leader', situation: 'answer-before-the-question' },
  },
]
