// Paints the diagram on its canvas. Lanes and message lines are cached on offscreen layers that are wider than the
// view, so most frames only shift them. The overlays are repainted on every frame.
import { messageLabel } from '../../../text/messageNames.ts'
import type { Frame } from '../../frame.ts'
import { fitCanvas } from '../../stage/messages/paintMessages.ts'
import type { TimeRange, TimeScale } from '../../timeline/timeScale.ts'
import { type Highlights, type HighlightTarget, highlightsFor, isSameTarget } from '../data/highlights.ts'
import { collectMessages, createMessageList, type MessageList } from '../data/messageList.ts'
import type { DiagramConfig, DiagramData } from '../diagramModel.ts'
import { type Line, lanesHeight, writeMessageLine } from '../layout.ts'
import { isDense } from './density.ts'
import { placeLabels } from './labelPlacement.ts'
import { causalityLegend, type LegendEntry, legendOf, paintLegend, wrapLegend } from './legend.ts'
import { coversView, createLayer, drawLayer, extendScale, resetLayer } from './offscreenLayer.ts'
import { paintCones } from './paintCones.ts'
import { paintFlags } from './paintFlags.ts'
import { paintLabels } from './paintLabels.ts'
import { paintLanes } from './paintLanes.ts'
import { paintDensity, paintMessages } from './paintMessages.ts'
import {
  createPlayheadPainter,
  dimFuture,
  type OverlayInput,
  paintAxis,
  paintEvidence,
  paintStateTitles,
  withPlotClip,
} from './paintOverlays.ts'
import { createTextures, type Palette, type Textures } from './palette.ts'

export interface RenderInput {
  readonly config: DiagramConfig
  readonly data: DiagramData
  readonly palette: Palette
  readonly view: TimeRange
  readonly scroll: number
  readonly frame: Frame
  readonly highlighted: HighlightTarget | null
  /** True while the view scrolls with the playhead. The layers then extend further into the future. */
  readonly isAutoScrolling: boolean
  /** An image cannot be played or widened, so its future is not dimmed, and it grows to hold its whole legend. */
  readonly isImage?: boolean
}

export interface Renderer {
  /** `pixelRatio` is the number of canvas pixels per CSS pixel, by default that of the screen. */
  paint(input: RenderInput, pixelRatio?: number): void
  /** The messages on the cached layers as of the last paint. */
  readonly visible: MessageList
  /** Whether the last paint drew aggregated lines because there were too many messages to draw individually. */
  readonly dense: boolean
}

const LEGEND_ROW_PX = 18

/** Creates a renderer for `canvas`. The font is read once from `fontSource`, which must be in the document. */
export function createRenderer(canvas: HTMLCanvasElement, fontSource: Element = canvas): Renderer {
  const context = canvas.getContext('2d') as CanvasRenderingContext2D
  const { fontFamily, fontSize } = getComputedStyle(fontSource)
  const fonts = { font: `450 ${fontSize} ${fontFamily}`, boldFont: `600 ${fontSize} ${fontFamily}` }
  const layers = createLayerCache(fonts.font)
  const paintPlayhead = createPlayheadPainter()
  const inFlight = createMessageList()

  function measureText(text: string): number {
    context.font = fonts.font
    return context.measureText(text).width
  }

  function paint(input: RenderInput, pixelRatio = window.devicePixelRatio || 1): void {
    const { config, data, palette, view, scroll, frame, isImage = false } = input
    const { layout } = config
    const scale: TimeScale = { ...view, width: layout.plotWidth }
    layers.prepare(input, scale, pixelRatio)
    const maxWidth = layout.width - 20
    const legend = layers.showsCausality() ? causalityLegend(config.texts) : layers.legend()
    const legendRows = isImage ? wrapLegend(legend, measureText, maxWidth) : [legend]
    const height = layout.height + LEGEND_ROW_PX * Math.max(0, legendRows.length - 1)
    // fitCanvas multiplies by the screen's ratio, so divide by it first to get exactly `pixelRatio`.
    fitCanvas(canvas, layout.width, height, pixelRatio / (window.devicePixelRatio || 1))
    context.setTransform(pixelRatio, 0, 0, pixelRatio, 0, 0)
    context.clearRect(0, 0, layout.width, height)
    const overlay: OverlayInput = { config, data, palette, scroll, ...fonts }
    withPlotClip(context, overlay, () => {
      layers.draw(context, input, scale, pixelRatio)
      paintEvidence(context, overlay, scale)
    })
    collectMessages(data.index, frame.t, frame.t, inFlight)
    if (!isImage) dimFuture(context, overlay, scale, frame.t)
    paintPlayhead(context, overlay, scale, frame, inFlight)
    // State titles are painted after the future is dimmed, so that they stay legible.
    withPlotClip(context, overlay, () => paintStateTitles(context, overlay, scale))
    paintFlags(context, overlay, scale)
    paintAxis(context, overlay, scale)
    for (const [row, entries] of legendRows.entries())
      paintLegend(context, entries, palette, fonts.font, {
        x: 12,
        y: layout.height - 12 + row * LEGEND_ROW_PX,
        maxWidth,
      })
  }
  return {
    paint,
    get visible() {
      return layers.visible()
    },
    get dense() {
      return layers.dense()
    },
  }
}

