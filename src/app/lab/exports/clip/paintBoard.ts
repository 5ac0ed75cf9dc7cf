// Paints a board, which takes the place of the pictures: a violation's diagram, a text, or the two side by side.
import type { Point, Size } from '../../../../drawing/canvas/geometry.ts'
import { wrapText } from '../../../../text/wrapText.ts'
import { LOGO_PATH } from '../../../ui/logoPath.ts'
import { paintOnCanvas, type Theme } from './paintOnCanvas.ts'
import type { Board, Paragraph } from './script.ts'

const GAP = 48
/** The share of the width that a diagram gets beside a text. */
export const DIAGRAM_SHARE = 0.52
const MAX_DIAGRAM_SCALE = 2.5
const MAX_TEXT_WIDTH = 860

const STYLES: Readonly<Record<Paragraph['style'], { weight: number; size: number; colour: string }>> = {
  heading: { weight: 600, size: 22, colour: 'var(--ink-soft)' },
  title: { weight: 650, size: 34, colour: 'var(--ink)' },
  closing: { weight: 600, size: 32, colour: 'var(--ink)' },
  body: { weight: 500, size: 26, colour: 'var(--ink)' },
  note: { weight: 450, size: 22, colour: 'var(--ink-soft)' },
  warning: { weight: 650, size: 22, colour: 'var(--ink)' },
  violation: { weight: 650, size: 28, colour: 'var(--danger)' },
  signature: { weight: 650, size: 20, colour: 'var(--ink-soft)' },
}
/** In multiples of a paragraph's font size. */
const LEADING = 1.3
const SPACE_AFTER = 0.6

/** `area` is placed by its top left corner. */
export function paintBoard(context: CanvasRenderingContext2D, board: Board, area: Point & Size, theme: Theme): void {
  const { diagram, paragraphs = [] } = board
  const diagramWidth = paragraphs.length > 0 ? area.width * DIAGRAM_SHARE : area.width
  if (diagram) {
    const scale = Math.min(MAX_DIAGRAM_SCALE, diagramWidth / diagram.width, area.height / diagram.height)
    context.save()
    context.translate(area.x, area.y)
    context.translate((diagramWidth - scale * diagram.width) / 2, (area.height - scale * diagram.height) / 2)
    context.scale(scale, scale)
    paintOnCanvas(context, diagram.shapes, theme)
    context.restore()
  }
  const left = diagram || board.showsPictures ? diagramWidth + GAP : (area.width - MAX_TEXT_WIDTH) / 2
  context.save()
  context.translate(area.x + left, area.y)
  paintText(context, paragraphs, { ...area, width: Math.min(MAX_TEXT_WIDTH, area.width - left) }, theme)
  context.restore()
}

/** Centres the text vertically. A long text gets smaller type, because a caveat must not be cut off. */
function paintText(context: CanvasRenderingContext2D, paragraphs: readonly Paragraph[], area: Size, theme: Theme) {
  const layOut = (scale: number) => layOutText(context, paragraphs, area.width, scale, theme)
  let text = layOut(1)
  for (let scale = 0.9; text.height > area.height; scale *= 0.9) text = layOut(scale)
  context.textAlign = 'start'
  context.translate(0, (area.height - text.height) / 2)
  for (const { content, y, font, style, size } of text.lines) {
    const indent = style === 'signature' ? LEADING * size : 0
    if (indent > 0) paintLogo(context, y, size, theme)
    context.font = font
    context.fillStyle = theme.colour(STYLES[style].colour)
    context.fillText(content, indent, y, area.width)
  }
}

function paintLogo(context: CanvasRenderingContext2D, baseline: number, size: number, theme: Theme): void {
  const logo = { key: 'logo', layer: 'mark', parts: [], path: LOGO_PATH, stroke: 'var(--network-fault)' } as const
  paintOnCanvas(context, [{ ...logo, x: 0, y: baseline - 0.85 * size, scale: size / 32, strokeWidth: 4 }], theme)
}

function layOutText(
  context: CanvasRenderingContext2D,
  paragraphs: readonly Paragraph[],
  width: number,
  scale: number,
  theme: Theme,
) {
  const lines: { content: string; y: number; font: string; style: Paragraph['style']; size: number }[] = []
  let height = 0
  for (const { text, style } of paragraphs) {
    const { weight } = STYLES[style]
    const size = scale * STYLES[style].size
    const font = theme.font(weight, size)
    if (style === 'signature' && height > 0) height += size
    context.font = font
    for (const content of wrapText(text, (line) => context.measureText(line).width <= width)) {
      lines.push({ content, y: height + size, font, style, size })
      height += LEADING * size
    }
    height += SPACE_AFTER * size
  }
  return { lines, height }
}
