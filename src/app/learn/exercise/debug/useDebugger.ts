// Decides which handled event the editor and the Debug tab show, from what the user chooses anywhere in the lab.

import { useShallow } from 'zustand/react/shallow'
import { programRoles } from '../../../../exercises/contract.ts'
import { setupOf } from '../../../../exercises/exercise.ts'
import { usePlayback } from '../../../../session/playback/playback.ts'
import type { SessionState } from '../../../../session/state.ts'
import { useSession } from '../../../../session/store.ts'
import { useShownStep } from '../../../display/why/useShownStep.ts'
import { chooseEvent, chooseNode, useChosenEvent } from '../../../lab/code/chosenEvent.ts'
import { type CodeAnswer, useHandledEvent } from '../../../lab/code/useHandledEvent.ts'
import { useLogStore } from '../../../lab/log/logStore.ts'
import { useUiStore } from '../../../ui/state/uiStore.ts'
import { useOpenTab } from '../tabState.ts'
import { markKeyStep } from './markKeyStep.ts'

export interface Debugger extends CodeAnswer {
  /** The nodes that run the program, and the one that is shown. */
  readonly nodes: readonly string[]
  readonly node: string | undefined
  /** False if the editor's text is not what the run has executed. No event is shown then, since its lines may differ. */
  readonly hasRun: boolean
}

/** `source` is the text in the editor. A chosen event is marked in any tab, but only the Debug tab follows the playhead. */
export function useDebugger(exercise: string, source: string): Debugger {
  const nodes = useSession(useShallow(selectProgramNodes))
  const hasRun = useSession(({ run, status }) => run?.program === source && status !== 'unapproved')
  const isActive = useOpenTab(exercise) === 'debug' && hasRun
  const { chosen, node: chosenNode } = useChosenEvent()
  const node = nodes.find((id) => id === chosenNode) ?? nodes[0]
  const at = usePlayback(({ playing, playheadUs }) => (isActive && !playing && !chosen ? playheadUs : null))
  const atPlayhead = useHandledEvent(at === null || node === undefined ? null : { node, at })
  return { nodes, node, hasRun, ...(hasRun && chosen ? { handled: chosen } : atPlayhead) }
}

export function selectProgramNodes({ exercise, run, topology }: SessionState): readonly string[] {
  const roles = exercise ? programRoles(setupOf(exercise, run?.variant).contract) : []
  return (topology?.nodes ?? []).filter(({ role }) => roles.includes(role)).map(({ id }) => id)
}

useUiStore.subscribe(({ selection }, before) => {
  if (!selection || selection === before.selection) return
  if (selection.kind === 'message') void chooseEvent({ message: selection.id })
  if (selection.kind === 'node' && selectProgramNodes(useSession.getState()).includes(selection.id))
    chooseNode(selection.id)
})

useLogStore.subscribe(({ expanded }, before) => {
  // The log is about to select the row's node or message. The row itself is more precise, so it must come last.
  if (expanded && expanded !== before.expanded) queueMicrotask(() => chooseEvent({ event: expanded.id }))
})

useShownStep.subscribe(({ step }) => {
  if (step?.code) void chooseEvent(step.code)
})

useSession.subscribe(({ why, run, exercise }, before) => {
  const isOtherClaim = why && before.why && why.claim !== before.why.claim && run === before.run
  if (exercise && isOtherClaim) markKeyStep(why.claim)
})
