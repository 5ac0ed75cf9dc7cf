// Opens a run that a search has found, and leads the user to its violation.
import { usePlayback } from '../../../session/playback/playback.ts'
import type { OpenOptions } from '../../../session/state.ts'
import { recording, useSession } from '../../../session/store.ts'
import type { Run } from '../../../sim/run.ts'
import { playToResult } from '../../display/playback/playToResult.ts'
import { revealStage } from '../../ui/state/panels.ts'
import { closeDialog, useUiStore } from '../../ui/state/uiStore.ts'

/** Plays the run up to the violation of `claim` at `at` (µs) or, with `skip`, opens it there. */
export async function showViolation(run: Run, claim: string, at: number, skip: boolean): Promise<void> {
  closeDialog()
  const problems = await openFound(run, claim, { atUs: skip ? at : 0 })
  if (problems.length > 0) return
  revealStage()
  if (!skip) playToResult({ from: 0, at })
  highlightOnArrival(claim, at)
}

/** Opens the run at the violation of `claim` at `at` (µs), with its explanation. */
export async function explainViolation(run: Run, claim: string, at: number): Promise<void> {
  closeDialog()
  revealStage()
  await openFound(run, claim, { atUs: at, why: { claim, shouldSeek: false } })
}

/** A search that starts in a “what if?” keeps the way back to its step, but nothing else of the story. */
function openFound(run: Run, claim: string, options: OpenOptions) {
  const { open, opening, run: searched, savedDesignId } = useSession.getState()
  const story = opening.story ?? opening.whatIf?.found?.story
  const whatIf = opening.whatIf &&
    story && { stepRef: opening.whatIf.stepRef, violatedInStory: [], found: { claim, story } }
  // The design is still the user's, but the run that was found is no attempt at a challenge.
  const continued = searched?.challenge === undefined ? { savedDesignId } : {}
  return open(run, { speed: 'auto', playing: false, whatIf, ...continued, ...options })
}

/** Highlights the evidence once the playhead and the simulation have both reached it, unless the run changes first. */
export function highlightOnArrival(claim: string, at: number): void {
  const { run } = useSession.getState()
  const subscriptions = [useSession.subscribe(check), usePlayback.subscribe(check)]
  check()

  function check(): void {
    const session = useSession.getState()
    const isSameRun = session.run === run
    if (isSameRun && (session.outdated || session.frontier < at || usePlayback.getState().playheadUs < at)) return
    for (const unsubscribe of subscriptions) unsubscribe()
    const evidence = isSameRun && recording().snapshotAt(at).claims[claim]?.evidence
    if (run && evidence) useUiStore.setState({ violation: { run, claim, evidence } })
  }
}
