// A “what if?” takes the run of a story's step, at the instant on screen, so that it can be broken on the projector
// or in an embed. The step then comes back as it was.
import { headlines, playhead } from '../../../session/playback/playback.ts'
import { useSession } from '../../../session/store.ts'
import { SELECT_TOOL } from '../../../view/input/tools/tools.ts'
import { useUiStore } from '../../ui/state/uiStore.ts'
import { resumeStep, useWalkthroughStore } from './walkthroughStore.ts'

const NOTHING_PICKED = { tool: SELECT_TOOL, selection: null, markedNodes: [], selectedIntervention: null }

export const isWhatIf = (): boolean => useSession.getState().opening.whatIf !== undefined

let claimsViolatedInStory: readonly string[] = []

/** True if the step's own run was seen to violate this claim, before or after the instant of the “what if?”. */
export const isViolatedInStory = (claim: string): boolean => claimsViolatedInStory.includes(claim)

export function startWhatIf(): void {
  const { run, walkthrough, comparison, open } = useSession.getState()
  if (!run || !walkthrough || !useWalkthroughStore.getState().isReady) return
  claimsViolatedInStory = headlines().map(({ claim }) => claim)
  // The lab then has its own way back, in case the teacher leaves the projector.
  useUiStore.setState({ ...NOTHING_PICKED, suspendedWalkthrough: { pattern: run.pattern, step: walkthrough } })
  void open(run, {
    whatIf: walkthrough,
    atUs: playhead(),
    speed: 'auto',
    playing: false,
    ...(comparison && { comparison }),
  })
}

export function endWhatIf(): void {
  const { run, opening } = useSession.getState()
  if (!run || !opening.whatIf) return
  useUiStore.setState({ ...NOTHING_PICKED, suspendedWalkthrough: null })
  void resumeStep(run.pattern, opening.whatIf)
}
