// The size of a line of text in the statechart, the timeline and the space-time diagram, in px.
import { estimateTextWidth } from '../../drawing/canvas/textWidth.ts'

const FONT_SIZE = 14
export const LINE_HEIGHT = 18

/** Assumes semibold, the wider of the two weights in use. */
export function textWidth(text: string): number {
  return Math.ceil(estimateTextWidth(text, FONT_SIZE, true))
}
