// Runs for the transitions that no situation takes.
import type { TestCoverage } from '../testCoverage.ts'

export const coverage: TestCoverage = {
  runs: [
    {
      reaches: { queue: ['empty: always [somethingWaits] -> waiting', 'waiting: always [nothingKept] -> empty'] },
      parameters: { prefetch: 10, acknowledge: false },
      interventions: [
        'ask producer send at 500ms',
        'ask producer send at 500ms',
        'ask producer send at 500ms',
        'ask producer send at 500ms',
      ],
      untilMs: 1000,
    },
    { reaches: { producer: ['*: patience'] }, interventions: ['drop 50% on producer--* from 500ms'], untilMs: 2000 },
  ],
}
