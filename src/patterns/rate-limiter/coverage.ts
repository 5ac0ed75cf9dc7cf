// Runs for the transitions that no situation takes.
import type { TestCoverage } from '../testCoverage.ts'

export const coverage: TestCoverage = {
  runs: [
    {
      reaches: { service: ['idle: always [everyWorkerTaken] -> saturated', 'saturated: always [nothingToDo] -> idle'] },
      variant: 'fixedWindow',
      parameters: { workers: 1 },
      untilMs: 500,
    },
    {
      reaches: { client: ['*: patience'] },
      variant: 'leakyBucket',
      interventions: ['crash service at 500ms'],
      untilMs: 11_000,
    },
  ],
}
