// Fits a statechart to the room that it has. All lengths are in px.
import { cross, greatest } from 'd3-array'
import { clamp } from '../../sim/clamp.ts'
import type { Statechart } from '../../sim/machine/statechart.ts'
import type { Size } from '../geometry/boxes.ts'
import { chooseArrangement } from './arrangement.ts'
import { type ChartLayout, type ChartStyle, layOutChart } from './chartLayout.ts'
import type { Labeller } from './labeller.ts'

export interface FittedChart {
  readonly layout: ChartLayout
  readonly zoom: number
}

interface StyledChart extends FittedChart {
  readonly style: ChartStyle
}

type Layouter = (style: ChartStyle) => ChartLayout

/** From the roomiest to the narrowest. A floating label of two lines fits between their rows, and leaves both ends of its arrow in view. */
const BARE_STYLES = [
  { maxTitleWidth: 116, edgesep: 16 },
  { maxTitleWidth: 92, edgesep: 14 },
  { maxTitleWidth: 72, edgesep: 6 },
].map(({ maxTitleWidth, edgesep }): ChartStyle => ({ maxTitleWidth, spacing: { nodesep: 14, edgesep, ranksep: 66 } }))

/** In order of preference, which is for words on two lines. */
const LABELLED_STYLES = [
  { maxTitleWidth: 180, maxLabelWidth: 170 },
  { maxTitleWidth: 220, maxLabelWidth: 230 },
  { maxTitleWidth: 220, maxLabelWidth: 320 },
  { maxTitleWidth: 150, maxLabelWidth: 135 },
  { maxTitleWidth: 116, maxLabelWidth: 105 },
].map((widths): ChartStyle => ({ ...widths, spacing: { nodesep: 20, edgesep: 16, ranksep: 44 } }))

/** Larger gaps between rows, which keep arrows apart, and the share of its zoom that a chart keeps in return for one. */
const ROOMY = { rankseps: [120, 96, 76, 60], minShare: 0.88 }

/** A small chart has all its words only if it fits at this zoom, and is no taller than this. */
const SMALL_LABELLED = { minZoom: 0.85, maxHeight: 400 }

/** Beyond `max`, a chart grows only with a frame that is taller than `tallFrame`, as on a projector. */
const FULL_ZOOM = { min: 0.8, max: 2, tallFrame: 661 }

/** For a chart that would otherwise be too small on the projector: every width of label, and less space around them. */
const COMPACT_STYLES = cross(
  [170, 200, 230, 320, 150, 135, 120, 105],
  [220, 150, 116],
  (maxLabelWidth, maxTitleWidth): ChartStyle => ({
    maxTitleWidth,
    maxLabelWidth,
    spacing: { nodesep: 14, edgesep: 10, ranksep: 30 },
  }),
)

/** A slide's sizes are those of this screen, and scale with the real one. */
const SLIDE = { width: 1280, height: 720 }

/** The zoom at which words are 16 px. */
const LEGIBLE_ZOOM = 1.15

/** The shares of the screen's width that a projected chart may take, and the heights of its heading, best first. */
const PROJECTED_ROOMS = [
  { share: 1 / 2, heading: 172 },
  { share: 1 / 2, heading: 144 },
  { share: 0.58, heading: 144 },
  { share: 0.58, heading: 116 },
  { share: 2 / 3, heading: 116 },
]
const MIN_PROJECTED_SHARE = 0.4
/** On an upright screen, the chart is above the slide, and takes this share of the height. */
const UPRIGHT_SHARE = 0.4

/** Returns a chart that is no wider than `width`. It has no labels if they would make it too small or too tall. */
export function fitSmallChart(chart: Statechart, labeller: Labeller, width: number): FittedChart {
  const layOut = layouterOf(chart, labeller)
  const zoomIn = (height: number) => (size: Size) => Math.min(1, width / size.width, height / size.height)
  const labelled = largestOf(layOut, LABELLED_STYLES, zoomIn(SMALL_LABELLED.maxHeight))
  if (labelled.zoom >= SMALL_LABELLED.minZoom) return labelled
  return largestOf(layOut, BARE_STYLES, zoomIn(Number.POSITIVE_INFINITY))
}

