// From a monolith to microservices: one shop under the same traffic, built in several ways, and the migration between two.
import { definePattern } from '../definePattern.ts'
import { topology, variants } from './architectures.ts'
import { captions } from './captions.ts'
import { card } from './card.ts'
import { challenges } from './challenges.ts'
import { claims } from './claims.ts'
import { facade } from './facade.ts'
import { charts, metrics } from './measures.ts'
import { parameters } from './parameters.ts'
import { client, workload } from './requests.ts'
import { balancer, cache, gateway } from './scaling.ts'
import { products, shop, users } from './servers.ts'
import { situations } from './situations.ts'
import { shopThatGrew } from './walkthroughs/shopThatGrew.ts'

export default definePattern({
  card,
  roles: { client, shop, gateway, users, products, balancer, cache, facade },
  variants,
  parameters,
  situations,
  walkthroughs: [shopThatGrew],
  claims,
  challenges,
  operations: {
    request: { arguments: 'named', title: { en: 'Open a page', fr: 'Ouvrir une page' } },
    order: { arguments: 'named', title: { en: 'Place an order', fr: 'Passer une commande' } },
  },
  untilMs: 15_000,
  speed: 0.5,
  charts,
  captions,
  metrics,
  topology,
  workload,
})
