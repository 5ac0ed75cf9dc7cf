// Makes a drawing of nodes and links respond to the fault tools, by pointer, touch and keyboard. The stage and the
// interactive layer over a pattern's picture both use it.
import { type RefObject, useId, useMemo, useState } from 'react'
import { nameSides } from '../../sim/interventions/wording/sides.ts'
import type { Topology } from '../../sim/model.ts'
import { nodeNamer } from '../../text/nodeNames.ts'
import type { Point } from '../geometry/boxes.ts'
import type { Targets } from '../geometry/targets.ts'
import { createObservable } from '../observable.ts'
import type { PatternStyles } from '../patternStyles.ts'
import { isSameSelection, type Selection, type TopologyPart } from '../selection.ts'
import { anchorOf, elementOf, type MenuAnchor } from './elements.ts'
import { GestureFeedback } from './GestureFeedback.tsx'
import { useGestures } from './gestures.ts'
import { type LinkChoice, partAt } from './hitTest.ts'
import { createKeyCommands } from './keyCommands.ts'
import type { MessageLayer } from './messageLayer.ts'
import { PartitionDrawingSurface } from './partition/PartitionDrawingSurface.tsx'
import { inputTexts } from './texts.ts'
import { createActionWording } from './tools/actionWording.ts'
import { createDispatcher, type StageControls } from './tools/dispatcher.ts'
import { PreviewTip } from './tools/PreviewTip.tsx'
import type { Hover } from './tools/usePreview.ts'
import { useInputHandlers } from './useInputHandlers.ts'

export interface ToolInputProps extends StageControls {
  /** Opens the menu for `target`, or for the whole network if it is null, or a menu to choose between links. */
  onMenu?(target: Selection | LinkChoice | null, at: MenuAnchor): void
  /** If true, the select tool opens its target's menu instead of the inspector. */
  readonly selectsWithMenu?: boolean
  /** The nodes whose statechart is beside the drawing. */
  readonly chartedNodes?: readonly string[] | undefined
}

/** The drawing that receives the input. Lengths are in px, measured from the top left corner of `root`. */
interface Surface {
  readonly patternStyles: PatternStyles
  readonly root: RefObject<HTMLElement | null>
  readonly width: number
  readonly height: number
  readonly layout: Targets
  readonly messages: RefObject<MessageLayer>
  /** The groups of the partition that is in force. */
  readonly partition: Groups | null
}

type Groups = readonly (readonly string[])[]

export function useToolInput(props: ToolInputProps, surface: Surface) {
  const { patternStyles, root, width, height, layout, messages, partition } = surface
  const { topology, frames, lang, tool, markedNodes } = props
  const texts = inputTexts[lang]
  const wording = useMemo(() => createActionWording(patternStyles, topology, lang), [patternStyles, topology, lang])
  const keyboardHelpId = useId()
  const [draftGroups, setDraftGroups] = useState<Groups | null>(null)
  const [lastFocused, setLastFocused] = useState<TopologyPart | null>(null)
  const [announcement, setAnnouncement] = useState('')
  const [hover] = useState(() => createObservable<Hover | null>(null))
  const openMenu = (target: Selection | LinkChoice | null, at: Point) => {
    const node = target?.kind === 'node' && elementOf(root.current, target)
    props.onMenu?.(target, node ? anchorOf(node) : at)
  }
  const dispatcher = createDispatcher(props, layout.nodes)
  const isPlaying = () => frames.current().playing
  const gestures = useGestures({
    layout,
    messages,
    enabled: props.onTool !== undefined,
    canSelectBox: tool.kind === 'select',
    currentContext: () => frames.current(),
    isPlaying,
    perform: dispatcher.perform,
    markAll: dispatcher.markAll,
    openMenu,
    holdPlayback: props.holdPlayback,
  })
  const handlers = useInputHandlers({
    dispatcher,
    gestures,
    layout,
    root,
    messages,
    hover,
    keyCommands: createKeyCommands(props, dispatcher, wording, setAnnouncement),
    onTabStop: setLastFocused,
    onMenu: openMenu,
    offersChoices: props.onTool !== undefined,
    selectsWithMenu: props.selectsWithMenu ?? false,
    isPlaying,
  })
  const feedback = (
    <>
      {tool.kind === 'partition' && (
        <PartitionDrawingSurface
          nodes={layout.nodes}
          partition={partition}
          texts={texts}
          nameSides={(groups) => nameSides(groups, topology.nodes, nodeNamer(topology, lang), lang)}
          onPreview={setDraftGroups}
          onPartition={dispatcher.partition}
          onTap={(point) => dispatcher.applyActiveTool(partAt(layout, point), point)}
        />
      )}
      {props.onTool && (
        <PreviewTip
          hover={hover}
          frames={frames}
          layout={layout}
          tool={tool}
          toolset={props.toolset}
          markedNodes={markedNodes}
          wording={wording}
          root={root}
          width={width}
          height={height}
        />
      )}
      <GestureFeedback gestures={gestures} frames={frames} wording={wording} width={width} />
      <p id={keyboardHelpId} className="visually-hidden">
        {texts.keyboardHelp}
      </p>
      <p className="visually-hidden" aria-live="polite">
        {announcement}
      </p>
    </>
  )
  return {
    /** The event handlers for `root`. */
    handlers,
    /** Tooltips, gesture feedback and live regions, to be rendered inside `root`, on top of the drawing. */
    feedback,
    keyboardHelpId,
    /** The groups of the partition that the user is still drawing. */
    draftGroups,
    tabStop: tabStopOf(lastFocused, layout, topology),
  }
}

/** Returns the node or link that Tab focuses: the last focused one if it still exists, or else the first node. */
function tabStopOf(lastFocused: TopologyPart | null, { nodes }: Targets, { links }: Topology): TopologyPart | null {
  const stillExists =
    lastFocused?.kind === 'node'
      ? nodes.has(lastFocused.id)
      : links.some(({ a, b }) => isSameSelection(lastFocused, { kind: 'link', a, b }) && nodes.has(a) && nodes.has(b))
  if (stillExists) return lastFocused
  const [first] = nodes.keys()
  return first === undefined ? null : { kind: 'node', id: first }
}
