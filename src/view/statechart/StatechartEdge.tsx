// Draws an edge of a statechart and its label, which is either part of the layout or floats over it.
import { curveBumpY, line } from 'd3-shape'
import { useContext } from 'react'
import type { Tone } from '../../pattern-api/role.ts'
import type { Point } from '../geometry/boxes.ts'
import type { PlacedEdge } from './chartLayout.ts'
import type { FloatingLabel } from './floatingLabels.ts'
import { LINE_HEIGHT } from './measureText.ts'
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
  readonly label: NonNullable<PlacedEdge['label']>
  readonly highlighted: ReadonlySet<number>
}

export function EdgeLabel({ label: { x, y, width, height, lines }, highlighted }: EdgeLabelProps) {
  return (
    <g className={styles.label} data-label="true">
      <rect className={styles.labelBackground} x={x} y={y} width={width} height={height} rx={4} />
      <StatechartLabel x={x + 4} y={y + 2} lines={lines} highlighted={highlighted} />
    </g>
  )
}

interface FloatingEdgeLabelProps {
  readonly floatingLabel: FloatingLabel
  readonly tone: Tone
  readonly highlighted: ReadonlySet<number>
}

export function FloatingEdgeLabel({
  floatingLabel: { x, y, width, height, lines, overflowText, edge },
  tone,
  highlighted,
}: FloatingEdgeLabelProps) {
  return (
    <g
      className={`${styles.label} ${styles.floatingLabel}`}
      style={toneStyle(tone)}
      data-highlighted={edge.ids.some((id) => highlighted.has(id))}
    >
      <rect className={styles.labelBackground} x={x} y={y} width={width} height={height} rx={5} />
      <StatechartLabel x={x + 4} y={y + 2} lines={lines} highlighted={highlighted} />
      {overflowText !== '' && (
        <text
          className={styles.guard}
          x={x + width - 6}
          y={y + height - 2 - LINE_HEIGHT / 2}
          textAnchor="end"
          dominantBaseline="central"
        >
          {overflowText}
        </text>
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
