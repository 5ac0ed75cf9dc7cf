// The stage shows nodes, links, messages in flight and partitions. React renders the static parts, and
// useStagePainter.ts paints whatever changes every frame.
import { useMemo, useRef, useSyncExternalStore } from 'react'
import type { Glyphs, StageOverlay } from '../../pattern-api/drawing.ts'
import type { Faults } from '../../sim/interventions/activeFaults.ts'
import type { Topology } from '../../sim/model.ts'
import type { EventLookup, Trace } from '../../sim/replay/traceBuffer.ts'
import type { Settings } from '../../sim/run.ts'
import type { Mark } from '../../sim/violation.ts'
import { nodeNamer } from '../../text/nodeNames.ts'
import type { FrameSource, OwnMessagesAt } from '../frame.ts'
import type { RoutedLink } from '../geometry/targets.ts'
import { type ToolInputProps, useToolInput } from '../input/useToolInput.tsx'
import type { PatternStyles } from '../patternStyles.ts'
import { isSameSelection, type Selection, type TopologyPart } from '../selection.ts'
import { throttleFrames } from '../throttleFrames.ts'
import type { Layout, PlacedNode } from './layout/geometry.ts'
import { MAX_DRAWN_LINKS } from './layout/layout.ts'
import { HostBoxes, HostNames } from './nodes/Hosts.tsx'
import { cutOf, describeLink, hasLinkFault, isPartitioned } from './nodes/labelTexts.ts'
import { StageLabels } from './nodes/StageLabels.tsx'
import { StageLink } from './nodes/StageLink.tsx'
import { StageNode } from './nodes/StageNode.tsx'
import { ViolationMarks } from './nodes/ViolationMarks.tsx'
import { BoundaryLine, PartitionSides, usePartitionBoundary } from './partition/Partition.tsx'
import styles from './Stage.module.css'
import { StageAnnouncer } from './StageAnnouncer.tsx'
import { OverlayBoard, OverlayLayer } from './StageOverlays.tsx'
import { STYLE_VARIABLES } from './styleVariables.ts'
import { stageTexts } from './texts.ts'
import { useStageLayout } from './useStageLayout.ts'
import { type StageExportSource, useStagePainter, type WalkthroughStageOptions } from './useStagePainter.ts'

interface Props extends ToolInputProps {
  /** The accessible name, needed when the page shows two stages. */
  readonly name?: string | undefined
  readonly patternStyles: PatternStyles
  /** Returns the events that are in memory. The notable ones are announced to screen readers. */
  events(): EventLookup
  /**
   * Returns the part of the trace that is in memory. It is used by the pattern's board.
   */
  trace(): Trace
  /** Returns the pattern's captions for a range of event indices. */
  captions?(start: number, end: number): readonly string[]
  readonly reducedMotion: boolean
  /** What to point out about a violation. Must be referentially stable. */
  readonly violationMarks?: readonly Mark[] | undefined
  /** Must be referentially stable. */
  readonly ownMessagesAt?: OwnMessagesAt | undefined
  /** Custom node drawings, by role. Must be referentially stable. */
  readonly glyphs?: Glyphs
  /**
   * The pattern's extra drawings: a board, and layers behind and in front of the nodes. Must be referentially stable.
   */
  readonly overlay?: StageOverlay
  /** The values of all the pattern's parameters, including those left at their defaults. */
  readonly settings: Settings
  readonly variant: string
  /**
   * Called with the elements and the drawing function needed to export the stage as an image. Must be referentially
   * stable.
   */
  registerForExport?(source: StageExportSource | null): void
  /** Set when the stage is part of a walkthrough. Must be referentially stable. */
  readonly walkthrough?: WalkthroughStageOptions
}

const NO_GLYPHS: Glyphs = {}
const NO_OVERLAY: StageOverlay = {}

