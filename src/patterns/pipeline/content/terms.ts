import type { Term } from '../../../pattern-api/term.ts'

const pattern = 'pipeline'

export const terms: readonly Term[] = [
  {
    id: 'pipes-and-filters',
    name: { en: 'pipes and filters', fr: 'pipes and filters (tubes et filtres)' },
    forms: ['pipeline'],
    definition: {
      en: 'A design that splits a task into stages (the filters), connected by queues (the pipes).',
      fr: 'Architecture qui découpe un traitement en étapes (les filtres), reliées par des files (les tubes).',
    },
    example: { pattern, situation: 'two-more-hands' },
  },
  {
    id: 'stateless',
    name: { en: 'stateless', fr: 'stateless (sans état)' },
    definition: {
      en: 'Describes a component that remembers nothing between two messages, so that any copy of it can handle any message.',
      fr: 'Se dit d’un composant qui ne retient rien entre deux messages : n’importe quelle copie peut donc traiter n’importe quel message.',
    },
    example: { pattern, situation: 'crash-with-an-order' },
  },
  {
    id: 'stateful',
    name: { en: 'stateful', fr: 'stateful (avec état)' },
    definition: {
      en: 'Describes a component that depends on data kept from earlier messages.',
      fr: 'Se dit d’un composant qui dépend de données conservées depuis les messages précédents.',
    },
    example: { pattern, situation: 'state-that-never-comes' },
  },
]
