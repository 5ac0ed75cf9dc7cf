// Leader-follower replication: one server accepts all writes. The others copy its log, serve reads and can replace it.

import { definePattern } from '../../pattern-api/definePattern.ts'
import { newValue } from '../../pattern-api/requestButton.ts'
import { describeRead, isWrite } from '../../pattern-parts/requestResults.ts'
import { claims } from './claims/claims.ts'
import { captions } from './content/captions.ts'
import { card } from './content/card.ts'
import { challenges } from './content/challenges.ts'
import { remedies } from './content/remedies.ts'
import { roles } from './content/roles.ts'
import { situations } from './content/situations.ts'
import { statusRules } from './content/status.ts'
import { topology } from './content/topology.ts'
import { variants } from './content/variants.ts'
import { lagAndFailover } from './content/walkthroughs/lagAndFailover.ts'
import { parameters, warnings } from './parameters.ts'
import { charts } from './picture/charts.ts'
import { metrics } from './picture/metrics.ts'
import type { Operation } from './protocol/trace.ts'

export default definePattern({
  card,
  roles,
  variants,
  parameters,
  warnings,
  challenges,
  situations,
  walkthroughs: [lagAndFailover],
  claims,
  remedies,
  describeResult: describeRead,
  acknowledgesWrite: isWrite,
  impact: statusRules,
  captions,
  charts,
  metrics,
  untilMs: 20_000,
  speed: 0.2,
  operations: {
    put: { arguments: 'assignment', example: { x: 7 }, title: { en: 'Write a value', fr: 'Écrire une valeur' } },
    get: { arguments: 'named', example: { key: 'x' }, title: { en: 'Read a key', fr: 'Lire une clé' } },
  },
  requestButton: () => ({ arguments: (count) => ({ x: newValue(count) }) }),
  topology,
  // Each write has a unique value, so that a read identifies the write that it saw.
  workload: () => ({
    next: (random, count) => {
      const operation: Operation = random.chance(50)
        ? { type: 'put', key: 'x', value: count }
        : { type: 'get', key: 'x' }
      return { client: 'client', operation }
    },
  }),
})
