// A shop stores its orders in a database: synchronously, through a queue, or in a nightly batch.

import { definePattern } from '../../pattern-api/definePattern.ts'
import { inColumns } from '../../pattern-parts/topologies.ts'
import { nodeName } from '../../text/nodeNames.ts'
import { claims } from './claims/claims.ts'
import { captions } from './content/captions.ts'
import { card } from './content/card.ts'
import { challenges } from './content/challenges.ts'
import { remedies } from './content/remedies.ts'
import { roles } from './content/roles.ts'
import { situations } from './content/situations.ts'
import { statusRules } from './content/status.ts'
import { databaseOutage } from './content/walkthroughs/databaseOutage.ts'
import { parameters, warnings } from './parameters.ts'
import { charts } from './picture/charts.ts'
import { metrics } from './picture/metrics.ts'

const NAMES = {
  shop: nodeName('the shop', 'la boutique'),
  queue: nodeName('the queue', 'la file'),
  db: nodeName('the database', 'la base'),
}

export default definePattern({
  card,
  roles,
  variants: [
    {
      id: 'synchronous',
      title: { en: 'Synchronous (real time)', fr: 'Synchrone (temps réel)' },
      summary: {
        en: 'The customer waits until the order is in the database.',
        fr: 'Le client attend que la commande soit dans la base.',
      },
    },
    {
      id: 'queued',
      title: { en: 'Asynchronous (near real time)', fr: 'Asynchrone (temps quasi réel)' },
      summary: {
        en: 'A queue accepts the order immediately, and passes it on to the database.',
        fr: 'Une file accepte aussitôt la commande, puis la transmet à la base.',
      },
    },
    {
      id: 'batch',
      title: { en: 'Nightly batch', fr: 'Batch de nuit' },
      summary: {
        en: 'A queue collects orders all day, and sends them to the database at night.',
        fr: 'Une file accumule les commandes toute la journée, et les envoie à la base pendant la nuit.',
      },
    },
  ],
  parameters,
  warnings,
  challenges,
  situations,
  walkthroughs: [databaseOutage],
  claims,
  remedies,
  describeResult: (_, variant) => (variant === 'synchronous' ? undefined : 'accepted'),
  captions,
  impact: statusRules,
  metrics: (trace, untilUs, _, variant) => metrics(trace, untilUs, variant),
  charts,
  untilMs: 20_000,
  speed: 1,
  operations: { request: { arguments: 'none', title: { en: 'Place an order', fr: 'Passer une commande' } } },
  workload: () => ({ next: () => ({ client: 'shop', operation: { type: 'request' } }) }),
  topology: (settings, variant) => {
    const columns = { shop: ['shop'], ...(variant !== 'synchronous' && { queue: ['queue'] }), database: ['db'] }
    return inColumns(settings, columns, (id) => NAMES[id as keyof typeof NAMES])
  },
})
