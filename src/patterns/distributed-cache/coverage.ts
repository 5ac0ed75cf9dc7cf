// Runs for the transitions that no situation takes, and why no run can take the rest.
import type { TestCoverage } from '../testCoverage.ts'

export const coverage: TestCoverage = {
  runs: [
    {
      reaches: {
        database: ['idle: always [everyWorkerTaken] -> saturated', 'saturated: always [nothingToDo] -> idle'],
      },
      variant: 'leases',
      parameters: { workers: 1 },
      untilMs: 500,
    },
  ],
  unreached: [
    {
      transitions: { app: ['idle: always [databaseAsked] -> loading'] },
      why: {
        en: 'A read asks the cache before it asks the database.',
        fr: 'Une lecture interroge le cache avant la base.',
      },
    },
  ],
}
