// Renders the parts of a node that do not depend on its state. paintNodes.ts finds the others by `data-body`,
// `data-arc` and `data-marks`, and paints them. It also fills in the tooltip.
import { useSyncExternalStore } from 'react'
import { SPACE, TEXT_STYLES } from '../../../drawing/canvas/style.ts'
import { KitShapes } from '../../../drawing/KitShapes.tsx'
import type { Glyph } from '../../../pattern-api/drawing.ts'
import type { Language } from '../../../text/localizedText.ts'
import type { FrameSource } from '../../frame.ts'
import { pad, translate } from '../../geometry/boxes.ts'
import { ChartMark } from '../../statechart/ChartMark.tsx'
import { GAP, outerNameBoxOf } from '../layout/footprint.ts'
import type { PlacedNode } from '../layout/geometry.ts'
import { NAME_LINE_HEIGHT } from '../layout/sizeNodes.ts'
import { drawMarkedBadge } from './drawMarks.ts'
import { ICON_TITLES } from './iconTitles.ts'
import styles from './StageNode.module.css'

export interface StageNodeProps {
  readonly node: PlacedNode
  readonly glyph: Glyph | undefined
  readonly frames: FrameSource
  readonly lang: Language
  readonly selected: boolean
  /** Whether the node belongs to the set that the user has marked for a group action. */
  readonly marked: boolean
  /** Whether the node is part of the evidence for a violation, or the subject of a walkthrough step. */
  readonly highlighted: boolean
  /** Whether its statechart is beside the stage. */
  readonly charted?: boolean | undefined
  readonly tabbable: boolean
}

/** Minimum width and height of a node's clickable area, in px. */
const MIN_TOUCH_SIZE = 40

export function StageNode(props: StageNodeProps) {
  const { node, glyph, frames, lang, selected, marked, highlighted, charted, tabbable } = props
  const { id, x, y, halfWidth, halfHeight, cornerRadius } = node
  // The node's outline, enlarged by `outset` px on every side (or shrunk, if it is negative).
  const outsetRect = (outset: number) => ({
    x: -halfWidth - outset,
    y: -halfHeight - outset,
    width: 2 * (halfWidth + outset),
    height: 2 * (halfHeight + outset),
    rx: Math.max(2, cornerRadius + outset),
  })
  const hitPadding = Math.max(0, MIN_TOUCH_SIZE / 2 - Math.min(halfWidth, halfHeight))
  // The rings around a small node are tighter, so that they clear its neighbours.
  const ringScale = Math.min(1, halfHeight / 28)
  return (
    // biome-ignore lint/a11y/useSemanticElements: SVG has no button
    <g
      className={styles.node}
      transform={`translate(${x} ${y})`}
      data-node={id}
      data-selected={selected}
      data-marked={marked}
      data-highlighted={highlighted}
      role="button"
      tabIndex={tabbable ? 0 : -1}
      aria-pressed={selected}
      aria-label={id}
    >
      <title />
      <rect className={styles.hitArea} {...outsetRect(hitPadding)} />
      <rect className={styles.halo} {...outsetRect(9 * ringScale)} />
      <rect {...outsetRect(0)} data-body="true" />
      {glyph ? (
        <GlyphDrawing glyph={glyph} node={node} frames={frames} lang={lang} />
      ) : (
        <rect
          className={styles.timerArc}
          {...outsetRect(Math.max(3, 5 * ringScale))}
          data-arc="true"
          pathLength={1}
          strokeDasharray="0 1"
        >
          <title>{ICON_TITLES.timer[lang]}</title>
        </rect>
      )}
      {charted && <ChartMark outline={outsetRect(9 * ringScale)} />}
      <g className={styles.marks} data-marks="true" />
      <Name node={node} />
      {marked && (
        <g>
          <title>{ICON_TITLES.marked[lang]}</title>
          <KitShapes draw={(canvas) => drawMarkedBadge(canvas, node)} />
        </g>
      )}
    </g>
  )
}

function Name({ node }: { readonly node: PlacedNode }) {
  const { nameLines, nameSize, iconSize, labelSide } = node
  const fontSize = nameSize ?? TEXT_STYLES.note.size
  const placed = outerNameBoxOf(node)
  const box = placed && translate(placed, { x: -node.x, y: -node.y })
  const anchor = box ? ANCHORS[labelSide] : 'middle'
  const insideX = iconSize > 0 ? (iconSize + SPACE.text) / 2 : 0
  const x = box ? { start: box.x, middle: 0, end: box.x + box.width }[anchor] : insideX
  const middle = box ? box.y + box.height / 2 : 0
  return (
    <>
      {box && <rect className={styles.hitArea} {...pad(box, GAP)} />}
      {nameLines.map((line, index) => (
        <text
          key={line}
          className={styles.name}
          data-hidden={nameSize === null}
          data-outside={box !== null}
          x={x}
          y={middle + (index - (nameLines.length - 1) / 2) * NAME_LINE_HEIGHT * fontSize}
          fontSize={fontSize}
          textAnchor={anchor}
        >
          {line}
        </text>
      ))}
    </>
  )
}

const ANCHORS = { below: 'middle', right: 'start', left: 'end' } as const

function GlyphDrawing({
  glyph: { Draw },
  node: { id, upright, glyphScale },
  frames,
  lang,
}: Pick<StageNodeProps, 'node' | 'frames' | 'lang'> & { glyph: Glyph }) {
  const snapshot = useSyncExternalStore(frames.subscribe, () => frames.current().snapshot.nodes[id])
  return (
    <g className={styles.glyph} transform={`rotate(${upright ? 90 : 0}) scale(${glyphScale})`}>
      {snapshot && <Draw snapshot={snapshot} lang={lang} />}
    </g>
  )
}
