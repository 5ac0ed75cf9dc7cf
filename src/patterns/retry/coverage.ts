// Runs for the transitions that no situation takes.
import type { TestCoverage } from '../testCoverage.ts'

export const coverage: TestCoverage = {
  runs: [
    {
      reaches: {
        service: [
          'idle: always [workerFree] -> working',
          'working: always [nothingToDo] -> idle',
          'working: always [everyWorkerTaken] -> saturated',
          'saturated: always [workerFree] -> working',
        ],
      },
      variant: 'immediate',
      parameters: { workers: 2 },
      interventions: ['pause service from 500ms to 1s'],
      untilMs: 1500,
    },
  ],
}
