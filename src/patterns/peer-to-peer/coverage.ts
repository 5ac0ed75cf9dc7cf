// Runs for the transitions that no situation takes, and why no run can take the rest.
import type { TestCoverage } from '../testCoverage.ts'

export const coverage: TestCoverage = {
  runs: [
    { reaches: { peer: ['*: ask'] }, variant: 'pull', untilMs: 1500 },
    {
      reaches: { peer: ['tired: always [hasNews] -> informed'] },
      variant: 'push',
      parameters: { keepTelling: false },
      interventions: ['do n10 tell at 2.5s'],
      untilMs: 4500,
    },
  ],
  unreached: [
    {
      transitions: { peer: ['informed: always [hasNoNews] -> unaware', 'tired: always [hasNoNews] -> unaware'] },
      why: { en: 'A running peer never forgets the news.', fr: 'Un pair en marche n’oublie jamais la nouvelle.' },
    },
    {
      transitions: { peer: ['unaware: always [hasToldEnough] -> tired'] },
      why: {
        en: 'A peer must have heard the news before it can tire of telling it.',
        fr: 'Un pair doit avoir appris la nouvelle avant de se lasser de la raconter.',
      },
    },
  ],
}
