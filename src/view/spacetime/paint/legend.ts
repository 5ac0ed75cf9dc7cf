// The legend below the diagram. It lists the visible message types by tone or, while causality is highlighted, explains
// the underlines that mark the causal past and future on the lanes.

import { shortenToFit } from '../../../drawing/canvas/textWidth.ts'
import type { MessageSent } from '../../../sim/trace.ts'
import { messageLabel } from '../../../text/messageNames.ts'
import { wrapText } from '../../../text/wrapText.ts'
import { MESSAGE_TONES } from '../../colours.ts'
import { messageTone, sortMessageTypes } from '../../patternStyles.ts'
import { addMessageShape } from '../../stage/messages/shapes.ts'
import type { MessageList } from '../data/messageList.ts'
import type { TraceIndex } from '../data/traceIndex.ts'
import type { DiagramConfig } from '../diagramModel.ts'
import type { SpaceTimeTexts } from '../texts.ts'
import type { Palette } from './palette.ts'

/** An entry that would be cut to fewer characters than this, its ellipsis included, is left out. */
const MIN_SHORTENED_LENGTH = 5

export interface LegendEntry {
  /** An index in MESSAGE_TONES (a tone is a kind of message with its own colour and shape), or a causal relation. */
  readonly symbol: number | keyof typeof CAUSALITY_SYMBOLS
  readonly text: string
}

/** With at least twice this many visible messages, the legend is built from a sample of them. */
const SAMPLE_SIZE = 2_000

/**
 * Returns one entry per tone among the listed messages, most frequent first. Its `symbol` is the tone's index in
 * MESSAGE_TONES, and its `text` lists the message types in the order in which the pattern declares them.
 */
export function legendOf(
  { events, messages }: TraceIndex,
  { rows, count }: MessageList,
  { patternStyles, lang }: Pick<DiagramConfig, 'patternStyles' | 'lang'>,
): readonly LegendEntry[] {
  const counts = new Map<string, number>()
  const step = Math.max(1, Math.floor(count / SAMPLE_SIZE))
  for (let k = 0; k < count; k += step) {
    const sendEvent = events.at(messages.sentBy[rows[k] as number] as number) as MessageSent | undefined
    if (sendEvent) counts.set(sendEvent.message.type, (counts.get(sendEvent.message.type) ?? 0) + 1)
  }
  const types = sortMessageTypes(patternStyles, counts.keys())
  const entries = MESSAGE_TONES.flatMap((tone, index) => {
    const toneTypes = types.filter((type) => messageTone(patternStyles, type) === tone)
    const total = toneTypes.reduce((sum, type) => sum + (counts.get(type) as number), 0)
    const labels = new Set(toneTypes.map((type) => messageLabel(patternStyles.messages, type, lang)))
    return toneTypes.length === 0 ? [] : [{ symbol: index, text: [...labels].join(', '), total }]
  })
  return entries.sort((a, b) => b.total - a.total)
}

const GAP_PX = 18
const SYMBOL_PX = 14

export function causalityLegend(texts: SpaceTimeTexts): readonly LegendEntry[] {
  return [
    { symbol: 'past', text: texts.past },
    { symbol: 'future', text: texts.future },
    { symbol: 'concurrent', text: texts.concurrent },
  ]
}

type Context = CanvasRenderingContext2D

const CAUSALITY_SYMBOLS = {
  past: (context: Context, palette: Palette, x: number, y: number) =>
    paintConeUnderline(context, palette, 'past', x - 4, x + 8, y),
  future: (context: Context, palette: Palette, x: number, y: number) =>
    paintConeUnderline(context, palette, 'future', x - 4, x + 8, y),
  // Concurrent events are only dimmed, so they have no symbol.
  concurrent: () => {},
}

/** Underlines part of a lane: dotted for the causal past, solid for the causal future. */
export function paintConeUnderline(
  context: Context,
  palette: Palette,
  cone: 'past' | 'future',
  from: number,
  to: number,
  y: number,
): void {
  if (to <= from) return
  context.strokeStyle = cone === 'past' ? palette.strokes.waiting : palette.accent
  context.lineWidth = 2.5
  context.setLineDash(cone === 'past' ? [2.5, 2.5] : [])
  context.beginPath()
  context.moveTo(from, y)
  context.lineTo(to, y)
  context.stroke()
  context.setLineDash([])
}

/** Returns rows in which every entry fits whole. One that is longer than a row continues on the next. */
export function wrapLegend(
  entries: readonly LegendEntry[],
  widthOf: (text: string) => number,
  maxWidth: number,
): LegendEntry[][] {
  const rows: LegendEntry[][] = []
  let left = maxWidth
  for (const { symbol, text: fullText } of entries)
    for (const text of wrapText(fullText, (line) => SYMBOL_PX + widthOf(line) < maxWidth)) {
      const width = SYMBOL_PX + widthOf(text)
      if (left + width >= maxWidth) {
        rows.push([])
        left = 0
      }
      rows.at(-1)?.push({ symbol, text })
      left += width + GAP_PX
    }
  return rows
}

/** Paints the entries from `x` to the right, as many as fit. */
export function paintLegend(
  context: Context,
  entries: readonly LegendEntry[],
  palette: Palette,
  font: string,
  { x, y, maxWidth }: { readonly x: number; readonly y: number; readonly maxWidth: number },
): void {
  context.font = font
  context.textAlign = 'left'
  context.textBaseline = 'middle'
  let left = x
  for (const { symbol, text: fullText } of entries) {
    const indent = symbol === 'concurrent' ? 0 : SYMBOL_PX
    const room = x + maxWidth - left - indent
    const text = shortenToFit(fullText, (candidate) => context.measureText(candidate).width <= room)
    if (text !== fullText && text.length < MIN_SHORTENED_LENGTH) return
    if (typeof symbol === 'string') CAUSALITY_SYMBOLS[symbol](context, palette, left + 2, y)
    else {
      context.fillStyle = palette.messages[symbol] as string
      const shape = new Path2D()
      addMessageShape(shape, symbol, left + 4, y, 4.5)
      context.fill(shape)
    }
    context.fillStyle = palette.inkSoft
    context.fillText(text, left + indent, y + 0.5)
    left += indent + context.measureText(text).width + GAP_PX
  }
}
