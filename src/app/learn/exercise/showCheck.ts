// Opens the run of a check on the stage.
import type { Check, CheckFailure } from '../../../runs/grading/answer.ts'
import type { OpenOptions } from '../../../session/state.ts'
import { useSession } from '../../../session/store.ts'
import type { Run } from '../../../sim/run.ts'
import { highlightOnArrival } from '../../lab/search/showViolation.ts'
import { revealStage } from '../../lab/situations/showSituation.ts'

/** Pauses at the moment of the failure. */
export async function showFailure({ run, at, claim, why, problem }: CheckFailure): Promise<void> {
  if (!(await showRun(run, { atUs: at, playing: false }))) return
  if (claim) highlightOnArrival(claim, at)
  // An error in the program already has its own message.
  if (!problem) useSession.getState().showToast(why)
}

export async function watchCheck({ run }: Check): Promise<void> {
  if (run) await showRun(run, {})
}

async function showRun(run: Run, options: OpenOptions): Promise<boolean> {
  const { open, comparison } = useSession.getState()
  const problems = await open(run, { ...options, ...(comparison?.builtIn && { comparison }) })
  if (problems.length === 0) revealStage()
  return problems.length === 0
}
