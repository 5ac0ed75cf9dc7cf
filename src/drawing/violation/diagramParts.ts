// What the two kinds of diagram have in common.

import type { Language } from '../../text/localizedText.ts'
import { wrapText } from '../../text/wrapText.ts'
import type { Canvas } from '../canvas/canvas.ts'
import type { Point } from '../canvas/geometry.ts'
import { circlePath, drawIcon, pathThrough, textWidthOf } from '../canvas/primitives.ts'
import { OUTLINE, TEXT_STYLES } from '../canvas/style.ts'
import { CROSS_ICON, WRONG_COLOUR } from './label.ts'

export interface DiagramOptions {
  /** In px. */
  readonly width: number
  readonly lang: Language
  nameOf(node: string): string
}

export const LINE_HEIGHT = TEXT_STYLES.note.height + 1

/** Breaks a text at its spaces into lines of at most `width` px. */
export function wrapNote(text: string, width: number): string[] {
  return wrapText(text, (line) => textWidthOf(line, 'note') <= width)
}

export function drawLine(canvas: Canvas, points: readonly Point[], stroke: string, dashes?: string): void {
  canvas.add('line', {
    layer: 'link',
    x: 0,
    y: 0,
    path: pathThrough(points),
    stroke,
    strokeWidth: OUTLINE.normal,
    dashes,
  })
}

export function drawPoint(canvas: Canvas, at: Point, isWrong = false): void {
  const fill = isWrong ? WRONG_COLOUR : 'var(--accent)'
  canvas.add('point', { layer: 'mark', ...at, path: circlePath(isWrong ? 8 : 5), fill, stroke: 'var(--paper)' })
  if (isWrong) drawIcon(canvas, 'cross', at, CROSS_ICON, { size: 11, colour: 'var(--danger-ink)' })
}