/** Returns a labelled chart that fills the frame. It overflows if it would otherwise be too small to read. */
export function fitFullChart(chart: Statechart, labeller: Labeller, frame: Size): FittedChart {
  const layOut = layouterOf(chart, labeller)
  const tight = largestOf(layOut, LABELLED_STYLES, zoomToFill(frame))
  // Roominess never makes the words smaller than their normal size, or the chart overflow.
  const { layout, zoom } = spreadOut(layOut, tight, frame, clamp(tight.zoom, FULL_ZOOM.min, 1))
  return { layout, zoom: Math.max(FULL_ZOOM.min, zoom) }
}

/**
 * Returns a labelled chart for a column of the projector's screen, and its frame, below the column's heading. It takes
 * more than half of the width, or some of the heading's height, only to keep its words legible.
 */
export function fitProjectedChart(
  chart: Statechart,
  labeller: Labeller,
  screen: Size,
): FittedChart & { readonly frame: Size } {
  const layOut = layouterOf(chart, labeller)
  const scale = Math.min(screen.width / SLIDE.width, screen.height / SLIDE.height)
  const legibleZoom = LEGIBLE_ZOOM * Math.max(1, scale)
  const rooms =
    screen.height >= screen.width
      ? [{ width: screen.width, height: Math.floor(UPRIGHT_SHARE * screen.height) }]
      : PROJECTED_ROOMS.map(({ share, heading }) => ({
          width: Math.floor(share * screen.width),
          height: Math.floor(screen.height - heading * scale),
        }))
  const fitIn = (room: Size, styles: readonly ChartStyle[]) => largestOf(layOut, styles, zoomToFill(room))
  const roomy = rooms.find((room) => fitIn(room, LABELLED_STYLES).zoom >= legibleZoom)
  const room = roomy ?? (rooms.at(-1) as Size)
  const { layout, zoom } = roomy
    ? spreadOut(layOut, fitIn(room, LABELLED_STYLES), room, legibleZoom)
    : fitIn(room, [...LABELLED_STYLES, ...COMPACT_STYLES])
  const width = Math.ceil(Math.max(MIN_PROJECTED_SHARE * screen.width, layout.width * zoom))
  return { layout, zoom, frame: { width, height: room.height } }
}

function zoomToFill({ width, height }: Size): (size: Size) => number {
  const maxZoom = FULL_ZOOM.max * Math.max(1, height / FULL_ZOOM.tallFrame)
  return (size) => Math.min(maxZoom, width / size.width, height / size.height)
}

/** Widens the gaps between a chart's rows, as far as that costs little of its zoom and leaves it `minZoom`. */
function spreadOut(layOut: Layouter, tight: StyledChart, frame: Size, minZoom: number): FittedChart {
  const { style } = tight
  return (
    ROOMY.rankseps
      .map((ranksep) => largestOf(layOut, [{ ...style, spacing: { ...style.spacing, ranksep } }], zoomToFill(frame)))
      .find(({ zoom }) => zoom >= Math.max(ROOMY.minShare * tight.zoom, minZoom)) ?? tight
  )
}

/** Returns a function that lays the chart out in any style, with the same arrangement. */
function layouterOf(chart: Statechart, labeller: Labeller): Layouter {
  const arrangement = chooseArrangement((trial) =>
    layOutChart(chart, labeller, LABELLED_STYLES[0] as ChartStyle, trial),
  )
  const layouts = new Map<ChartStyle, ChartLayout>()
  return (style) => {
    const layout = layouts.get(style) ?? layOutChart(chart, labeller, style, arrangement)
    layouts.set(style, layout)
    return layout
  }
}

/** Lays a chart out in the first of the styles with the highest zoom, which is rounded down to a whole percentage. */
function largestOf(layOut: Layouter, styles: readonly ChartStyle[], zoomOf: (size: Size) => number): StyledChart {
  const charts = styles.map((style) => {
    const layout = layOut(style)
    return { style, layout, zoom: Math.floor(100 * zoomOf(layout)) / 100 }
  })
  return greatest(charts, ({ zoom }) => zoom) as StyledChart
}
