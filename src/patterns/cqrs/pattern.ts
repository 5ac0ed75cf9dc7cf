// Command Query Responsibility Segregation (CQRS) and event sourcing, in a shop: a write model validates orders and
// stores them, and a read model is projected from the store.

import { definePattern } from '../../pattern-api/definePattern.ts'
import { takesNumber } from '../../pattern-parts/takesNumber.ts'
import { claims } from './claims/claims.ts'
import { describeRecord } from './claims/evidence.ts'
import { captions } from './content/captions.ts'
import { card } from './content/card.ts'
import { challenges } from './content/challenges.ts'
import { describeResult } from './content/describeResult.ts'
import { remedies } from './content/remedies.ts'
import { roles } from './content/roles.ts'
import { situations } from './content/situations.ts'
import { statusRules } from './content/status.ts'
import { topology } from './content/topology.ts'
import { variants } from './content/variants.ts'
import { ordersAndProjections } from './content/walkthroughs/ordersAndProjections.ts'
import { parameters } from './parameters.ts'
import { metrics } from './picture/metrics.ts'

const QUANTITY = { en: 'quantity {value}', fr: 'quantité {value}' }

export default definePattern({
  card,
  roles,
  variants,
  parameters,
  challenges,
  situations,
  walkthroughs: [ordersAndProjections],
  claims,
  remedies,
  describeResult,
  impact: statusRules,
  captions,
  describeRecord,
  metrics,
  operations: {
    order: {
      arguments: 'named',
      example: { pieces: 1 },
      check: takesNumber({ name: 'pieces', min: 1 }),
      title: { en: 'Place an order', fr: 'Faire un achat' },
      labels: { pieces: QUANTITY },
    },
    return: {
      arguments: 'named',
      example: { pieces: 1 },
      check: takesNumber({ name: 'pieces', min: 1 }),
      title: { en: 'Return items', fr: 'Retourner des articles' },
      labels: { pieces: QUANTITY },
    },
    get: {
      arguments: 'named',
      optional: ['upTo'],
      check: takesNumber({ name: 'upTo', min: 0 }),
      title: { en: 'Read the order totals', fr: 'Lire le total des achats' },
      labels: { upTo: { en: 'up to event {value}', fr: 'jusqu’à l’événement {value}' } },
    },
  },
  untilMs: 30_000,
  speed: 0.1,
  topology,
  workload: ({ readShare }) => ({
    next: (random) => {
      const isRead = random.chance(readShare)
      return { client: 'client', operation: { type: isRead ? 'get' : 'order' } }
    },
  }),
})
