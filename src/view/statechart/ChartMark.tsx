// Marks the node whose statechart is on screen. The chart's heading has the same icon.
import type { Box } from '../geometry/boxes.ts'
import { Icon } from '../icons.tsx'

/** In px. */
const ICON_SIZE = 16

/** `rx` is the radius of the outline's corners. */
export function ChartMark(outline: Box & { readonly rx: number }) {
  return (
    <g data-chart-mark pointerEvents="none" color="var(--surface)">
      <rect {...outline} fill="none" stroke="var(--accent)" strokeWidth={8} strokeOpacity={0.25} />
      <rect {...outline} fill="none" stroke="var(--accent)" strokeWidth={3} />
      {/* The badge stays below a label that is above the node. */}
      <g transform={`translate(${outline.x - ICON_SIZE / 2} ${outline.y})`}>
        <circle cx={ICON_SIZE / 2} cy={ICON_SIZE / 2} r={0.7 * ICON_SIZE} fill="var(--accent)" />
        <Icon name="branch" size={ICON_SIZE} />
      </g>
    </g>
  )
}
