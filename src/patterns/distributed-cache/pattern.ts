// Two apps share a cache in front of a database. By default, app1 reads prices and app2 updates them.

import { definePattern } from '../../pattern-api/definePattern.ts'
import { nameResult } from '../../pattern-parts/requestResults.ts'
import { CLIENT_NAME, linkFactory } from '../../pattern-parts/topologies.ts'
import { COMMON_LABELS } from '../../sim/interventions/wording/argumentLabels.ts'
import { nodeName } from '../../text/nodeNames.ts'
import { formatAmount } from '../../text/numbers.ts'
import { claims } from './claims/claims.ts'
import { describeChange } from './claims/evidence.ts'
import { captions } from './content/captions.ts'
import { card } from './content/card.ts'
import { challenges } from './content/challenges.ts'
import { remedies } from './content/remedies.ts'
import { roles } from './content/roles.ts'
import { situations } from './content/situations.ts'
import { statusRules } from './content/status.ts'
import { variants } from './content/variants.ts'
import { cacheStampede } from './content/walkthroughs/cacheStampede.ts'
import { stalePrice } from './content/walkthroughs/stalePrice.ts'
import { parameters, warnings } from './parameters.ts'
import { charts } from './picture/charts.ts'
import { metrics } from './picture/metrics.ts'
import { APPS } from './protocol/client.ts'
import { keysOf } from './protocol/database.ts'

export default definePattern({
  card,
  roles,
  variants,
  parameters,
  warnings,
  challenges,
  situations,
  walkthroughs: [stalePrice, cacheStampede],
  claims,
  remedies,
  describeResult: ({ operation, completed: { value } }) =>
    operation.type === 'get' && value !== null ? nameResult('price', 'prix', formatAmount(value)) : undefined,
  impact: statusRules,
  describeChange,
  charts,
  captions,
  metrics,
  operations: {
    get: { arguments: 'named', example: { key: 'price' }, title: { en: 'Read a price', fr: 'Lire un prix' } },
    // In `put price=12`, the argument's name is a key that the user chooses, so only `by` has a label.
    put: {
      arguments: 'named',
      example: { price: 12 },
      title: { en: 'Update a price', fr: 'Modifier un prix' },
      labels: { by: COMMON_LABELS.by },
    },
    invalidate: {
      arguments: 'named',
      example: { key: 'price' },
      title: { en: 'Invalidate a cache entry', fr: 'Invalider une entrée du cache' },
    },
  },
  untilMs: 30_000,
  speed: 0.1,
  topology: (settings, variant) => {
    const link = linkFactory(settings)
    return {
      nodes: [
        { id: 'client', role: 'client', name: CLIENT_NAME },
        ...APPS.map((id, index) => ({ id, role: 'app', name: nodeName(`App ${index + 1}`, `l’appli ${index + 1}`) })),
        { id: 'cache', role: 'cache', name: nodeName('the cache', 'le cache') },
        { id: 'db', role: 'database', name: nodeName('the database', 'la base') },
      ],
      links: [
        ...APPS.flatMap((id) => [link('client', id), link(id, 'cache'), link(id, 'db')]),
        ...(variant === 'eventFed' ? [link('cache', 'db')] : []),
      ],
      arrangement: 'columns',
    }
  },
  // Each write has a unique value, so that a read shows which write it saw.
  workload: ({ keys, writeShare }) => ({
    next: (random, count) => {
      const key = keysOf(keys)[random.int(0, keys - 1)] as string
      const isWrite = random.chance(writeShare)
      return { client: 'client', operation: isWrite ? { type: 'put', [key]: 10 + count } : { type: 'get', key } }
    },
  }),
})
