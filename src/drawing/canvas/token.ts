// A token is one thing that a viewer can follow: a request, a result, a log entry, a record. It looks the same on a
// link, in a queue, in a worker's slot and in a log, and its key lets it glide from one to the next.
import type { MessageTone } from '../../pattern-api/role.ts'
import type { Canvas, Echo, Paint, Shape } from './canvas.ts'
import { boxAround, type Point } from './geometry.ts'
import { arcPath, circlePath, drawIcon, drawText, roundedPath, textWidthOf } from './primitives.ts'
import {
  FADED,
  HALO,
  messageColour,
  OUTLINE,
  RADIUS,
  TEXT_STYLES,
  textColour,
  toneColour,
  washColour,
} from './style.ts'

/** Each kind of message has its own shape, so that colour is never the only difference. The radius is about 1. */
export const MESSAGE_SHAPES: Readonly<Record<MessageTone, string>> = {
  request: circlePath(1),
  answer: roundedPath({ width: 1.76, height: 1.76 }, 0.42),
  command: 'M.56-.95 1.1 0 .56 .95H-.56L-1.1 0-.56-.95Z',
  vote: 'M0-1.2 1.2 0 0 1.2-1.2 0Z',
  news: circlePath(0.8),
  error: 'M0-1.1 1.12 .85H-1.12Z',
  probe: 'M1 0A1 1 0 1 1-1 0A1 1 0 1 1 1 0ZM.55 0A.55 .55 0 1 0-.55 0A.55 .55 0 1 0 .55 0Z',
}

/** A cross marks something that was lost or that failed, and a tick something that passed. */
const STROKED_SHAPES = {
  cross: { path: 'M-.7-.7 .7 .7M.7-.7-.7 .7', colour: 'var(--danger)' },
  tick: { path: 'M-.8 .05-.25 .6 .8-.6', colour: 'var(--tone-good)' },
} as const

/** The length of the dashes around a missing token, in px. */
const HOLE_DASH = 4
/** The size of an icon that shares its token with a text, and the share of the token that it takes when it is alone. */
const ICON = { size: 18, share: 0.7 }
/** From this size in px, a token writes its text as a title, if it fits. */
const TITLED_SIZE = 60

export interface Token {
  /** Identifies the thing among all the tokens of a picture, such as `call 12`. */
  readonly key: string
  /** A message's shape, a symbol, or the rounded square of a log. */
  readonly shape: MessageTone | keyof typeof STROKED_SHAPES | 'cell'
  /** A CSS colour from style.ts. Default: the colour of the shape. */
  readonly colour?: string | undefined
  /** One or two characters inside a cell. They are left out if the cell is too small. */
  readonly text?: string | undefined
  /** A path on a 24 × 24 grid, drawn after the text if there is room for both. */
  readonly icon?: string | undefined
  /** A second line under the text, in a large cell. */
  readonly subtext?: string | undefined
  /** Draws only the outline, for something that is not settled yet. */
  readonly isHollow?: boolean | undefined
  /** For a round, hollow token that waits for a timer: the share of its outline (0 to 1) that has not run down yet. */
  readonly timeLeft?: number | undefined
  /** Draws a dashed red hole, for something that should be here and has been lost. */
  readonly isMissing?: boolean | undefined
  /** For something that no longer matters, such as an abandoned request or a record that has been read. */
  readonly isFaded?: boolean | undefined
  /** Marks a message of the user's own request. The kit sets it on those that travel along links. */
  readonly hasHalo?: boolean | undefined
  /** Appears when the pointer is on the token. */
  readonly detail?: string | undefined
}

export function colourOf({ shape, colour }: Token): string {
  if (colour !== undefined) return colour
  if (shape === 'cross' || shape === 'tick') return STROKED_SHAPES[shape].colour
  return messageColour(shape === 'cell' ? 'request' : shape)
}

interface TokenOptions {
  /** The width and the height. */
  readonly size: number
  readonly opacity?: number
  /** The route that the token is travelling along, if any. */
  readonly track?: string
  readonly echo?: Echo
}

/** Returns the key of the shape that is a token's body. */
export const bodyKeyOf = (tokenKey: string): string => `${tokenKey}/token`

/** Returns the key of the token that a shape belongs to, be it its body, its text or its icon. */
export const tokenKeyOf = ({ key }: Shape): string => key.slice(0, key.lastIndexOf('/'))

/** The theme's tones, messages and series all have a contrast of 4.5:1 with the page. Its other colours are paler. */
const STRONG_COLOUR = /^var\(--((tone|message|series)-\w+|ink.*|accent|danger|client)\)$/

/** Returns the colour in which to write about something of this colour, on the page. */
export const legibleColour = (colour: string): string => (STRONG_COLOUR.test(colour) ? colour : 'var(--ink-soft)')

/** Returns the colour of the text and the icon inside a token. */
export function inkOn(token: Token): string {
  if (token.isMissing) return textColour('bad')
  if (token.isHollow) return token.isFaded ? 'var(--ink-soft)' : legibleColour(colourOf(token))
  return !token.isFaded && STRONG_COLOUR.test(colourOf(token)) ? 'var(--surface)' : 'var(--ink)'
}

