// Runs for the transitions that no situation takes.
import type { TestCoverage } from '../testCoverage.ts'

export const coverage: TestCoverage = {
  runs: [
    {
      reaches: { service: ['idle: always [everyWorkerTaken] -> saturated', 'saturated: always [nothingToDo] -> idle'] },
      variant: 'keyLast',
      parameters: { workers: 1 },
      untilMs: 2000,
    },
    {
      reaches: {
        service: ['working: always [everyWorkerTaken] -> saturated', 'saturated: always [workerFree] -> working'],
      },
      variant: 'together',
      parameters: { requestRate: 3, arrivals: 'poisson', serviceTime: 897 },
      interventions: ['ask client set email=b@x.fr at 1s', 'ask client add amount=50 at 1s'],
      untilMs: 2500,
    },
  ],
}
