// The changes that can prevent a violation, best first.
import type { Remedy } from '../../../pattern-api/remedy.ts'
import { GAP_REMEDIES } from '../../../pattern-parts/roles/partialResults.ts'
import type { CompositionSettings } from '../parameters.ts'

export const remedies: readonly Remedy<CompositionSettings>[] = [
  ...GAP_REMEDIES,
  {
    id: 'validate-offers',
    title: { en: 'Validate each offer before comparing prices', fr: 'Valider chaque offre avant de comparer les prix' },
    cost: {
      en: 'The aggregator needs rules for what a valid offer is, and a wrong but plausible price still gets through.',
      fr: 'L’agrégateur doit savoir ce qu’est une offre valide, et un prix faux mais plausible passe quand même.',
    },
    parameters: { checkOffers: true },
  },
]
