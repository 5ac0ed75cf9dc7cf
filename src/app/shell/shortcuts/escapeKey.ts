// Handles the Escape key when no dialog or focused element has handled it. Each press does the first of these that
// applies: deselect the tool, clear marked nodes and the highlighted violation, close the explanation or the inspector
// of a selection, or end the comparison. On the projector, it then closes the statechart, ends a “what if?”, and leaves.

import { useSession } from '../../../session/store.ts'
import { SELECT_TOOL } from '../../../view/input/tools/toolset.ts'
import { endComparison } from '../../display/comparison/comparisonActions.ts'
import { closeChart, useProjectedChart } from '../../display/statechart/projectedChart.ts'
import { closeWhy } from '../../display/why/whyActions.ts'
import { endWhatIf, isWhatIf } from '../../learn/walkthrough/whatIf.ts'
import { closeProjector } from '../../teach/projector/projectorMode.ts'
import { screenHas } from '../../ui/state/screenMode.ts'
import { select, useUiStore } from '../../ui/state/uiStore.ts'

function findEscapeAction(): (() => void) | null {
  const { tool, markedNodes, violation, isInspecting } = useUiStore.getState()
  const { run, comparison, why } = useSession.getState()
  const isProjected = screenHas('slides')
  if (tool.kind !== 'select') return () => useUiStore.setState({ tool: SELECT_TOOL })
  if (isProjected && why) return closeWhy
  if (useProjectedChart.getState() && markedNodes.length === 0) return closeChart
  if (isProjected && markedNodes.length === 0) return isWhatIf() ? endWhatIf : closeProjector
  // Ignore a violation from another run: it is no longer highlighted, so there is nothing to clear.
  if (markedNodes.length > 0 || (violation && violation.run === run))
    return () => useUiStore.setState({ markedNodes: [], violation: null })
  if (why) return closeWhy
  if (isInspecting && !comparison) return closeInspector
  return comparison && endComparison
}

function closeInspector(): void {
  select(null)
  document.getElementById('stage')?.focus()
}

export const hasEscapeAction = (): boolean => findEscapeAction() !== null

export const runEscapeAction = (): void => findEscapeAction()?.()
