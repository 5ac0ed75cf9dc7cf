// Chord, a distributed hash table: Stoica et al., "Chord: A Scalable Peer-to-peer Lookup Protocol for Internet
// Applications", IEEE/ACM Transactions on Networking, 2003.
// Simplified: nodes only find a key's owner. They store and replicate no data, and have no virtual nodes.

import { definePattern } from '../../pattern-api/definePattern.ts'
import { takesNumber } from '../../pattern-parts/takesNumber.ts'
import { linkFactory, mesh } from '../../pattern-parts/topologies.ts'
import type { OperationForm } from '../../sim/model.ts'
import { pick } from '../../sim/random.ts'
import { claims } from './claims/claims.ts'
import { describeChange } from './claims/evidence.ts'
import { isTimeoutTooShort } from './claims/monitors.ts'
import { captions } from './content/captions.ts'
import { card } from './content/card.ts'
import { challenges } from './content/challenges.ts'
import { describeResult } from './content/describeResult.ts'
import { remedies } from './content/remedies.ts'
import { roles } from './content/roles.ts'
import { situations } from './content/situations.ts'
import { statusRules } from './content/status.ts'
import { findingAKey } from './content/walkthroughs/findingAKey.ts'
import { repairingTheRing } from './content/walkthroughs/repairingTheRing.ts'
import { parameters } from './parameters.ts'
import { charts } from './picture/charts.ts'
import { metrics } from './picture/metrics.ts'
import { INITIAL_MEMBERS, NODES, RING_SIZE } from './protocol/ring.ts'

const KEY_REQUIRED = {
  en: `Give one key from 0 to ${RING_SIZE - 1}, as in “key=54”.`,
  fr: `Indiquez une clé comprise entre 0 et ${RING_SIZE - 1}, comme dans « key=54 ».`,
}

const SHORT_TIMEOUT = {
  en: 'A round trip can take longer than the timeout, so nodes will drop successors that are still up. Increase the timeout.',
  fr: 'Un aller-retour peut durer plus longtemps que le timeout : les nœuds écarteront donc des successeurs qui fonctionnent. Augmentez le timeout.',
}

const lookup: OperationForm = {
  arguments: 'named',
  example: { key: 54 },
  title: { en: 'Look up a key', fr: 'Chercher une clé' },
  check: (args, nodes) =>
    takesNumber({ name: 'key', min: 0, max: RING_SIZE - 1 })(args, nodes) ??
    (args.length === 1 ? undefined : KEY_REQUIRED),
}

export default definePattern({
  card,
  roles,
  variants: [
    {
      id: 'fingerTable',
      title: { en: 'Finger tables', fr: 'Raccourcis' },
      summary: {
        en: 'Each node keeps shortcuts across the ring, so a lookup among n nodes takes O(log n) hops.',
        fr: 'Chaque nœud garde des raccourcis vers des nœuds plus éloignés : avec n nœuds, une recherche demande O(log n) sauts.',
      },
    },
    {
      id: 'successorOnly',
      title: { en: 'Successors only', fr: 'Successeurs seuls' },
      summary: {
        en: 'A lookup moves from one successor to the next. On average, it visits half of the nodes.',
        fr: 'Une recherche avance de successeur en successeur. Elle visite en moyenne la moitié des nœuds.',
      },
    },
  ],
  parameters,
  warnings: (settings) =>
    isTimeoutTooShort(settings) ? [{ parameters: ['timeout', 'latency', 'jitter'], text: SHORT_TIMEOUT }] : [],
  situations,
  challenges,
  walkthroughs: [findingAKey, repairingTheRing],
  claims,
  remedies,
  describeResult,
  impact: statusRules,
  describeChange,
  captions,
  charts: () => charts,
  metrics,
  untilMs: 20_000,
  speed: 1,
  operations: { lookup },
  // The stride shares no factor with the ring's size, so the keys go all round it.
  requestButton: () => ({ arguments: (count) => ({ key: (54 + 23 * count) % RING_SIZE }) }),
  workload: () => ({
    next: (random) => ({
      client: pick(random, INITIAL_MEMBERS),
      operation: { type: 'lookup', key: random.int(0, RING_SIZE - 1) },
    }),
  }),
  topology: (settings) => ({
    nodes: NODES.map((id) => ({ id, role: 'node', member: INITIAL_MEMBERS.includes(id) ? 'present' : 'away' })),
    links: mesh(NODES, linkFactory(settings)),
    arrangement: 'ring',
  }),
})
