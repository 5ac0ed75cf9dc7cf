// Runs for the transitions that no situation takes, and why no run can take the rest.
import type { TestCoverage } from '../testCoverage.ts'

export const coverage: TestCoverage = {
  runs: [
    {
      reaches: { server: ['*: error'] },
      variant: 'deadline',
      interventions: ['fail 100% at bank from 2s to 7s'],
      untilMs: 2500,
    },
    {
      reaches: { server: ['*: callTimeout'] },
      variant: 'fixed',
      interventions: ['reorder on shop->* from 0s', 'crash payment at 9.37s'],
      untilMs: 12_500,
    },
  ],
  unreached: [
    {
      transitions: { server: ['idle: always [allHandedOn] -> waiting'] },
      why: {
        en: 'A server works on a request before it hands it on.',
        fr: 'Un serveur traite une requête avant de la transmettre.',
      },
    },
  ],
}
