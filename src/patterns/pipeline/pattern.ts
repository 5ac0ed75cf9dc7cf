// Orders pass through three stages. Each stage has a queue, and workers that can join and leave.

import { definePattern } from '../../pattern-api/definePattern.ts'
import { accepted } from '../../pattern-parts/requestResults.ts'
import { claims } from './claims/claims.ts'
import { describeRecord } from './claims/evidence.ts'
import { captions } from './content/captions.ts'
import { card } from './content/card.ts'
import { challenges } from './content/challenges.ts'
import { remedies } from './content/remedies.ts'
import { roles } from './content/roles.ts'
import { situations } from './content/situations.ts'
import { statusRules } from './content/status.ts'
import { topology } from './content/topology.ts'
import { bottleneck } from './content/walkthroughs/bottleneck.ts'
import { parameters, warnings } from './parameters.ts'
import { backlogChart } from './picture/charts.ts'
import { metrics } from './picture/metrics.ts'

export default definePattern({
  card,
  roles,
  variants: [
    {
      id: 'stateless',
      title: { en: 'Stateless', fr: 'Stateless (sans état)' },
      summary: {
        en: 'Each order carries all its data, so any worker can process it.',
        fr: 'Chaque commande transporte toutes ses données : n’importe quel worker peut la traiter.',
      },
    },
    {
      id: 'stateful',
      title: { en: 'Stateful (central store)', fr: 'Stateful (état centralisé)' },
      summary: {
        en: 'An order carries only its number. Its data is in a central store, where a worker locks the order while processing it.',
        fr: 'Une commande ne transporte que son numéro. Les workers la verrouillent et lisent ses données dans un stockage central.',
      },
    },
  ],
  parameters,
  warnings,
  challenges,
  situations,
  walkthroughs: [bottleneck],
  claims,
  remedies,
  describeResult: accepted,
  captions,
  impact: statusRules,
  describeRecord,
  charts: () => [backlogChart],
  metrics,
  operations: { request: { arguments: 'none', title: { en: 'Place an order', fr: 'Passer une commande' } } },
  untilMs: 15_000,
  speed: 0.5,
  topology,
})
