// What the cells of a log and those of a node's values have in common.
import type { Canvas } from '../canvas/canvas.ts'
import { boxAround, type Point, type Size } from '../canvas/geometry.ts'
import { drawText, roundedPath } from '../canvas/primitives.ts'
import { EMPTY_COLOUR, FADED, LARGE_TOKEN_SIZE, OUTLINE, RADIUS, type TextStyle } from '../canvas/style.ts'
import { colourOf, drawHalo, inkOn, type Token } from '../canvas/token.ts'

/** A large cell is a little larger than the message that lands in it. */
export const LARGE_CELL_SIZE = { compact: LARGE_TOKEN_SIZE.compact + 4, normal: LARGE_TOKEN_SIZE.normal + 6 } as const

export function drawEmptyCell(canvas: Canvas, at: Point, size: number, opacity = 1): void {
  const path = roundedPath({ width: size, height: size }, Math.min(RADIUS.cell, size / 4))
  canvas.add('empty', { layer: 'box', ...at, path, fill: EMPTY_COLOUR, opacity })
}

interface WideCellOptions {
  readonly size: Size
  readonly style: TextStyle
  readonly radius?: number
  readonly opacity?: number
  readonly track?: string
  readonly isTravelling?: boolean
}

/** Draws a token as a cell of any width, for a text that a square cannot hold. */
export function drawWideCell(parent: Canvas, at: Point, token: Token, options: WideCellOptions): void {
  const { text, isHollow, detail } = token
  const { size, style, radius = RADIUS.cell, opacity = 1, track, isTravelling } = options
  const canvas = parent.identified(token.key)
  const colour = colourOf(token)
  // Like every token's, its path has a radius of 1, so that it can glide to and from the other parts.
  const scale = size.height / 2
  const path = roundedPath({ width: size.width / scale, height: 2 }, radius / scale)
  if (token.hasHalo) drawHalo(parent, at, token, { size: size.height, opacity, ...(track && { track }) }, path)
  canvas.add('token', {
    layer: 'mark',
    ...at,
    path,
    scale,
    ...(isHollow ? { fill: 'var(--surface)', stroke: colour, strokeWidth: OUTLINE.normal / scale } : { fill: colour }),
    opacity: opacity * (token.isFaded ? FADED : 1),
    track,
    detail,
    footprint: isTravelling ? undefined : { kind: 'token', box: boxAround(at, size) },
  })
  if (text) drawText(canvas, 'line 0', at, text, { style, colour: inkOn(token), opacity, track })
}
