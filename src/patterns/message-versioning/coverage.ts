// Runs for the transitions that no situation takes, and why no run can take the rest.
import type { TestCoverage } from '../testCoverage.ts'

export const coverage: TestCoverage = {
  runs: [
    {
      reaches: { producer: ['*: patience'], consumer: ['*: again'] },
      variant: 'forward',
      interventions: ['crash topic at 500ms'],
      untilMs: 2000,
    },
  ],
  unreached: [
    {
      transitions: { topic: ['keeping: always [nothingKept] -> empty'] },
      why: { en: 'The topic never deletes a message.', fr: 'Le topic ne supprime jamais de message.' },
    },
  ],
}
