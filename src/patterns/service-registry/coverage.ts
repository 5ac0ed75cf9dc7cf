// Runs for the transitions that no situation takes, and why no run can take the rest.
import type { TestCoverage } from '../testCoverage.ts'

export const coverage: TestCoverage = {
  runs: [
    {
      reaches: { server: ['idle: always [everyWorkerTaken] -> saturated', 'saturated: always [nothingToDo] -> idle'] },
      variant: 'clientSide',
      parameters: { workers: 1 },
      untilMs: 500,
    },
    {
      reaches: { router: ['*: callTimeout'] },
      variant: 'serverSide',
      interventions: ['cut router--* from 500ms to 1s'],
      untilMs: 1500,
    },
    {
      reaches: { router: ['*: error'] },
      variant: 'serverSide',
      interventions: ['fail 100% at s1 from 0s'],
      untilMs: 500,
    },
  ],
  unreached: [
    {
      transitions: { client: ['*: request'], router: ['*: invoke'] },
      why: {
        en: 'Client and router share one machine: only the client starts operations, and only the router receives requests.',
        fr: 'Le client et le routeur ont la même machine : seul le client lance des opérations, et seul le routeur reçoit des requêtes.',
      },
    },
  ],
}
