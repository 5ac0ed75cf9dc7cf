// Publish-subscribe: a broker copies each message to every subscriber. The variants are MQTT, an event bus between
// services, and direct calls between the same services.

import { definePattern } from '../../pattern-api/definePattern.ts'
import { claims } from './claims/claims.ts'
import { describeChange } from './claims/evidence.ts'
import { captions } from './content/captions.ts'
import { card } from './content/card.ts'
import { challenges } from './content/challenges.ts'
import { remedies } from './content/remedies.ts'
import { roles } from './content/roles.ts'
import { situations } from './content/situations.ts'
import { statusRules } from './content/status.ts'
import { publisherOf, topology } from './content/topology.ts'
import { variants } from './content/variants.ts'
import { oneHandlerFails } from './content/walkthroughs/oneHandlerFails.ts'
import { tenSeconds } from './content/walkthroughs/tenSeconds.ts'
import { parameters, warnings } from './parameters.ts'
import { backlogChart } from './picture/charts.ts'
import { metrics } from './picture/metrics.ts'

export default definePattern({
  card,
  roles,
  variants,
  parameters,
  warnings,
  challenges,
  situations,
  walkthroughs: [tenSeconds, oneHandlerFails],
  claims,
  remedies,
  describeResult: (_, variant) => (variant === 'inTurn' ? undefined : 'accepted'),
  impact: statusRules,
  describeChange,
  captions: (_, variant) => captions(variant),
  charts: (_, variant) => (variant === 'inTurn' ? [] : [backlogChart(variant)]),
  topology,
  metrics: (trace, _untilUs, _settings, variant) => metrics(trace, variant),
  operations: {
    publish: { arguments: 'none', title: { en: 'Publish', fr: 'Publier' } },
    clear: { arguments: 'none', title: { en: 'Clear the retained message', fr: 'Effacer le message retenu' } },
  },
  requestButton: () => ({ title: { en: 'Publish a message', fr: 'Publier un message' } }),
  workload: (_, variant) => ({ next: () => ({ client: publisherOf(variant), operation: { type: 'publish' } }) }),
  untilMs: 30_000,
  speed: 1,
})
