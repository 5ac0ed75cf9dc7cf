// A coordination service: clients build a lock from ZooKeeper's ephemeral sequential znodes and its watches.

import { definePattern } from '../../pattern-api/definePattern.ts'
import { nameResult } from '../../pattern-parts/requestResults.ts'
import { inColumns } from '../../pattern-parts/topologies.ts'
import { pick } from '../../sim/random.ts'
import { type NodeName, nodeName, properName } from '../../text/nodeNames.ts'
import { claims } from './claims/claims.ts'
import { captions } from './content/captions.ts'
import { card } from './content/card.ts'
import { challenges } from './content/challenges.ts'
import { remedies } from './content/remedies.ts'
import { roles } from './content/roles.ts'
import { situations } from './content/situations.ts'
import { statusRules } from './content/status.ts'
import { lockQueue } from './content/walkthroughs/lockQueue.ts'
import { parameters, warnings } from './parameters.ts'
import { charts, metrics } from './picture/metrics.ts'
import { CLIENTS, type Lock, SERVICE } from './protocol/trace.ts'

/** Clients have letters, because znodes have numbers. */
function nameOf(id: string): NodeName {
  if (id === SERVICE) return properName('ZooKeeper')
  const letter = 'ABCDE'[CLIENTS.indexOf(id)]
  return nodeName(`Client ${letter}`, `le client ${letter}`)
}

export default definePattern({
  card,
  roles,
  parameters,
  warnings,
  claims,
  remedies,
  describeResult: ({ completed }) => nameResult('znode', 'znode', String(completed.value)),
  impact: statusRules,
  captions,
  situations,
  challenges,
  charts,
  metrics,
  walkthroughs: [lockQueue],
  variants: [
    {
      id: 'predecessor',
      title: { en: 'Watch the predecessor', fr: 'Surveiller le prédécesseur' },
      summary: {
        en: 'Each waiting client watches only the znode just before its own, as in ZooKeeper’s lock recipe.',
        fr: 'Chaque client en attente ne surveille que le znode qui précède le sien, comme dans la recette de ZooKeeper.',
      },
    },
    {
      id: 'herd',
      title: { en: 'Watch the whole queue', fr: 'Surveiller toute la file' },
      summary: {
        en: 'Every client watches the list of znodes, so any change wakes them all.',
        fr: 'Tous les clients surveillent la liste des znodes : le moindre changement les réveille tous.',
      },
    },
  ],
  operations: { lock: { arguments: 'none', title: { en: 'Request the lock', fr: 'Demander le verrou' } } },
  requestButton: () => ({ freeStates: ['connecting', 'idle', 'releasing'] }),
  workload: () => ({
    next: (random) => ({ client: pick(random, CLIENTS), operation: { type: 'lock' } satisfies Lock }),
  }),
  topology: (settings) => inColumns(settings, { client: CLIENTS, service: [SERVICE] }, nameOf),
  untilMs: 20_000,
  speed: 1,
})
