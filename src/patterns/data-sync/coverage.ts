// Runs for the transitions that no situation takes.
import type { TestCoverage } from '../testCoverage.ts'

export const coverage: TestCoverage = {
  runs: [
    {
      reaches: { device: ['conflict: always [noAnswer] -> offline'] },
      variant: 'bidirectional',
      interventions: [
        'drop 50% on tablet->* from 500ms',
        'ask laptop put oranges=4 at 3s',
        'crash tablet at 3.5s',
        'restart tablet at 4s',
      ],
      untilMs: 6000,
    },
  ],
}
