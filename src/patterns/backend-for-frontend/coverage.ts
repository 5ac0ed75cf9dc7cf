// Runs for the transitions that no situation takes, and why no run can take the rest.
import type { TestCoverage } from '../testCoverage.ts'

export const coverage: TestCoverage = {
  runs: [
    {
      reaches: { prices: ['*: changePrice'] },
      variant: 'bff',
      interventions: ['do prices changePrice at 500ms'],
      untilMs: 1000,
    },
    {
      reaches: { backend: ['*: unpriced'] },
      variant: 'bff',
      interventions: ['fail 100% at prices from 5.9s to 6.1s'],
      untilMs: 6500,
    },
  ],
  unreached: [
    {
      transitions: {
        device: [
          'waiting: always [nothingAsked] -> idle',
          'filled: always [nothingAsked] -> idle',
          'empty: always [nothingAsked] -> idle',
        ],
      },
      why: {
        en: 'A device is idle only until its first screen is opened.',
        fr: 'Un appareil n’est au repos que jusqu’à l’ouverture de son premier écran.',
      },
    },
    {
      transitions: {
        device: [
          'idle: always [lastIsFilled] -> filled',
          'idle: always [lastIsEmpty] -> empty',
          'filled: always [lastIsEmpty] -> empty',
          'empty: always [lastIsFilled] -> filled',
        ],
      },
      why: {
        en: 'A screen ends up filled or empty only after waiting for an answer.',
        fr: 'Un écran ne finit rempli ou vide qu’après avoir attendu une réponse.',
      },
    },
  ],
}
