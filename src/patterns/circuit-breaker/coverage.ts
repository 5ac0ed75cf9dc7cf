// Runs for the transitions that no situation takes.
import type { TestCoverage } from '../testCoverage.ts'

export const coverage: TestCoverage = {
  runs: [
    {
      reaches: { service: ['idle: always [everyWorkerTaken] -> saturated', 'saturated: always [nothingToDo] -> idle'] },
      variant: 'rate',
      parameters: { serviceWorkers: 1 },
      untilMs: 500,
    },
    {
      reaches: { breaker: ['*: forceClose -> forcedClosed'] },
      variant: 'adaptive',
      interventions: ['do breaker forceClose at 500ms'],
      untilMs: 1000,
    },
  ],
}
