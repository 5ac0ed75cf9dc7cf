// Draws a statechart's arrows and their labels.
import { curveBumpY, line } from 'd3-shape'
import { useContext } from 'react'
import type { Tone } from '../../pattern-api/role.ts'
import type { Box, Point } from '../geometry/boxes.ts'
import { type ArrowLabel, chooseArrowLabel } from './arrowLabel.ts'
import { LOOP_WIDTH } from './boxContent.ts'
import type { Loop, PlacedEdge } from './chartLayout.ts'
import styles from './Statechart.module.css'
import { toneStyle } from './StatechartBox.tsx'
import { StatechartLabel } from './StatechartLabel.tsx'
import { UnreachedContext } from './UnreachedContext.ts'

interface EdgeArrowProps {
  readonly edge: PlacedEdge
  /** The tone of the target state. */
  readonly tone: Tone
  readonly highlighted: boolean
  /** While a state is hovered, focused or selected, its outgoing edges are emphasized and all others are dimmed. */
  readonly emphasis: 'normal' | 'strong' | 'dimmed'
}

export function EdgeArrow({ edge: { points, ids }, tone, highlighted, emphasis }: EdgeArrowProps) {
  const unreached = useContext(UnreachedContext)
  const isUnreached = ids.every((id) => unreached?.transitions.has(id))
  return (
    <g
      className={styles.edge}
      style={toneStyle(tone)}
      data-highlighted={highlighted}
      data-emphasis={emphasis}
      data-unreached={isUnreached}
    >
      <path className={styles.edgeLine} d={edgePath(points)} />
      <path className={styles.arrowhead} d={arrowheadPath(points)} />
    </g>
  )
}

interface EdgeLabelProps {
  readonly label: Point & ArrowLabel
  /** The tone of the target state. */
  readonly tone: Tone
  readonly highlighted: ReadonlySet<number>
  /** True if the layout has kept no room for it, so that it may cover other arrows. */
  readonly isFloating?: boolean
}

export function EdgeLabel({
  label: { x, y, width, height, lines, more },
  tone,
  highlighted,
  isFloating,
}: EdgeLabelProps) {
  return (
    <g
      className={styles.label}
      style={toneStyle(tone)}
      data-label={isFloating ? 'floating' : 'placed'}
      data-highlighted={lines.some(({ label }) => highlighted.has(label.id))}
    >
      <rect className={styles.labelBackground} x={x} y={y} width={width} height={height} rx={5} />
      <StatechartLabel x={x + 4} y={y + 2} lines={lines} highlighted={highlighted} more={more} />
    </g>
  )
}

interface SelfLoopProps extends Pick<EdgeLabelProps, 'tone' | 'highlighted'> {
  readonly box: Box
  readonly loop: Loop
}

export function SelfLoop({ box: { x, y, width, height }, loop, tone, highlighted }: SelfLoopProps) {
  const unreached = useContext(UnreachedContext)
  const right = x + width
  const centreY = y + height / 2
  const label = loop.label && chooseArrowLabel(loop.label, highlighted)
  return (
    <g
      className={styles.edge}
      style={toneStyle(tone)}
      data-highlighted={loop.ids.some((id) => highlighted.has(id))}
      data-unreached={loop.ids.every((id) => unreached?.transitions.has(id))}
    >
      <path className={styles.edgeLine} d={`M${right} ${centreY - 6}c20-10 20 22 7 12`} />
      <path className={styles.arrowhead} d={`M${right} ${centreY + 6}l7-4v8z`} />
      {label && (
        <EdgeLabel
          label={{ ...label, x: right + LOOP_WIDTH, y: centreY - label.height / 2 }}
          tone={tone}
          highlighted={highlighted}
        />
      )}
    </g>
  )
}

const smoothLine = line<Point>(
  ({ x }) => x,
  ({ y }) => y,
).curve(curveBumpY)

/** Returns a smooth curve through the points that is vertical at each of them. */
function edgePath(points: readonly Point[]): string {
  return smoothLine(points) ?? ''
}

/** Returns an arrowhead whose tip is at the last point. */
function arrowheadPath(points: readonly Point[]): string {
  const [before, tip] = points.slice(-2) as [Point, Point]
  const back = tip.y > before.y ? -8 : 8
  return `M${tip.x} ${tip.y}l-4.5 ${back}h9z`
}
