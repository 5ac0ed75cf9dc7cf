// The partitioned log, after Apache Kafka: producers, brokers with a controller, groups of consumers, and the database
// they write to.

import { definePattern } from '../../pattern-api/definePattern.ts'
import { newValue } from '../../pattern-api/requestButton.ts'
import { accepted } from '../../pattern-parts/requestResults.ts'
import { claims } from './claims/claims.ts'
import { describeChange } from './claims/evidence.ts'
import { captions } from './content/captions.ts'
import { card } from './content/card.ts'
import { challenges } from './content/challenges.ts'
import { remedies } from './content/remedies.ts'
import { roles } from './content/roles.ts'
import { situations } from './content/situations.ts'
import { statusRules } from './content/status/status.ts'
import { tasks } from './content/tasks.ts'
import { topology, workload } from './content/topology.ts'
import { acksAndFailover } from './content/walkthroughs/acksAndFailover.ts'
import { scalingAGroup } from './content/walkthroughs/scalingAGroup.ts'
import { topicsAndOffsets } from './content/walkthroughs/topicsAndOffsets.ts'
import { warnings } from './content/warnings.ts'
import { parameters } from './parameters.ts'
import { charts } from './picture/charts.ts'
import { metrics } from './picture/metrics.ts'

export default definePattern({
  card,
  variants: [
    {
      id: 'kafka',
      title: { en: 'Kafka', fr: 'Kafka' },
      summary: {
        en: 'Each partition has a leader and followers, and each consumer group keeps its own offsets.',
        fr: 'Chaque partition a un leader et des followers, et chaque groupe de consommateurs conserve ses propres offsets.',
      },
    },
  ],
  parameters,
  warnings,
  challenges,
  tasks,
  situations,
  walkthroughs: [topicsAndOffsets, acksAndFailover, scalingAGroup],
  claims,
  remedies,
  describeResult: accepted,
  impact: statusRules,
  describeChange,
  metrics,
  charts,
  captions,
  untilMs: 20_000,
  speed: 0.2,
  roles,
  operations: {
    send: {
      arguments: 'named',
      example: { value: 1 },
      optional: ['key'],
      title: { en: 'Send a record', fr: 'Envoyer un message' },
    },
  },
  requestButton: ({ keys }) => ({
    arguments: (count) => ({ ...(keys > 0 && { key: `k${1 + (count % keys)}` }), value: newValue(count) }),
  }),
  topology,
  workload,
})
