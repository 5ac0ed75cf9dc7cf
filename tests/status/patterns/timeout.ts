import { faultsAt } from '../../../src/sim/interventions/activeFaults.ts'
import type { LevelCheck } from '../levelCheck.ts'

export const levelCheck: LevelCheck = {
  exceptions: [
    {
      why: 'Each lost message holds the only worker for seconds, so a queue is about to form in which every call times out.',
      applies: ({ run, settings, start }) =>
        settings.workers === 1 && faultsAt(run.interventions, start.t).drops.length > 0,
    },
  ],
}
