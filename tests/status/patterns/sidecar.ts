import { faultsAt } from '../../../src/sim/interventions/activeFaults.ts'
import type { LevelCheck } from '../levelCheck.ts'

export const levelCheck: LevelCheck = {
  // The proxy takes 3 s to start.
  startMs: 4000,
  countProgress: ({ events }) =>
    events.reduce((sum, event) => {
      const isShipped = event.type === 'message.delivered' && event.message.type === 'logs'
      return isShipped ? sum + (event.message.lines as readonly number[]).length : sum
    }, 0),
  lossClaims: ['no-log-lost'],
  exceptions: [
    {
      why: 'An order takes four messages, so if each is lost one time in three, ten orders in a row can fail by chance.',
      applies: ({ run, settings, start }) =>
        Number(settings.requestRate) <= 1 &&
        faultsAt(run.interventions, start.t).drops.some(({ percent }) => percent >= 30 && percent < 100),
    },
  ],
}
