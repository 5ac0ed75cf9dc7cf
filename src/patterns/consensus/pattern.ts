// Consensus: a key-value store whose servers agree on a replicated log, using Raft.

import { definePattern } from '../../pattern-api/definePattern.ts'
import { newValue } from '../../pattern-api/requestButton.ts'
import { describeRead } from '../../pattern-parts/requestResults.ts'
import { CLIENT_NAME, ids, linkFactory, mesh } from '../../pattern-parts/topologies.ts'
import { nodeName } from '../../text/nodeNames.ts'
import { claims } from './claims/claims.ts'
import { describeChange } from './claims/evidence.ts'
import { captions } from './content/captions.ts'
import { card } from './content/card.ts'
import { challenges } from './content/challenges.ts'
import { remedies } from './content/remedies.ts'
import { client, server } from './content/roles.ts'
import { situations } from './content/situations.ts'
import { statusRules } from './content/status.ts'
import { disruptiveServer } from './content/walkthroughs/disruptiveServer.ts'
import { figure8 } from './content/walkthroughs/figure8.ts'
import { normalOperation } from './content/walkthroughs/normalOperation.ts'
import { warnings } from './content/warnings.ts'
import { type ConsensusSettings, parameters } from './parameters.ts'
import { entriesChart } from './picture/charts.ts'
import { metrics } from './picture/metrics.ts'
import type { ConsensusTrace } from './protocol/trace.ts'

type Operation = ConsensusTrace['operation']

const clientIds = ({ clients }: ConsensusSettings) => ['client', ...ids('client', clients).slice(1)]

const KEYS = ['x', 'y', 'z'] as const

export default definePattern({
  card,
  roles: { server, client },
  variants: [
    {
      id: 'raft',
      title: { en: 'Raft', fr: 'Raft' },
      summary: {
        en: 'An elected leader puts all requests in order in a log, and commits each entry once a majority has stored it.',
        fr: 'Un leader élu ordonne toutes les requêtes dans un journal, et valide chaque entrée dès qu’une majorité l’a enregistrée.',
      },
    },
  ],
  parameters,
  warnings,
  challenges,
  situations,
  walkthroughs: [normalOperation, figure8, disruptiveServer],
  claims,
  remedies,
  describeResult: describeRead,
  impact: statusRules,
  describeChange,
  captions,
  charts: () => [entriesChart],
  metrics,
  untilMs: 10_000,
  speed: 0.2,
  operations: {
    put: { arguments: 'assignment', example: { x: 7 }, title: { en: 'Write a value', fr: 'Écrire une valeur' } },
    get: { arguments: 'named', example: { key: 'x' }, title: { en: 'Read a key', fr: 'Lire une clé' } },
    delete: { arguments: 'named', example: { key: 'x' }, title: { en: 'Delete a key', fr: 'Supprimer une clé' } },
  },
  requestButton: () => ({ arguments: (count) => ({ x: newValue(count) }) }),
  topology: (settings) => {
    const { nodes, spares } = settings
    const servers = ids('s', nodes + spares)
    const clients = clientIds(settings)
    const link = linkFactory(settings)
    return {
      nodes: [
        ...servers.map((id, index) => ({ id, role: 'server', member: index < nodes ? 'present' : 'away' }) as const),
        ...clients.map((id, index) => {
          const name = clients.length > 1 ? nodeName(`Client ${index + 1}`, `le client ${index + 1}`) : CLIENT_NAME
          return { id, role: 'client', name }
        }),
      ],
      links: [...mesh(servers, link), ...clients.flatMap((a) => servers.map((b) => link(a, b)))],
      arrangement: 'circle',
    }
  },
  // Every write has a unique value, so a read identifies the write that it saw.
  workload: (settings) => ({
    next: (random, count) => {
      const clients = clientIds(settings)
      const client = clients[random.int(0, clients.length - 1)] as string
      const key = KEYS[random.int(0, KEYS.length - 1)] as string
      const readOrDelete: Operation = random.chance(4) ? { type: 'delete', key } : { type: 'get', key }
      const operation: Operation = random.chance(settings.writeShare)
        ? { type: 'put', key, value: count }
        : readOrDelete
      return { client, operation }
    },
  }),
})