export function Stage(props: Props) {
  const { topology, patternStyles, frames, lang, selection, markedNodes, highlightedNodes, violationMarks, tool } =
    props
  const texts = stageTexts[lang]
  const { glyphs = NO_GLYPHS, overlay = NO_OVERLAY, settings, variant } = props
  const viewport = useRef<HTMLDivElement>(null)
  const root = useRef<HTMLElement>(null)
  const canvas = useRef<HTMLCanvasElement>(null)
  const faults = useFaults(frames)
  const nameOf = useMemo(() => nodeNamer(topology, lang), [topology, lang])
  const throttledFrames = useMemo(() => throttleFrames(frames, 'stage'), [frames])
  const overlayProps = { topology, settings, variant, lang }
  const { fixedPositions = null } = props.walkthrough ?? {}
  const content = { topology, patternStyles, glyphs, overlay, settings, lang, fixedPositions }
  const { layout, isMeasured, scrolls } = useStageLayout(viewport, content)
  const { width, height } = layout
  const boundary = usePartitionBoundary(faults.partition, layout.nodes, width, height)
  const selectedMessage = selection?.kind === 'message' ? selection.id : null
  const messages = useStagePainter(root, canvas, { ...props, texts, layout, faults, selectedMessage })
  const input = useToolInput(props, {
    patternStyles: props.patternStyles,
    root,
    width,
    height,
    layout,
    messages,
    partition: faults.partition,
  })
  const draftBoundary = usePartitionBoundary(input.draftGroups, layout.nodes, width, height)
  const descriptionContext = useMemo(
    () => ({ topology, patternStyles, texts, lang, nameOf }),
    [topology, patternStyles, texts, lang, nameOf],
  )
  const links = useMemo(() => linksToDraw(layout, topology, faults, selection), [layout, topology, faults, selection])
  const sharedProps = { frames: throttledFrames, lang }

  return (
    <div className={styles.viewport} style={STYLE_VARIABLES} ref={viewport} data-scrolls={isMeasured && scrolls}>
      <section
        className={styles.stage}
        style={{ width, height, visibility: isMeasured ? undefined : 'hidden' }}
        ref={root}
        aria-label={props.name ?? texts.stage}
        data-tool={tool.kind}
        {...input.handlers}
      >
        <svg
          className={styles.drawing}
          role="application"
          aria-label={texts.stage}
          aria-describedby={input.keyboardHelpId}
        >
          <PartitionSides boundary={draftBoundary} />
          <HostBoxes boxes={layout.hosts} />
          {overlay.Behind && <OverlayLayer {...sharedProps} {...overlayProps} Draw={overlay.Behind} layout={layout} />}
          {links.map(({ a, b, bend }) => {
            const part: TopologyPart = { kind: 'link', a: a.id, b: b.id }
            return (
              <StageLink
                key={`${a.id} ${b.id}`}
                a={a}
                b={b}
                bend={bend}
                name={describeLink(faults, a.id, b.id, texts, nameOf)}
                cut={cutOf(faults, a.id, b.id)}
                partitioned={isPartitioned(faults, a.id, b.id)}
                faulty={hasLinkFault(faults, a.id, b.id)}
                selected={isSameSelection(selection, part)}
                tabbable={isSameSelection(input.tabStop, part)}
              />
            )
          })}
          {boundary && (
            <BoundaryLine boundary={boundary} layout={layout} faults={faults} hasMenu={props.onMenu !== undefined} />
          )}
          {[...layout.nodes.values()].map((node) => (
            <StageNode
              key={node.id}
              {...sharedProps}
              node={node}
              glyph={glyphs[node.role]}
              selected={isSameSelection(selection, { kind: 'node', id: node.id })}
              marked={markedNodes.includes(node.id)}
              highlighted={highlightedNodes.includes(node.id)}
              charted={props.chartedNodes?.includes(node.id)}
              tabbable={isSameSelection(input.tabStop, { kind: 'node', id: node.id })}
            />
          ))}
          {overlay.Over && <OverlayLayer {...sharedProps} {...overlayProps} Draw={overlay.Over} layout={layout} />}
          {violationMarks && <ViolationMarks marks={violationMarks} layout={layout} lang={lang} nameOf={nameOf} />}
        </svg>
        {/* biome-ignore lint/a11y/noAriaHiddenOnFocusable: a canvas is not focusable */}
        <canvas className={styles.messages} style={{ fontSize: layout.labelSize }} ref={canvas} aria-hidden="true" />
        <HostNames
          boxes={layout.hosts}
          texts={texts}
          nameOf={nameOf}
          onMenu={(target, at) => props.onMenu?.(target, at)}
        />
        <StageLabels layout={layout} faults={faults} texts={texts} />
        {overlay.board && layout.board && (
          <OverlayBoard
            {...sharedProps}
            {...overlayProps}
            board={overlay.board}
            trace={props.trace}
            box={layout.board}
          />
        )}
        {input.feedback}
        <StageAnnouncer frames={frames} context={descriptionContext} events={props.events} captions={props.captions} />
      </section>
    </div>
  )
}

// If there are too many links to draw them all, only those that are selected or have a fault are drawn.
function linksToDraw(
  { links, nodes }: Layout,
  { links: allLinks }: Topology,
  faults: Faults,
  selection: Selection | null,
): { readonly a: PlacedNode; readonly b: PlacedNode; readonly bend: number }[] {
  const needsDrawing = ({ a, b }: RoutedLink) =>
    isSameSelection(selection, { kind: 'link', a, b }) || cutOf(faults, a, b) !== null || hasLinkFault(faults, a, b)
  const visibleLinks: readonly RoutedLink[] =
    links.length === allLinks.length ? links : allLinks.filter(needsDrawing).slice(0, MAX_DRAWN_LINKS)
  return visibleLinks.flatMap((link) => {
    const a = nodes.get(link.a)
    const b = nodes.get(link.b)
    return a && b ? [{ a, b, bend: link.bend ?? 0 }] : []
  })
}

/** Returns the active faults. The object keeps its identity until they change. */
function useFaults(frames: FrameSource): Faults {
  return useSyncExternalStore(
    (listener) => frames.subscribe(listener),
    () => frames.current().faults,
  )
}