export function drawToken(parent: Canvas, at: Point, token: Token, options: TokenOptions): void {
  const { timeLeft, detail } = token
  const { size, track, echo } = options
  const { x, y } = at
  const canvas = parent.identified(token.key)
  const opacity = (options.opacity ?? 1) * (token.isFaded ? FADED : 1)
  const radius = size / 2
  const { fill, stroke, strokeWidth, dashes } = paintOf(token, radius)
  if (token.hasHalo) drawHalo(parent, at, token, options)
  canvas.add('token', {
    layer: 'mark',
    x,
    y,
    path: pathOf(token.shape, radius),
    scale: radius,
    fill,
    stroke,
    strokeWidth,
    dashes,
    opacity,
    track,
    detail,
    echo,
    footprint: track === undefined ? { kind: 'token', box: boxAround(at, { width: size, height: size }) } : undefined,
  })
  if (timeLeft !== undefined && timeLeft > 0) {
    const ring = { path: arcPath(radius, timeLeft), stroke: colourOf(token), strokeWidth: OUTLINE.strong }
    canvas.add('countdown', { layer: 'mark', x, y, opacity, track, ...ring })
  }
  if (token.text || token.subtext || token.icon) drawContents(canvas, at, token, options)
}

/** Draws the halo of a message of the user's request, which must come before its token. */
export function drawHalo(
  parent: Canvas,
  { x, y }: Point,
  { key, shape }: Token,
  options: TokenOptions,
  path = pathOf(shape, options.size / 2),
): void {
  const { size, opacity = 1, track, echo } = options
  parent.identified(key).add('halo', {
    layer: 'mark',
    x,
    y,
    path,
    scale: size / 2,
    stroke: HALO.colour,
    strokeWidth: (4 * HALO.width) / size,
    opacity: opacity * HALO.messageOpacity,
    track,
    // It goes with the head of a trail, once the token itself has taken over.
    tailOf: echo && key,
  })
}

/** The paths have a radius of 1, so the outline's width is scaled along with them. */
function paintOf(token: Token, radius: number): Paint {
  const { shape, isMissing, isHollow, timeLeft } = token
  const colour = colourOf(token)
  const strokeWidth = OUTLINE.normal / radius
  if (isMissing)
    return { fill: washColour('bad'), stroke: toneColour('bad'), strokeWidth, dashes: `${HOLE_DASH / radius}` }
  if (shape === 'cross' || shape === 'tick') return { stroke: colour, strokeWidth: OUTLINE.strong / radius }
  if (!isHollow) return { fill: colour }
  return { fill: 'var(--surface)', stroke: timeLeft === undefined ? colour : 'var(--link)', strokeWidth }
}

function drawContents(canvas: Canvas, at: Point, token: Token, { size, opacity, track }: TokenOptions): void {
  const colour = inkOn(token)
  const lines = linesOf(token, size)
  const isTitled = size >= TITLED_SIZE && lines.every((line) => textWidthOf(line, 'title') <= size - ICON.size)
  const style = isTitled ? 'title' : 'note'
  const yOf = (index: number) => at.y + (index - (lines.length - 1) / 2) * TEXT_STYLES[style].height
  const textWidth = textWidthOf(lines[0] ?? '', style)
  const icon = lines.length === 0 || textWidth + ICON.size <= size - 4 ? token.icon : undefined
  for (const [index, line] of lines.entries()) {
    const x = icon && index === 0 ? at.x - ICON.size / 2 : at.x
    drawText(canvas, `line ${index}`, { x, y: yOf(index) }, line, { style, colour, opacity, track })
  }
  if (!icon) return
  if (lines.length === 0) drawIcon(canvas, 'icon', at, icon, { size: ICON.share * size, colour, opacity, track })
  else
    drawIcon(canvas, 'icon', { x: at.x + textWidth / 2 + 1, y: yOf(0) }, icon, {
      size: ICON.size,
      colour,
      opacity,
      track,
    })
}

/** Returns the lines of a token's text that fit inside it. */
function linesOf({ shape, text, subtext }: Token, size: number): string[] {
  // The largest square inside a triangle is about half as wide.
  const room = (shape === 'error' ? size / 2 : size) - 2
  return [text, subtext]
    .slice(0, Math.floor(room / TEXT_STYLES.note.height))
    .filter((line) => line !== undefined)
    .filter((line) => textWidthOf(line, 'note') <= room)
}

/** A picture has many cells, but of few sizes. */
const cellPaths = new Map<number, string>()

function cellPathOf(size: number): string {
  const path = cellPaths.get(size) ?? roundedPath({ width: 2, height: 2 }, Math.min(0.5, (2 * RADIUS.cell) / size))
  cellPaths.set(size, path)
  return path
}

function pathOf(shape: Token['shape'], radius: number): string {
  if (shape === 'cell') return cellPathOf(Math.round(2 * radius))
  return shape === 'cross' || shape === 'tick' ? STROKED_SHAPES[shape].path : MESSAGE_SHAPES[shape]
}
