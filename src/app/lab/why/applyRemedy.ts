import { create } from 'zustand'
import { twinOf } from '../../../runs/comparison.ts'
import type { TestedRemedy } from '../../../runs/why/testRemedies.ts'
import { pauseAt } from '../../../session/playback/playback.ts'
import { useSession } from '../../../session/store.ts'
import type { Run } from '../../../sim/run.ts'
import { reportProblems } from '../../ui/notices/reportProblems.ts'

interface AppliedRemedy {
  readonly remedy: TestedRemedy
  readonly claim: string | undefined
  /** The run that the remedy has made. */
  readonly run: Run
}

const useLastApplied = create<{ readonly applied: AppliedRemedy | null }>()(() => ({ applied: null }))

/** An ordinary edit of the open run. The stage then shows the instant (µs) at which the claim was violated. */
export function applyRemedy(remedy: TestedRemedy, atUs: number): void {
  const { pattern, why, applyEdit, compare, clearToast } = useSession.getState()
  if (!pattern) return
  const problems = applyEdit((run) => twinOf(run, remedy.comparison, pattern))
  reportProblems(problems)
  const { run } = useSession.getState()
  if (!run || problems.length > 0) return
  // The twin may have had this very change.
  compare(null)
  pauseAt(atUs)
  // A new setting announces that the run starts again, which this one does not.
  clearToast()
  useLastApplied.setState({ applied: { remedy, claim: why?.claim, run } })
}

/** Returns the remedy of this claim that has made the open run, if any. */
export function useAppliedRemedy(claim: string): TestedRemedy | undefined {
  const run = useSession((session) => session.run)
  return useLastApplied(({ applied }) => (applied?.run === run && applied.claim === claim ? applied.remedy : undefined))
}
