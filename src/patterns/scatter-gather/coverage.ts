// Runs for the transitions that no situation takes.
import type { TestCoverage } from '../testCoverage.ts'

export const coverage: TestCoverage = {
  runs: [
    {
      reaches: {
        leaf: ['working: always [everyWorkerTaken] -> saturated', 'saturated: always [workerFree] -> working'],
      },
      variant: 'all',
      parameters: { partTimeout: 500, jitter: 500 },
      interventions: [
        'reorder on *->w5 from 0s',
        'reorder on w1--* from 0s',
        'delay +500ms on w1--* from 440ms to 460ms',
        'slow w3 x20 from 500ms to 5.5s',
      ],
      untilMs: 2000,
    },
    {
      reaches: { root: ['*: error'] },
      variant: 'all',
      interventions: ['fail 100% at w5 from 500ms to 2.5s'],
      untilMs: 1500,
    },
    {
      reaches: { client: ['*: patience'] },
      variant: 'all',
      parameters: { deadline: 500, slowPercent: 0 },
      seed: 2,
      interventions: ['delay +1s on root->* from 1.735s to 1.935s'],
      untilMs: 2500,
    },
  ],
}
