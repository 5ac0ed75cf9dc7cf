// Multi-leader replication: each site accepts writes locally, and the leaders resolve conflicts afterwards.

import { definePattern } from '../../pattern-api/definePattern.ts'
import { WRITE_A_VALUE } from '../../pattern-api/requestButton.ts'
import { describeRead, isWrite } from '../../pattern-parts/requestResults.ts'
import { linkFactory, mesh } from '../../pattern-parts/topologies.ts'
import { withDe } from '../../text/grammar.ts'
import { nodeName, properName } from '../../text/nodeNames.ts'
import { claims } from './claims/claims.ts'
import { describeRecord } from './claims/evidence.ts'
import { captions } from './content/captions.ts'
import { card } from './content/card.ts'
import { challenges } from './content/challenges.ts'
import { remedies } from './content/remedies.ts'
import { roles } from './content/roles.ts'
import { situations } from './content/situations.ts'
import { statusRules } from './content/status.ts'
import { writeConflicts } from './content/walkthroughs/writeConflicts.ts'
import { parameters } from './parameters.ts'
import { metrics } from './picture/metrics.ts'
import { CLIENTS, citiesOf } from './protocol/cities.ts'
import { RESERVED_KEYS } from './protocol/leader.ts'
import type { ProductOperation } from './protocol/trace.ts'

const PRODUCT_NAMES = ['Shoes', 'Red shoes', 'Warm shoes', 'Boots']

export default definePattern({
  card,
  roles,
  variants: [
    {
      id: 'allToAll',
      title: { en: 'All-to-all topology', fr: 'Topologie en maillage complet' },
      summary: {
        en: 'Each leader sends its updates directly to every other leader.',
        fr: 'Chaque leader envoie ses mises à jour directement à tous les autres.',
      },
    },
  ],
  parameters,
  challenges,
  situations,
  walkthroughs: [writeConflicts],
  claims,
  remedies,
  describeResult: describeRead,
  acknowledgesWrite: isWrite,
  impact: statusRules,
  captions,
  describeRecord,
  metrics,
  untilMs: 20_000,
  speed: 0.5,
  operations: {
    put: {
      arguments: 'assignment',
      example: { name: 'Boots' },
      reservedKeys: RESERVED_KEYS,
      title: { en: 'Write', fr: 'Écrire' },
    },
    get: { arguments: 'named', example: { key: 'name' }, title: { en: 'Read', fr: 'Lire' } },
    delete: {
      arguments: 'named',
      example: { key: 'name' },
      reservedKeys: RESERVED_KEYS,
      title: { en: 'Delete', fr: 'Supprimer' },
    },
    like: { arguments: 'none', title: { en: 'Like', fr: 'Aimer' } },
    unlike: { arguments: 'none', title: { en: 'Remove a like', fr: 'Retirer un « j’aime »' } },
    tag: { arguments: 'named', example: { value: 'new' }, title: { en: 'Add a tag', fr: 'Ajouter une étiquette' } },
    untag: {
      arguments: 'named',
      example: { value: 'new' },
      title: { en: 'Remove a tag', fr: 'Retirer une étiquette' },
    },
  },
  requestButton: () => ({ title: WRITE_A_VALUE, arguments: (count) => ({ name: `Boots ${count + 1}` }) }),
  workload: (settings) => ({
    next: (random): { client: string; operation: ProductOperation } => ({
      client: CLIENTS[random.int(0, settings.cities - 1)] as string,
      operation: random.chance(30)
        ? { type: 'put', key: 'name', value: PRODUCT_NAMES[random.int(0, PRODUCT_NAMES.length - 1)] as string }
        : { type: 'like' },
    }),
  }),
  topology: (settings) => {
    const cities = citiesOf(settings)
    const names = cities.map((id) => id.charAt(0).toUpperCase() + id.slice(1))
    const clients = CLIENTS.slice(0, cities.length)
    return {
      nodes: [
        ...names.map((name, index) => ({
          id: clients[index] as string,
          role: 'client',
          // In a typed list of nodes, "Lyon client" would mean the two nodes `lyon` and `client`.
          name: nodeName(`the ${name} user`, `l’usager ${withDe(name)}`, { en: `${name} user`, fr: `Usager ${name}` }),
        })),
        ...names.map((name, index) => ({ id: cities[index] as string, role: 'city', name: properName(name) })),
      ],
      // Each client is 1 ms from its own leader.
      links: [
        ...mesh(cities, linkFactory(settings)),
        ...cities.map((b, index) => ({ a: clients[index] as string, b, latencyMs: 1, jitterMs: 0 })),
      ],
      arrangement: [clients, cities],
    }
  },
})
