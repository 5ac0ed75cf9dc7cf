// Runs for the transitions that no situation takes, and why no run can take the rest.
import type { TestCoverage } from '../testCoverage.ts'

export const coverage: TestCoverage = {
  runs: [
    {
      reaches: { client: ['*: patience'] },
      variant: 'manual',
      parameters: { requestRate: 0 },
      interventions: ['crash n1 at 0s', 'ask client sell at 100ms'],
      untilMs: 20_500,
    },
  ],
  unreached: [
    {
      transitions: { lock: ['held: always [nobodyHadIt] -> free'] },
      why: {
        en: 'The lock service remembers the last holder, even after its lease has expired.',
        fr: 'Le service de verrou garde en mémoire le dernier détenteur, même après l’expiration de son bail.',
      },
    },
  ],
}
