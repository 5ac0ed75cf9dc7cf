// Leaderless replication: any replica coordinates a request, and waits for a quorum of the key's replicas.

import { definePattern } from '../../pattern-api/definePattern.ts'
import { newValue } from '../../pattern-api/requestButton.ts'
import { describeRead, isWrite } from '../../pattern-parts/requestResults.ts'
import { pick } from '../../sim/random.ts'
import { claims } from './claims/claims.ts'
import { describeChange } from './claims/evidence.ts'
import { captions } from './content/captions.ts'
import { card } from './content/card.ts'
import { challenges } from './content/challenges.ts'
import { remedies } from './content/remedies.ts'
import { roles } from './content/roles.ts'
import { situations } from './content/situations.ts'
import { statusRules } from './content/status.ts'
import { tasks } from './content/tasks.ts'
import { topology } from './content/topology.ts'
import { catchingUp } from './content/walkthroughs/catchingUp.ts'
import { quorumOverlap } from './content/walkthroughs/quorumOverlap.ts'
import { warnings } from './content/warnings.ts'
import { KEYS, parameters } from './parameters.ts'
import { charts } from './picture/charts.ts'
import { metrics } from './picture/metrics.ts'
import { clientIds } from './protocol/ring.ts'
import type { StoreOperation } from './protocol/trace.ts'

export default definePattern({
  card,
  variants: [
    {
      id: 'cassandra',
      title: { en: 'Strict quorum (Cassandra)', fr: 'Quorum strict (Cassandra)' },
      summary: {
        en: 'Only the replicas that store a key count towards its quorums. When two writes conflict, the later timestamp wins.',
        fr: 'Seuls les réplicas qui stockent une clé comptent dans ses quorums. En cas de conflit entre deux écritures, l’horodatage le plus récent l’emporte.',
      },
      // Since Cassandra 4.0, a table's `read_repair` is BLOCKING by default.
      defaults: { readRepair: 'blocking' },
      formerDefaults: { 2: { readRepair: 'background' } },
    },
    {
      id: 'dynamo',
      title: { en: 'Sloppy quorum (Dynamo)', fr: 'Quorum relâché (Dynamo)' },
      summary: {
        en: 'Another node can stand in for an unreachable replica and count towards the quorum. When two writes conflict, both values are kept.',
        fr: 'Un autre nœud peut remplacer un réplica injoignable et compter dans le quorum. En cas de conflit entre deux écritures, les deux valeurs sont conservées.',
      },
      defaults: { quorum: 'sloppy', conflict: 'versionVector' },
    },
  ],
  parameters,
  warnings,
  challenges,
  tasks,
  situations,
  walkthroughs: [quorumOverlap, catchingUp],
  claims,
  remedies,
  describeResult: describeRead,
  acknowledgesWrite: isWrite,
  impact: statusRules,
  describeChange,
  charts,
  captions,
  metrics,
  untilMs: 20_000,
  speed: 0.1,
  roles,
  operations: {
    put: { arguments: 'assignment', example: { x: 7 }, title: { en: 'Write a value', fr: 'Écrire une valeur' } },
    get: { arguments: 'named', example: { key: 'x' }, title: { en: 'Read a key', fr: 'Lire une clé' } },
  },
  // The picture follows one key, so this writes to the workload's first, or else to that of the situations.
  requestButton: ({ requestRate }) => ({
    arguments: (count) => ({ [requestRate > 0 ? KEYS[0] : 'x']: newValue(count) }),
  }),
  topology,
  // Half of the requests are writes. Each writes a unique value, so a read's result identifies the write that it saw.
  workload: (settings) => {
    const clients = clientIds(settings)
    const keys = KEYS.slice(0, settings.keys)
    return {
      next: (random, count) => {
        const client = pick(random, clients)
        const key = pick(random, keys)
        const operation: StoreOperation = random.chance(50) ? { type: 'put', key, value: count } : { type: 'get', key }
        return { client, operation }
      },
    }
  },
})
