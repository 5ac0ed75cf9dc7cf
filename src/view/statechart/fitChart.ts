// Fits a statechart to the room that it has. All lengths are in px.
import { greatest } from 'd3-array'
import type { Statechart } from '../../sim/machine/statechart.ts'
import type { Size } from '../geometry/boxes.ts'
import type { Labeller } from './boxContent.ts'
import { type ChartLayout, type ChartStyle, layOutChart } from './chartLayout.ts'

export interface FittedChart {
  readonly layout: ChartLayout
  readonly zoom: number
}

/** From the roomiest to the narrowest. */
const SMALL_STYLES = [
  { maxTitleWidth: 116, edgesep: 16 },
  { maxTitleWidth: 92, edgesep: 14 },
  { maxTitleWidth: 72, edgesep: 6 },
].map(({ maxTitleWidth, edgesep }): ChartStyle => ({ maxTitleWidth, spacing: { nodesep: 14, edgesep, ranksep: 38 } }))

/** From the widest, with each guard beside its trigger, to the tallest, with each guard under it. */
const FULL_STYLES = [400, 230, 0].map(
  (maxLabelWidth): ChartStyle => ({
    maxTitleWidth: 180,
    maxLabelWidth,
    spacing: { nodesep: 20, edgesep: 12, ranksep: 56 },
  }),
)

const FULL_ZOOM = { min: 0.8, max: 2 }

/** Returns a chart without labels that is no wider than `width`. It shrinks only if wrapping its names is not enough. */
export function fitSmallChart(chart: Statechart, labeller: Labeller, width: number): FittedChart {
  const layouts = SMALL_STYLES.map((style) => layOutChart(chart, labeller, style))
  return largestOf(layouts, (layout) => Math.min(1, width / layout.width))
}

/** Returns a labelled chart that fills the frame. It overflows if it would otherwise be too small to read. */
export function fitFullChart(chart: Statechart, labeller: Labeller, { width, height }: Size): FittedChart {
  const layouts = FULL_STYLES.map((style) => layOutChart(chart, labeller, style))
  const { layout, zoom } = largestOf(layouts, (size) =>
    Math.min(FULL_ZOOM.max, width / size.width, height / size.height),
  )
  return { layout, zoom: Math.max(FULL_ZOOM.min, zoom) }
}

/** Returns the first of the layouts with the highest zoom, which is rounded down to a whole percentage. */
function largestOf(layouts: readonly ChartLayout[], zoomOf: (size: Size) => number): FittedChart {
  const layout = greatest(layouts, zoomOf) as ChartLayout
  return { layout, zoom: Math.floor(100 * zoomOf(layout)) / 100 }
}
