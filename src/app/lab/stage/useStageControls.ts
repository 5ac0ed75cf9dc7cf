// Connects the stage, the picture and the toolbar to the stores: selections and the active tool go to the UI store, and
// interventions to the session.

import { useCallback, useMemo, useState } from 'react'
import { findChallenge } from '../../../pattern-api/challenge.ts'
import { openSide, type Side } from '../../../session/side.ts'
import { useSession } from '../../../session/store.ts'
import type { ToolInputProps } from '../../../view/input/useToolInput.tsx'
import type { Selection } from '../../../view/selection.ts'
import { useProjectedChart } from '../../display/statechart/projectedChart.ts'
import { useCompact } from '../../ui/browser/useMedia.ts'
import { useMessages } from '../../ui/i18n/messages.ts'
import { selectQuietly } from '../../ui/state/panels.ts'
import { screenHas, useScreenHas } from '../../ui/state/screenMode.ts'
import { inspect, select, useUiStore } from '../../ui/state/uiStore.ts'
import { useEvidence } from '../claims/useEvidence.ts'
import { toolsetOf } from '../faults/toolsetOf.ts'
import { pausePlayback } from './pausePlayback.ts'
import { performAction } from './performAction.ts'
import { selectTool } from './selectTool.ts'

/** Returns the controls for one run, or null until its topology is known. */
export function useStageControls(side: Side): ToolInputProps | null {
  const { language } = useMessages()
  const topology = side.useStore((session) => session.topology)
  const pattern = side.useStore((session) => session.pattern)
  const run = side.useStore((session) => session.run)
  const toolset = useMemo(() => toolsetOf({ pattern, run, topology }), [pattern, run, topology])
  const { selection, selectTarget } = useSelection(side)
  const tool = useUiStore((ui) => ui.tool)
  const markedNodes = useUiStore((ui) => ui.markedNodes)
  const selectsWithMenu = useSelectsWithMenu()
  const evidence = useEvidence(side)
  const highlightedNodes = useMemo(() => evidence.flatMap(({ nodes }) => nodes), [evidence])
  const chartedNodes = useProjectedChart((chart) => chart?.marked)
  if (!topology) return null
  return {
    topology,
    selection,
    markedNodes,
    highlightedNodes,
    chartedNodes,
    frames: side.frames,
    lang: language,
    tool,
    toolset,
    onTool: selectTool,
    selectsWithMenu,
    onSelect: selectTarget,
    onMarkedNodes: (markedNodes) => useUiStore.setState({ markedNodes }),
    onAction: performAction,
    holdPlayback: pausePlayback,
  }
}

/** The inspector is only the first answer to a click where it hides nothing, and outside a challenge that takes faults. */
function useSelectsWithMenu(): boolean {
  const compact = useCompact()
  const hasInspector = useScreenHas('panels')
  const takesFaults = useSession(({ pattern, run }) =>
    Boolean(findChallenge(pattern, run?.challenge)?.limits.kinds.length),
  )
  return compact || !hasInspector || takesFaults
}

/**
 * Returns true if the selection is a node and a comparison is open. On a small screen, selecting such a node opens the
 * comparison panel instead of the inspector.
 */
function isComparedNode({ kind }: Selection): boolean {
  return kind === 'node' && useSession.getState().comparison !== null
}

/**
 * Returns this stage's selection and a function that changes it, which also turns to the inspector unless `quiet` is true.
 * In a comparison, selecting a node or link selects it in both runs. A message belongs to one run, and the inspector
 * only shows the open run's messages, so a message selected in the twin is stored in this hook's own state.
 */
function useSelection(side: Side) {
  const compact = useCompact()
  const selection = useUiStore((ui) => ui.selection)
  const [twinMessage, setTwinMessage] = useState<Selection | null>(null)
  const isOpenSide = side === openSide
  const selectTarget = useCallback(
    (target: Selection | null, quiet = false) => {
      setTwinMessage(!isOpenSide && target?.kind === 'message' ? target : null)
      if (!isOpenSide && target?.kind === 'message') return select(null)
      if (!screenHas('panels')) return select(target)
      if (!target || quiet) return selectQuietly(target)
      // The inspector would describe the node of the other run.
      if (!isOpenSide && useSession.getState().comparison?.pair) useUiStore.setState({ rightTab: 'compare' })
      inspect(target)
      // On a small screen the panels are hidden, so open the one that describes the target.
      if (compact) useUiStore.setState({ mobilePanel: isOpenSide && !isComparedNode(target) ? 'inspect' : 'compare' })
    },
    [compact, isOpenSide],
  )
  const sharedSelection = isOpenSide || selection?.kind !== 'message' ? selection : null
  return { selection: sharedSelection ?? (isOpenSide ? null : twinMessage), selectTarget }
}
