// A “what if?” takes the run of a story's step, at the instant on screen, so that it can be broken on the projector
// or in an embed. The step then comes back as it was.
import { headlines, playhead } from '../../../session/playback/playback.ts'
import type { WhatIf } from '../../../session/state.ts'
import { useSession } from '../../../session/store.ts'
import { SELECT_TOOL } from '../../../view/input/tools/toolset.ts'
import { useUiStore } from '../../ui/state/uiStore.ts'
import { resumeStep, useWalkthroughStore, walkthroughOf } from './walkthroughStore.ts'

const NOTHING_PICKED = { tool: SELECT_TOOL, selection: null, markedNodes: [], selectedIntervention: null }

export const isWhatIf = (): boolean => useSession.getState().opening.whatIf !== undefined

export const useWhatIf = (): WhatIf | undefined => useSession(({ opening }) => opening.whatIf)

export function startWhatIf(): void {
  const { run, pattern, walkthrough, comparison, open } = useSession.getState()
  if (!run || !walkthrough || !useWalkthroughStore.getState().isReady) return
  useUiStore.setState(NOTHING_PICKED)
  const hides = walkthroughOf(pattern, walkthrough)?.steps[walkthrough.step]?.hides
  void open(run, {
    whatIf: { stepRef: walkthrough, violatedInStory: headlines().map(({ claim }) => claim), hides },
    atUs: playhead(),
    speed: 'auto',
    playing: false,
    comparison,
  })
}

export function endWhatIf(): void {
  const { run, opening } = useSession.getState()
  if (!run || !opening.whatIf) return
  useUiStore.setState(NOTHING_PICKED)
  void resumeStep(run.pattern, opening.whatIf.stepRef)
}
