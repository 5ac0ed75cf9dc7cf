// A short run for the transition that no situation takes.
import type { TestCoverage } from '../../../pattern-api/testCoverage.ts'

export const coverage: TestCoverage = {
  runs: [
    {
      reaches: { serviceInstance: ['inProgress: on request [differentRequest]'] },
      parameters: { requestRate: 0 },
      interventions: ['ask client add amount=50 key=a1 at 0s', 'ask client add amount=80 key=a1 at 50ms'],
      untilMs: 500,
    },
  ],
}
