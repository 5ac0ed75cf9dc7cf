// The band below the drawing: the active tool's hint and the latest edit on one row, and the toolbar and the view
// switch on another. The request button goes where there is room, and a design also has a traffic slider. The band's
// height never changes, so the drawing does not move.
import { useMemo, useRef, useState } from 'react'
import { useSession } from '../../../session/store.ts'
import { ToolBar } from '../../../view/input/tools/ToolBar.tsx'
import { ToolHint } from '../../../view/input/tools/ToolHint.tsx'
import type { ToolKind } from '../../../view/input/tools/toolset.ts'
import { useSize } from '../../../view/useSize.ts'
import { offerButtonSlot, useIsTurnOffered } from '../../display/narration/conclusionPlaces.ts'
import { lazyComponent } from '../../ui/lazy/lazyComponent.tsx'
import { useScreenHas } from '../../ui/state/screenMode.ts'
import { type StageView, useUiStore } from '../../ui/state/uiStore.ts'
import { RequestButton } from '../requests/RequestButton.tsx'
import { OpenQuestion } from '../situations/OpenQuestion.tsx'
import { LastEditToast } from './lastEdit/LastEditToast.tsx'
import css from './ToolBand.module.css'
import { useToolControls } from './useToolControls.ts'
import { ViewSwitch } from './ViewSwitch.tsx'

interface Props {
  readonly view: StageView
  /** Without them, there is no view switch. */
  readonly views?: readonly StageView[] | undefined
}

export const LazyTrafficSlider = lazyComponent(
  async () => (await import('./TrafficSlider.tsx')).TrafficSlider,
  undefined,
  {
    preload: 'withDesigner',
  },
)

/** The width in px that the whole toolbar and the longest request button need side by side. */
const TOOLS_AND_REQUEST_PX = 800

/** Up to this width in px, the caption's band has no room for a conclusion's buttons, which take the hint's place. */
const NARROW_PX = 736

export function ToolBand({ view, views }: Props) {
  const controls = useToolControls()
  const isLab = useScreenHas('panels')
  const designRun = useSession(({ run }) => (run?.design ? run : null))
  const [hoveredTool, setHoveredTool] = useState<ToolKind | null>(null)
  const band = useRef<HTMLDivElement>(null)
  const toolArea = useRef<HTMLDivElement>(null)
  const viewArea = useRef<HTMLDivElement>(null)
  const { width } = useSize(band)
  const { width: viewAreaWidth } = useSize(viewArea, views !== undefined)
  const { width: toolAreaWidth } = useSize(toolArea)
  // The space-time diagram has no nodes or links to use a tool on.
  const tools = view !== 'spaceTime' && controls
  const isRequestBesideTools = !designRun && width - viewAreaWidth >= TOOLS_AND_REQUEST_PX
  const hasSlot = isLab && width <= NARROW_PX
  const yieldsToButtons = useIsTurnNewerThanTool() && hasSlot
  return (
    <div ref={band} className={css.band} data-controls="true" data-traffic={designRun !== null}>
      <div className={css.toolRow}>
        <div ref={toolArea} className={css.tools}>
          {tools && <ToolBar {...tools} width={toolAreaWidth} onHover={setHoveredTool} />}
        </div>
        {isRequestBesideTools && <RequestButton />}
      </div>
      <div className={css.hintRow}>
        <div className={css.hint}>
          {tools && !yieldsToButtons && <ToolOptions hoveredTool={hoveredTool} />}
          {isLab && <OpenQuestion replacesHint />}
          <LastEditToast />
          {hasSlot && <div ref={offerButtonSlot} className={css.slot} data-button-slot />}
        </div>
        {!isRequestBesideTools && <RequestButton />}
      </div>
      {designRun && <LazyTrafficSlider run={designRun} />}
      {views && (
        <div ref={viewArea} className={css.views}>
          <ViewSwitch view={view} views={views} bandWidth={width} />
        </div>
      )}
    </div>
  )
}

/** True while a conclusion offers “Your turn”, until the user chooses another tool or marks a node. */
function useIsTurnNewerThanTool(): boolean {
  const isTurnOffered = useIsTurnOffered()
  const formerTool = useMemo(() => isTurnOffered && useUiStore.getState().tool, [isTurnOffered])
  return useUiStore(({ tool, markedNodes }) => tool === formerTool && markedNodes.length === 0)
}

/** The hint and the options of the active tool, or the actions for the marked nodes. */
export function ToolOptions({ hoveredTool = null }: { readonly hoveredTool?: ToolKind | null }) {
  const controls = useToolControls()
  return controls && <ToolHint {...controls} hoveredTool={hoveredTool} />
}
