// Runs for the transitions that no situation takes, and why no run can take the rest.
import { withOneWorker } from '../common/unreached.ts'
import type { TestCoverage } from '../testCoverage.ts'

export const coverage: TestCoverage = {
  runs: [
    {
      reaches: { queue: ['*: bye'], worker: ['*: leave -> left'] },
      variant: 'stateless',
      interventions: ['do price2 leave at 500ms'],
      untilMs: 1000,
    },
    {
      reaches: { client: ['*: patience'] },
      variant: 'stateful',
      interventions: ['delay +1s on * from 500ms to 2.5s'],
      untilMs: 2000,
    },
  ],
  unreached: [withOneWorker('store')],
}
