// Message queue: a producer sends payments to a queue, and competing consumers process them.

import { definePattern } from '../../pattern-api/definePattern.ts'
import { accepted } from '../../pattern-parts/requestResults.ts'
import { ids, inColumns } from '../../pattern-parts/topologies.ts'
import { type NodeName, nodeName } from '../../text/nodeNames.ts'
import { claims } from './claims/claims.ts'
import { describeRecord } from './claims/evidence.ts'
import { captions } from './content/captions.ts'
import { card } from './content/card.ts'
import { challenges } from './content/challenges.ts'
import { remedies } from './content/remedies.ts'
import { roles } from './content/roles.ts'
import { situations } from './content/situations.ts'
import { statusRules } from './content/status.ts'
import { tasks } from './content/tasks.ts'
import { onePaymentTwoWorkers } from './content/walkthroughs/onePaymentTwoWorkers.ts'
import { parameters, warnings } from './parameters.ts'
import { backlogChart, processedChart } from './picture/charts.ts'
import { metrics } from './picture/metrics.ts'

const NODE_NAMES: Readonly<Record<string, NodeName>> = {
  producer: nodeName('the producer', 'le producteur'),
  queue: nodeName('the queue', 'la file'),
}

const workerName = (id: string): NodeName => nodeName(`Worker ${id.slice(1)}`, `le worker ${id.slice(1)}`)

export default definePattern({
  card,
  roles,
  variants: [
    {
      id: 'lease',
      title: { en: 'Visibility timeout', fr: 'Délai de visibilité' },
      summary: {
        en: 'The queue hides each message that it delivers. If the worker doesn’t acknowledge the message in time, the queue delivers it again.',
        fr: 'La file masque chaque message qu’elle livre. Si le worker ne l’acquitte pas à temps, elle le livre de nouveau.',
      },
    },
  ],
  parameters,
  warnings,
  challenges,
  tasks,
  situations,
  walkthroughs: [onePaymentTwoWorkers],
  claims,
  remedies,
  describeResult: accepted,
  impact: statusRules,
  captions,
  describeRecord,
  charts: () => [backlogChart, processedChart],
  metrics,
  untilMs: 30_000,
  speed: 0.5,
  operations: {
    send: {
      arguments: 'named',
      optional: ['poison'],
      title: { en: 'Send a message', fr: 'Envoyer un message' },
      labels: {
        'poison=true': { en: 'poison message', fr: 'message empoisonné' },
        'poison=false': { en: 'normal message', fr: 'message normal' },
      },
    },
  },
  workload: () => ({ next: () => ({ client: 'producer', operation: { type: 'send' } }) }),
  topology: (settings) => {
    const columns = { producer: ['producer'], queue: ['queue'], consumer: ids('c', settings.consumers) }
    return inColumns(settings, columns, (id) => NODE_NAMES[id] ?? workerName(id))
  },
})
