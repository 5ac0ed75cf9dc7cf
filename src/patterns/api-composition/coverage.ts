// Runs for the transitions that no situation takes, and why no run can take the rest.
import type { TestCoverage } from '../testCoverage.ts'

export const coverage: TestCoverage = {
  runs: [
    {
      reaches: {
        customer: ['idle: always [everyWorkerTaken] -> saturated', 'saturated: always [nothingToDo] -> idle'],
        service: ['idle: always [everyWorkerTaken] -> saturated', 'saturated: always [nothingToDo] -> idle'],
      },
      variant: 'parallel',
      parameters: { workers: 1 },
      untilMs: 500,
    },
    {
      reaches: {
        aggregator: ['*: error'],
        shop: ['working: always [everyWorkerTaken] -> saturated', 'saturated: always [workerFree] -> working'],
      },
      variant: 'withRules',
      parameters: { workers: 2 },
      interventions: ['pause s1 from 0s to 1.5s', 'fail 100% at s1 from 1.5s'],
      untilMs: 2000,
    },
    {
      reaches: {
        composer: ['*: error'],
        customer: ['working: always [everyWorkerTaken] -> saturated', 'saturated: always [workerFree] -> working'],
      },
      variant: 'parallel',
      parameters: { workers: 2 },
      interventions: ['pause customer from 0s to 1.5s', 'fail 100% at customer from 1.5s'],
      untilMs: 2000,
    },
    {
      reaches: { shop: ['idle: always [everyWorkerTaken] -> saturated', 'saturated: always [nothingToDo] -> idle'] },
      variant: 'withRules',
      parameters: { workers: 1 },
      untilMs: 500,
    },
    {
      reaches: { client: ['*: patience'] },
      variant: 'parallel',
      interventions: ['crash composer at 0s'],
      untilMs: 1500,
    },
  ],
  unreached: [
    {
      transitions: { composer: ['*: patience'], aggregator: ['*: patience'] },
      why: {
        en: 'Each part has a single source, so no timer is set to ask another.',
        fr: 'Chaque part n’a qu’une source : aucune minuterie n’est armée pour en solliciter une autre.',
      },
    },
    {
      transitions: { customer: ['*: renamed'], service: ['*: rename'] },
      why: {
        en: 'The services share one machine: only the customer service changes the name, and only the order service is notified.',
        fr: 'Les services ont la même machine : seul le service clients change le nom, et seul celui des commandes en est informé.',
      },
    },
  ],
}
