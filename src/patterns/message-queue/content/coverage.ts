// Short runs that take the transitions no situation takes.
import type { TestCoverage } from '../../../pattern-api/testCoverage.ts'

export const coverage: TestCoverage = {
  runs: [
    {
      reaches: { producer: ['any state: on patience'] },
      interventions: ['drop 50% on producer--* from 500ms'],
      untilMs: 2000,
    },
    {
      reaches: { queueInstance: ['visible: on delete [latestReceipt] -> deleted'] },
      parameters: { consumers: 1, requestRate: 0, serviceTime: 4000, jitter: 0 },
      interventions: ['ask producer send at 0s'],
      untilMs: 4500,
    },
  ],
}
