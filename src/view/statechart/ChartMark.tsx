// Marks the node whose statechart is on screen. The chart's heading has the same icon.
import type { Box } from '../geometry/boxes.ts'
import { Icon } from '../icons.tsx'

/** In px. */
const ICON_SIZE = 14
const BADGE_RADIUS = 10
/** How far the badge reaches into the outline, in px. A node's name can start just beyond. */
const BADGE_INSET = 3

interface Props {
  /** `rx` is the radius of its corners. */
  readonly outline: Box & { readonly rx: number }
  /** False where a ring would hide the signs of the node's fault. */
  readonly hasRing?: boolean
}

export function ChartMark({ outline, hasRing = true }: Props) {
  // The badge stays below a label that is above the node.
  const [x, y] = [outline.x + BADGE_INSET - BADGE_RADIUS, outline.y + BADGE_RADIUS]
  return (
    <g data-chart-mark pointerEvents="none" color="var(--surface)">
      {hasRing && (
        <>
          <rect {...outline} fill="none" stroke="var(--accent)" strokeWidth={8} strokeOpacity={0.25} />
          <rect {...outline} fill="none" stroke="var(--accent)" strokeWidth={3} />
        </>
      )}
      <circle cx={x} cy={y} r={BADGE_RADIUS} fill="var(--accent)" />
      <g transform={`translate(${x - ICON_SIZE / 2} ${y - ICON_SIZE / 2})`}>
        <Icon name="branch" size={ICON_SIZE} />
      </g>
    </g>
  )
}