/** Messages are labelled only if the layer holds no more than this many. */
const MAX_LABELLED_MESSAGES = 260
/** While something is highlighted, all other messages are drawn with this opacity. */
const DIMMED_ALPHA = 0.13

// Holds the offscreen layers, and repaints them when their inputs change or the view moves outside them.
function createLayerCache(font: string) {
  const background = createLayer()
  const lines = createLayer()
  const highlightLayer = createLayer()
  const visible = createMessageList()
  let paintedWith: (Pick<RenderInput, 'config' | 'data' | 'palette'> & { readonly pixelRatio: number }) | null = null
  // `isFinal` is true if the layers' time range is fully simulated and none of its messages is still in flight.
  // Appending events to the trace then cannot change the layers. `epoch` is `index.epoch` at the last repaint.
  let epoch = -1
  let isFinal = false
  let isDenseNow = false
  let labelledRows: ReadonlySet<number> = new Set()
  let textures: { readonly palette: Palette; readonly pixelRatio: number; readonly byKind: Textures } | null = null
  let legend: readonly LegendEntry[] = []
  let highlight: { readonly target: HighlightTarget; readonly highlights: Highlights } | null = null

  function isValid({ config, data, palette }: RenderInput, scale: TimeScale, pixelRatio: number): boolean {
    if (
      !paintedWith ||
      paintedWith.config !== config ||
      paintedWith.palette !== palette ||
      paintedWith.pixelRatio !== pixelRatio
    )
      return false
    const isDataCurrent = paintedWith.data === data || (isFinal && epoch === data.index.epoch)
    return isDataCurrent && coversView(lines.scale, scale)
  }

  function prepare(input: RenderInput, scale: TimeScale, pixelRatio: number): void {
    if (!isValid(input, scale, pixelRatio)) repaintLayers(input, scale, pixelRatio)
    const { highlighted: target } = input
    if (target === null || isDenseNow) highlight = null
    else if (highlight === null || !isSameTarget(highlight.target, target)) {
      highlight = { target, highlights: highlightsFor(input.data.index, target, visible, lines.scale) }
      paintHighlights(input, highlight.highlights, pixelRatio)
    }
  }

  function repaintLayers(input: RenderInput, scale: TimeScale, pixelRatio: number): void {
    const { config, data, palette, isAutoScrolling } = input
    const extended = isAutoScrolling ? extendScale(scale, 0.05, 0.5) : extendScale(scale, 0.3, 0.3)
    const height = lanesHeight(config.layout)
    if (textures?.palette !== palette || textures.pixelRatio !== pixelRatio)
      textures = { palette, pixelRatio, byKind: createTextures(palette, pixelRatio) }
    resetLayer(background, extended, height, pixelRatio)
    paintLanes(background.context, { config, data, palette, textures: textures.byKind, pixelRatio }, extended)
    resetLayer(lines, extended, height, pixelRatio)
    const { index } = data
    collectMessages(index, extended.from, extended.from + extended.span, visible)
    isDenseNow = isDense(index, visible, extended.width)
    const paintInput = { index, layout: config.layout, scale: extended, palette }
    if (isDenseNow) paintDensity(lines.context, paintInput, visible)
    else paintMessages(lines.context, paintInput, visible, visible.count)
    if (!isDenseNow && visible.count <= MAX_LABELLED_MESSAGES)
      labelledRows = labelMessages(lines.context, font, input, extended, visible, labelledRows)
    legend = legendOf(index, visible, config)
    isFinal = data.frontierUs >= extended.from + extended.span && haveAllEnded(data, visible)
    paintedWith = { config, data, palette, pixelRatio }
    epoch = index.epoch
    highlight = null
  }

  function paintHighlights(
    { config, data, palette }: RenderInput,
    { related, direct }: Highlights,
    pixelRatio: number,
  ): void {
    resetLayer(highlightLayer, lines.scale, lanesHeight(config.layout), pixelRatio)
    const paintInput = { index: data.index, layout: config.layout, scale: lines.scale, palette }
    paintMessages(highlightLayer.context, paintInput, related, visible.count)
    paintMessages(highlightLayer.context, paintInput, direct, visible.count, true)
  }

  return {
    prepare,
    draw(context: CanvasRenderingContext2D, input: RenderInput, scale: TimeScale, pixelRatio: number): void {
      drawLayer(context, background, scale, pixelRatio)
      if (highlight) paintCones(context, input, highlight.highlights, scale)
      if (highlight) context.globalAlpha = DIMMED_ALPHA
      drawLayer(context, lines, scale, pixelRatio)
      context.globalAlpha = 1
      if (highlight) drawLayer(context, highlightLayer, scale, pixelRatio)
    },
    visible: () => visible,
    dense: () => isDenseNow,
    legend: () => legend,
    showsCausality: () => highlight?.highlights.cones != null,
  }
}

