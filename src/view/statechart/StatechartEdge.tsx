// Draws a statechart's arrows and their labels.
import type { Tone } from '../../pattern-api/role.ts'
import type { Box, Point } from '../geometry/boxes.ts'
import type { Label } from './boxContent.ts'
import { arrowheadPath, edgePath } from './edgeShape.ts'
import { LINE_HEIGHT } from './measureText.ts'
import styles from './Statechart.module.css'
import { toneStyle } from './StatechartBox.tsx'

/** How an arrow and its label look. */
export interface ArrowLook {
  /** The tone of the target state. */
  readonly tone: Tone
  readonly highlighted: boolean
  readonly unreached: boolean
}

interface EdgeArrowProps extends ArrowLook {
  readonly points: readonly Point[]
  /** While a state is hovered, focused or selected, its outgoing edges are emphasized and all others are dimmed. */
  readonly emphasis: 'normal' | 'strong' | 'dimmed'
}

export function EdgeArrow({ points, tone, highlighted, unreached, emphasis }: EdgeArrowProps) {
  return (
    <g
      className={styles.edge}
      style={toneStyle(tone)}
      data-highlighted={highlighted}
      data-emphasis={emphasis}
      data-unreached={unreached}
    >
      <path className={styles.edgeLine} d={edgePath(points)} />
      <path className={styles.arrowhead} d={arrowheadPath(points)} />
    </g>
  )
}

interface EdgeLabelProps extends ArrowLook {
  readonly label: Point & Label
  /** True if the layout has kept no room for it, so that it may cover other arrows. */
  readonly isFloating?: boolean
}

export function EdgeLabel({ label, tone, highlighted, unreached, isFloating }: EdgeLabelProps) {
  const { x, y, width, height, lines } = label
  return (
    <g
      className={styles.label}
      style={toneStyle(tone)}
      data-label={isFloating ? 'floating' : 'placed'}
      data-highlighted={highlighted}
      data-unreached={unreached}
    >
      <rect className={styles.labelBackground} x={x} y={y} width={width} height={height} rx={5} />
      {lines.map((words, index) => (
        <text
          key={index}
          x={x + width / 2}
          y={y + height / 2 + (index - (lines.length - 1) / 2) * LINE_HEIGHT - 0.5}
          textAnchor="middle"
          dominantBaseline="central"
        >
          {words}
        </text>
      ))}
    </g>
  )
}

interface SelfLoopProps extends ArrowLook {
  readonly box: Box
}

export function SelfLoop({ box: { x, y, width, height }, ...look }: SelfLoopProps) {
  const right = x + width
  const centreY = y + height / 2
  return (
    <g
      className={styles.edge}
      style={toneStyle(look.tone)}
      data-highlighted={look.highlighted}
      data-unreached={look.unreached}
    >
      <path className={styles.edgeLine} d={`M${right} ${centreY - 6}c20-10 20 22 7 12`} />
      <path className={styles.arrowhead} d={`M${right} ${centreY + 6}l7-4v8z`} />
    </g>
  )
}
