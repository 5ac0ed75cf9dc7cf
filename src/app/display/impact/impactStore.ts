// The page's one watcher, and its report on the open run.
import { create } from 'zustand'
import { createImpactRunner } from '../../../worker/impactRunner.ts'
import { type ImpactReport, NO_REPORT } from './report.ts'
import { createImpactWatcher } from './watcher.ts'

export const useImpact = create<ImpactReport>()(() => NO_REPORT)

export const impactWatcher = createImpactWatcher({
  impactRunner: createImpactRunner('findImpact'),
  stepRunner: createImpactRunner('findNextStep'),
  publish: (report) => useImpact.setState(report),
})

/** True if the open run's faults are being answered. The card then takes the place of the situation's own texts. */
export function useHasImpact(): boolean {
  return useImpact(({ status }) => status !== null)
}
