// The labels of a violation's marks and diagram. What is wrong is red, and also has a cross.
import type { Labelled } from '../../sim/violation.ts'
import type { Language } from '../../text/localizedText.ts'
import type { Canvas } from '../canvas/canvas.ts'
import { type Box, centreOf } from '../canvas/geometry.ts'
import { drawBox, drawIcon, drawText, textWidthOf } from '../canvas/primitives.ts'
import { OUTLINE, RADIUS, SPACE, type TextStyle } from '../canvas/style.ts'

export const WRONG_COLOUR = 'var(--danger)'
export const CROSS_ICON = 'm5 5 14 14M19 5 5 19'
const CROSS_SIZE = 12

export const labelIn = (lang: Language, { label }: Labelled): string =>
  typeof label === 'string' ? label : label[lang]

export interface Tag {
  readonly text: string
  readonly isWrong?: boolean | undefined
  readonly style: TextStyle
}

/** The width of the narrowest box that holds the tag. */
export function tagWidthOf({ text, isWrong, style }: Tag): number {
  return textWidthOf(text, style) + (isWrong ? CROSS_SIZE + SPACE.text : 0) + 2 * RADIUS.cell
}

/** Draws a box with the text in its middle, or an empty box if there is no text. */
export function drawTag(canvas: Canvas, box: Box, tag: Tag): void {
  const { text, isWrong, style } = tag
  const fill = isWrong ? WRONG_COLOUR : 'var(--accent-wash)'
  const stroke = isWrong ? WRONG_COLOUR : 'var(--accent)'
  const colour = isWrong ? 'var(--danger-ink)' : 'var(--ink)'
  drawBox(canvas, 'tag', box, { radius: RADIUS.cell, fill, stroke, strokeWidth: OUTLINE.normal, layer: 'mark' })
  if (text === '') return
  const { x, y } = centreOf(box)
  const halfWidth = tagWidthOf(tag) / 2 - RADIUS.cell
  const crossAt = { x: x - halfWidth + CROSS_SIZE / 2, y }
  if (isWrong) drawIcon(canvas, 'cross', crossAt, CROSS_ICON, { size: CROSS_SIZE, colour, layer: 'text' })
  drawText(canvas, 'text', { x: x + halfWidth - textWidthOf(text, style) / 2, y }, text, { style, colour })
}
