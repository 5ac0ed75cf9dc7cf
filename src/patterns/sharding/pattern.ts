// Sharding: a router forwards each request to the shard that owns its key. Keys migrate when shards join or leave.

import { definePattern } from '../../pattern-api/definePattern.ts'
import { inTurn } from '../../pattern-api/requestButton.ts'
import { describeRead } from '../../pattern-parts/requestResults.ts'
import type { Operation } from '../../sim/trace.ts'
import { claims } from './claims/claims.ts'
import { captions } from './content/captions.ts'
import { card } from './content/card.ts'
import { challenges } from './content/challenges.ts'
import { remedies } from './content/remedies.ts'
import { roles } from './content/roles.ts'
import { situations } from './content/situations.ts'
import { statusRules } from './content/status.ts'
import { tasks } from './content/tasks.ts'
import { topology } from './content/topology.ts'
import { variants } from './content/variants.ts'
import { addingAShard } from './content/walkthroughs/addingAShard.ts'
import { parameters, warnings } from './parameters.ts'
import { keysByShard } from './picture/charts.ts'
import { metrics } from './picture/metrics.ts'
import { initialKeys } from './protocol/cluster.ts'

/** One request in this many is a write. */
const WRITE_INTERVAL = 5

export default definePattern({
  card,
  roles,
  variants,
  parameters,
  warnings,
  challenges,
  tasks,
  situations,
  walkthroughs: [addingAShard],
  claims,
  remedies,
  describeResult: describeRead,
  impact: statusRules,
  captions,
  charts: (settings) => [keysByShard(settings)],
  metrics,
  operations: {
    get: { arguments: 'named', example: { key: 'a' }, title: { en: 'Read a key', fr: 'Lire une clé' } },
    put: { arguments: 'assignment', example: { a: 7 }, title: { en: 'Write a key', fr: 'Écrire une clé' } },
    delete: { arguments: 'named', example: { key: 'a' }, title: { en: 'Delete a key', fr: 'Supprimer une clé' } },
  },
  requestButton: (settings) => ({ arguments: (count) => ({ key: inTurn(initialKeys(settings), count) }) }),
  untilMs: 15_000,
  speed: 0.2,
  topology,
  workload: (settings) => {
    const keys = initialKeys(settings)
    return {
      next: (random, count) => {
        const isHot = random.chance(settings.hotKey)
        const key = keys[isHot ? 0 : random.int(0, keys.length - 1)] as string
        const isWrite = random.int(1, WRITE_INTERVAL) === 1
        const operation: Operation = isWrite ? { type: 'put', key, value: count + 1 } : { type: 'get', key }
        return { client: 'client', operation }
      },
    }
  },
})
