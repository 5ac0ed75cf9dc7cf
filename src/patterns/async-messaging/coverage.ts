// Runs for the transitions that no situation takes.
import type { TestCoverage } from '../testCoverage.ts'

export const coverage: TestCoverage = {
  runs: [
    {
      reaches: {
        database: [
          'idle: always [workerFree] -> working',
          'working: always [nothingToDo] -> idle',
          'working: always [everyWorkerTaken] -> saturated',
          'saturated: always [workerFree] -> working',
        ],
      },
      variant: 'queued',
      parameters: { workers: 2 },
      untilMs: 2000,
    },
    {
      reaches: { queue: ['collecting: always [nothingKept] -> empty'] },
      variant: 'batch',
      parameters: { day: 4, requestRate: 0 },
      interventions: ['ask shop request at 0s', 'crash queue at 4.1s', 'restart queue at 4.2s'],
      untilMs: 4500,
    },
    {
      reaches: { shop: ['*: error'] },
      variant: 'synchronous',
      parameters: { arrivals: 'regular' },
      seed: 5,
      interventions: ['fail 100% at db from 20s to 25s'],
      untilMs: 20_500,
    },
  ],
}
