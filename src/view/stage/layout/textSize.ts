// Estimates the size of text without the DOM, so that the layout is a pure function. All lengths are in px.
import { least } from 'd3-array'
import { TEXT_STYLES } from '../../../drawing/canvas/style.ts'
import { estimateTextWidth } from '../../../drawing/canvas/textWidth.ts'
import type { Size } from '../../geometry/boxes.ts'

/** Returns the width of the longest line, in semibold. */
export function textWidth(lines: readonly string[], fontSize: number): number {
  return Math.ceil(Math.max(0, ...lines.map((line) => estimateTextWidth(line, fontSize, true))))
}

/** Breaks a text at the separator that gives the narrowest two lines. A text without one stays on one line. */
export function breakInTwo(text: string, separator = ' '): string[] {
  const parts = text.split(separator)
  const options = parts
    .slice(1)
    .map((_, k) => [parts.slice(0, k + 1), parts.slice(k + 1)].map((p) => p.join(separator)))
  return least(options, (lines) => textWidth(lines, 100)) ?? [text]
}

/** The line height of labels, in em, and the space around their text. They match the CSS. */
const LINE_HEIGHT = TEXT_STYLES.note.height / TEXT_STYLES.note.size
const PADDING_X = 3

/** Returns the size of a label, including its padding. */
export function labelSizeOf(lines: readonly string[], fontSize: number): Size {
  return { width: textWidth(lines, fontSize) + 2 * PADDING_X, height: labelHeightOf(lines.length, fontSize) }
}

export function labelHeightOf(lineCount: number, fontSize: number): number {
  return Math.ceil(lineCount * LINE_HEIGHT * fontSize)
}
