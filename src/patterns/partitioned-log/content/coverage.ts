// Short runs that take the transitions that no situation takes.
import type { TestCoverage } from '../../../pattern-api/testCoverage.ts'

export const coverage: TestCoverage = {
  runs: [
    {
      reaches: { consumer: ['member.committing: on OFFSET_COMMIT_RESPONSE [isCommitRejected] -> member.fetching'] },
      parameters: { commit: 'before', requestRate: 2 },
      interventions: ['cut c1->controller from 500ms to 3.5s'],
      untilMs: 4000,
    },
    {
      reaches: { broker: ['registering: on heartbeat'] },
      interventions: ['crash b1 at 100ms', 'cut b1--controller from 100ms', 'restart b1 at 200ms'],
      untilMs: 1000,
    },
    // A member crashes while the group is waiting for it to rejoin.
    {
      reaches: { controllerInstance: ['PreparingRebalance: on sessionExpired'] },
      parameters: { consumers: 3, groups: 1, requestRate: 0 },
      interventions: ['crash c2 at 1s', 'do c3 leave at 1s'],
      untilMs: 5000,
    },
  ],
}
