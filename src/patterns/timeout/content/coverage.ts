// Short runs that take the transitions no situation takes.
import type { TestCoverage } from '../../../pattern-api/testCoverage.ts'

export const coverage: TestCoverage = {
  runs: [
    {
      reaches: { server: ['any state: on error'] },
      variant: 'deadline',
      interventions: ['fail 100% at bank from 2s to 7s'],
      untilMs: 2500,
    },
    {
      reaches: { server: ['any state: on callTimeout'] },
      variant: 'fixed',
      interventions: ['reorder on shop->* from 0s', 'crash payment at 9.37s'],
      untilMs: 12_500,
    },
    // A request spends all its time behind others.
    {
      reaches: { serverInstance: ['queued: on deadline -> dropped'] },
      variant: 'deadline',
      parameters: { arrivals: 'poisson' },
      interventions: ['delay +580ms on payment->bank from 687ms to 3.745s'],
      untilMs: 4200,
    },
    {
      reaches: { serverInstance: ['working: on worked [pastDeadline] -> dropped'] },
      variant: 'deadline',
      parameters: { requestRate: 0, workShop: 200, jitter: 0 },
      interventions: ['ask client request at 0s', 'pause shop from 100ms to 1.5s'],
      untilMs: 2000,
    },
  ],
}
