import type { Term } from '../../../pattern-api/term.ts'

export const terms: readonly Term[] = [
  {
    id: 'api-composition',
    name: { en: 'API composition', fr: 'composition d’API' },
    forms: ['API composer', 'composeur d’API'],
    definition: {
      en: 'Answering a query by calling the services that own the data and combining their responses.',
      fr: 'Technique qui répond à une requête en appelant les services qui détiennent les données, puis en combinant leurs réponses.',
    },
    example: { pattern: 'api-composition', situation: 'all-at-once' },
  },
  {
    id: 'aggregator',
    name: { en: 'aggregator', fr: 'agrégateur' },
    definition: {
      en: 'A component that collects related messages and combines them into a single result.',
      fr: 'Composant qui collecte des messages liés entre eux et les combine en un seul résultat.',
    },
    example: { pattern: 'api-composition', situation: 'the-lowest-price' },
  },
  {
    id: 'n-plus-one-problem',
    name: { en: 'N+1 problem', fr: 'problème N+1' },
    definition: {
      en: 'Making one call to fetch a list, then one more call for each of its N items.',
      fr: 'Fait d’effectuer un appel pour obtenir une liste, puis un appel de plus pour chacun de ses N éléments.',
    },
    example: { pattern: 'api-composition', situation: 'one-after-the-other' },
  },
  {
    id: 'batching',
    name: { en: 'batching', fr: 'batching (regroupement par lots)' },
    definition: {
      en: 'Grouping several operations into one, so that they share its fixed cost.',
      fr: 'Regroupement de plusieurs opérations en une seule, pour n’en payer le coût fixe qu’une fois.',
    },
    example: { pattern: 'api-composition', situation: 'in-one-call' },
  },
  {
    id: 'in-memory-join',
    name: { en: 'in-memory join', fr: 'jointure en mémoire' },
    definition: {
      en: 'Combining records from several sources in application code instead of in a database.',
      fr: 'Combinaison de données de plusieurs sources dans le code de l’application plutôt que dans une base.',
    },
    example: { pattern: 'api-composition', situation: 'all-at-once' },
  },
  {
    id: 'consistent-snapshot',
    name: { en: 'consistent snapshot', fr: 'snapshot cohérent' },
    forms: ['instantané cohérent'],
    definition: {
      en: 'A view in which all the data reflects the same point in time.',
      fr: 'Vue dans laquelle toutes les données correspondent au même instant.',
    },
    example: { pattern: 'api-composition', situation: 'two-names-on-one-page' },
  },
]
