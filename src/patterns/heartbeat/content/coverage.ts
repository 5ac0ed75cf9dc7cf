// Short runs that take the transitions no situation takes.
import type { TestCoverage } from '../../../pattern-api/testCoverage.ts'

export const coverage: TestCoverage = {
  runs: [
    {
      reaches: { watcherInstance: ['suspected: on ack [recentPing] -> alive'] },
      variant: 'swim',
      interventions: ['crash n2 at 500ms', 'restart n2 at 1900ms'],
      untilMs: 3500,
    },
  ],
}
