// Runs for the transitions that no situation takes.
import type { TestCoverage } from '../testCoverage.ts'

export const coverage: TestCoverage = {
  runs: [
    {
      reaches: {
        shard: [
          'idle: always [workerFree] -> working',
          'working: always [nothingToDo] -> idle',
          'working: always [everyWorkerTaken] -> saturated',
          'saturated: always [workerFree] -> working',
        ],
      },
      variant: 'consistentHash',
      parameters: { workers: 2 },
      interventions: ['slow shard1 x5 from 500ms to 5.5s'],
      untilMs: 1000,
    },
    {
      reaches: { router: ['*: delete'], shard: ['*: delete'] },
      variant: 'modulo',
      parameters: { requestRate: 0 },
      interventions: ['ask client delete key=a at 100ms'],
      untilMs: 500,
    },
    {
      reaches: { shard: ['working: always [gone] -> left'] },
      variant: 'modulo',
      parameters: { keys: 10, workers: 100, serviceTime: 3000, requestRate: 4, queue: 0 },
      interventions: ['do shard2 leave at 500ms'],
      untilMs: 4000,
    },
    {
      reaches: { client: ['*: patience'] },
      variant: 'consistentHash',
      interventions: ['drop 50% on *->client from 500ms'],
      untilMs: 2000,
    },
    {
      reaches: { shard: ['saturated: always [gone] -> left'] },
      variant: 'modulo',
      parameters: { keys: 10, serviceTime: 5000, requestRate: 4 },
      interventions: ['do shard2 leave at 500ms'],
      untilMs: 6000,
    },
  ],
}
