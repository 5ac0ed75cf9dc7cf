// Runs for the transitions that no situation takes.
import type { TestCoverage } from '../testCoverage.ts'

export const coverage: TestCoverage = {
  runs: [
    {
      reaches: {
        database: ['idle: always [everyWorkerTaken] -> saturated', 'saturated: always [nothingToDo] -> idle'],
      },
      variant: 'perService',
      parameters: { workers: 1 },
      untilMs: 500,
    },
    {
      reaches: { service: ['*: part', '*: answer'] },
      variant: 'perService',
      interventions: ['ask orders buy at 0s'],
      untilMs: 500,
    },
  ],
}
