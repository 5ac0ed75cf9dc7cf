// Runs for the transitions that no situation takes, and why no run can take the rest.
import { withSeveralWorkers } from '../common/unreached.ts'
import type { TestCoverage } from '../testCoverage.ts'

export const coverage: TestCoverage = {
  runs: [
    {
      reaches: { server: ['idle: always [everyWorkerTaken] -> saturated', 'saturated: always [nothingToDo] -> idle'] },
      variant: 'roundRobin',
      parameters: { workers: 1 },
      untilMs: 500,
    },
    {
      reaches: {
        balancer: [
          'panicking: always [otherHasAddress] -> standingBy',
          'standingBy: always [tooFewToBelieve] -> panicking',
        ],
      },
      variant: 'roundRobin',
      parameters: { standby: true, servers: 1, requestRate: 0, panicThreshold: 50 },
      interventions: ['crash s1 at 0s', 'crash balancer at 0s', 'restart balancer at 5s'],
      untilMs: 5500,
    },
    {
      reaches: {
        balancer: ['helpless: always [otherHasAddress] -> standingBy', 'standingBy: always [noServerUp] -> helpless'],
      },
      variant: 'roundRobin',
      parameters: { standby: true, servers: 1, requestRate: 0 },
      interventions: ['crash s1 at 0s', 'crash balancer at 0s', 'restart balancer at 5s'],
      untilMs: 5500,
    },
    {
      reaches: { server: ['*: noRows'] },
      variant: 'roundRobin',
      parameters: { databaseShare: 100 },
      interventions: ['fail 100% at db from 0s'],
      untilMs: 500,
    },
  ],
  unreached: [
    {
      transitions: {
        balancer: ['panicking: always [noServerUp] -> helpless', 'helpless: always [tooFewToBelieve] -> panicking'],
      },
      why: {
        en: 'With a panic threshold the balancer always has servers to ask; without one it never panics.',
        fr: 'Avec un seuil de panique, le répartiteur a toujours des serveurs à solliciter ; sans seuil, il ne panique jamais.',
      },
    },
    withSeveralWorkers('database'),
  ],
}