// Paints the labels that fit, and returns the rows of the messages that got one.
function labelMessages(
  context: CanvasRenderingContext2D,
  font: string,
  { config, data, palette }: RenderInput,
  scale: TimeScale,
  { rows, count }: MessageList,
  previouslyLabelled: ReadonlySet<number>,
): ReadonlySet<number> {
  context.font = font
  const widths = new Map<string, number>()
  const candidates = [...rows.subarray(0, count)].map((row) => {
    const line: Line = { x1: 0, y1: 0, x2: 0, y2: 0 }
    writeMessageLine(data.index, row, config.layout, scale, line)
    const text = messageLabel(config.patternStyles.messages, messageTypeOf(data, row), config.lang)
    const width = widths.get(text) ?? context.measureText(text).width
    widths.set(text, width)
    return { ...line, row, text, width }
  })
  const labels = placeLabels(candidates, previouslyLabelled)
  paintLabels(
    context,
    labels,
    palette,
    font,
    (row) => palette.messages[data.index.messages.tone[row] as number] as string,
  )
  return new Set(labels.map(({ row }) => row))
}

function messageTypeOf({ index }: DiagramData, row: number): string {
  const sendEvent = index.events.at(index.messages.sentBy[row] as number)
  return sendEvent && 'message' in sendEvent ? sendEvent.message.type : ''
}

/** Returns true if every listed message has been delivered or lost. */
function haveAllEnded({ index }: DiagramData, { rows, count }: MessageList): boolean {
  for (let k = 0; k < count; k++) if ((index.messages.endedBy[rows[k] as number] as number) < 0) return false
  return true
}
