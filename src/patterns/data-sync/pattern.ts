// Data synchronization: three devices edit their own copies of a list, and merge them through a server.

import { definePattern } from '../../pattern-api/definePattern.ts'
import { inTurn } from '../../pattern-api/requestButton.ts'
import { describeRead, isWrite } from '../../pattern-parts/requestResults.ts'
import { linkFactory } from '../../pattern-parts/topologies.ts'
import { type NodeName, nodeName } from '../../text/nodeNames.ts'
import { claims } from './claims/claims.ts'
import { describeRecord } from './claims/evidence.ts'
import { DEVICES } from './claims/replicas.ts'
import { captions } from './content/captions.ts'
import { card } from './content/card.ts'
import { challenges } from './content/challenges.ts'
import { remedies } from './content/remedies.ts'
import { roles } from './content/roles.ts'
import { situations } from './content/situations.ts'
import { statusRules } from './content/status.ts'
import { conflictsAndTombstones } from './content/walkthroughs/conflictsAndTombstones.ts'
import { parameters, warnings } from './parameters.ts'
import { metrics } from './picture/metrics.ts'
import type { ListOperation } from './protocol/trace.ts'

/** Words that are the same in both languages. */
const ITEMS = ['oranges', 'melons', 'biscuits', 'pizzas']

const NAMES: Readonly<Record<string, NodeName>> = {
  laptop: nodeName('the laptop', 'l’ordinateur'),
  tablet: nodeName('the tablet', 'la tablette'),
  phone: nodeName('the phone', 'le téléphone'),
  server: nodeName('the server', 'le serveur'),
}

const node = (id: string, role: string) => ({ id, role, name: NAMES[id] as NodeName })

export default definePattern({
  card,
  roles,
  variants: [
    {
      id: 'bidirectional',
      title: { en: 'Full sync', fr: 'Synchronisation complète' },
      summary: {
        en: 'At each sync, the device sends its whole list, and the server compares every item.',
        fr: 'À chaque synchronisation, l’appareil envoie toute sa liste, et le serveur compare chaque article.',
      },
    },
    {
      id: 'incremental',
      title: { en: 'Incremental sync', fr: 'Synchronisation incrémentale' },
      summary: {
        en: 'The device and the server exchange only the changes made since their last sync.',
        fr: 'L’appareil et le serveur n’échangent que les modifications faites depuis leur dernière synchronisation.',
      },
    },
  ],
  parameters,
  warnings,
  challenges,
  situations,
  walkthroughs: [conflictsAndTombstones],
  claims,
  remedies,
  describeResult: describeRead,
  acknowledgesWrite: isWrite,
  impact: statusRules,
  captions: (_, variant) => captions(variant),
  describeRecord,
  metrics,
  untilMs: 30_000,
  speed: 1,
  operations: {
    put: {
      arguments: 'assignment',
      example: { oranges: 2 },
      title: { en: 'Add or change an item', fr: 'Ajouter ou modifier un article' },
    },
    delete: {
      arguments: 'named',
      example: { key: 'oranges' },
      title: { en: 'Delete an item', fr: 'Supprimer un article' },
    },
    get: { arguments: 'named', example: { key: 'oranges' }, title: { en: 'Read an item', fr: 'Lire un article' } },
    list: { arguments: 'none', title: { en: 'Read the whole list', fr: 'Lire toute la liste' } },
  },
  requestButton: () => ({ arguments: (count) => ({ [inTurn(ITEMS, count)]: 10 + count }) }),
  workload: () => ({
    next: (random, count) => {
      const client = DEVICES[random.int(0, DEVICES.length - 1)] as string
      const key = ITEMS[random.int(0, ITEMS.length - 1)] as string
      const operation: ListOperation = random.chance(60)
        ? { type: 'put', key, value: 1 + (count % 9) }
        : { type: 'delete', key }
      return { client, operation }
    },
  }),
  topology: (settings) => ({
    nodes: [...DEVICES.map((id) => node(id, 'device')), node('server', 'server')],
    links: DEVICES.map((id) => linkFactory(settings)(id, 'server')),
    arrangement: [DEVICES, ['server']],
  }),
})
