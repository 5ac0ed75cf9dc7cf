// Runs for the transitions that no situation takes, and why no run can take the rest.
import type { TestCoverage } from '../testCoverage.ts'

export const coverage: TestCoverage = {
  runs: [
    {
      reaches: { client: ['*: patience'], server: ['alone: always [follows] -> follower'] },
      variant: 'semiSync',
      parameters: { timeout: 200 },
      interventions: ['partition client,leader | f1,f2,monitor at 0s', 'heal at 3.5s'],
      untilMs: 4000,
    },
    {
      reaches: { server: ['alone: always [leadsWithFollowers] -> leader'] },
      variant: 'semiSync',
      parameters: { followers: 1, timeout: 200 },
      interventions: ['cut leader--f1 from 0s to 1.5s'],
      untilMs: 2000,
    },
    {
      reaches: { client: ['*: error'] },
      variant: 'sync',
      interventions: ['crash leader at 1.5s', 'disk full f1 from 1.5s to 6.5s', 'crash f2 at 3s', 'restart f2 at 8s'],
      untilMs: 8500,
    },
  ],
  unreached: [
    {
      transitions: { server: ['follower: always [leadsAlone] -> alone'] },
      why: {
        en: 'A new leader goes on alone only after waiting for its followers in vain.',
        fr: 'Un nouveau leader ne continue seul qu’après avoir attendu ses suiveurs en vain.',
      },
    },
  ],
}
