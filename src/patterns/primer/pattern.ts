// The primer's system: a ticket shop that grows from one server to a replicated database. It runs like any pattern,
// but the catalogue does not list it among them.

import { definePattern } from '../../pattern-api/definePattern.ts'
import { CLIENT_NAME, inColumns, linkFactory } from '../../pattern-parts/topologies.ts'
import type { Topology } from '../../sim/model.ts'
import { type NodeName, nodeName } from '../../text/nodeNames.ts'
import { claims } from './claims/claims.ts'
import { card } from './content/card.ts'
import { describeResult } from './content/describeResult.ts'
import { remedies } from './content/remedies.ts'
import { roles } from './content/roles.ts'
import { situations } from './content/situations.ts'
import { statusRules } from './content/status.ts'
import { story } from './content/story.ts'
import { variants } from './content/variants.ts'
import { type PrimerSettings, parameters } from './parameters.ts'
import {
  BALANCER,
  CLIENT,
  DATABASE,
  hasBalancer,
  hasDatabase,
  hasReplica,
  REPLICA,
  serversOf,
} from './protocol/shop.ts'

const PURCHASE_PERCENT = 10

const NODE_NAMES: Readonly<Record<string, NodeName>> = {
  [CLIENT]: CLIENT_NAME,
  [BALANCER]: nodeName('the load balancer', 'le load balancer'),
  [DATABASE]: nodeName('the database', 'la base de données'),
  [REPLICA]: nodeName('the replica', 'le réplica'),
}

function serverName(id: string, variant: string): NodeName {
  if (!hasBalancer(variant)) return nodeName('the server', 'le serveur')
  return nodeName(`Server ${id.slice(1)}`, `le serveur ${id.slice(1)}`)
}

function topology(settings: PrimerSettings, variant: string): Topology {
  const columns = {
    client: [CLIENT],
    ...(hasBalancer(variant) && { balancer: [BALANCER] }),
    server: serversOf(settings, variant),
    ...(hasDatabase(variant) && { database: hasReplica(variant) ? [DATABASE, REPLICA] : [DATABASE] }),
  }
  const { nodes, links } = inColumns(settings, columns, (id) => NODE_NAMES[id] ?? serverName(id, variant))
  return {
    nodes: nodes.map((node) => (node.id === REPLICA ? { ...node, role: 'replica' } : node)),
    links: hasReplica(variant) ? [...links, linkFactory(settings)(DATABASE, REPLICA)] : links,
    arrangement: Object.values(columns),
  }
}

export default definePattern({
  // A pattern's card needs a family, but only the catalogue reads it.
  card: { ...card, family: 'resilience', symptoms: [] },
  roles,
  variants,
  parameters,
  situations,
  walkthroughs: [story],
  claims,
  remedies,
  describeResult,
  impact: statusRules,
  operations: {
    browse: { arguments: 'none', title: { en: 'Look for tickets', fr: 'Consulter les billets' } },
    buy: { arguments: 'none', title: { en: 'Buy a ticket', fr: 'Acheter un billet' } },
  },
  topology,
  workload: (_, variant) => ({
    next: (random) => {
      const isPurchase = hasDatabase(variant) && random.chance(PURCHASE_PERCENT)
      return { client: CLIENT, operation: { type: isPurchase ? 'buy' : 'browse' } }
    },
  }),
  untilMs: 10_000,
  speed: 0.125,
})
