// Keeps an SVG element in step with the shapes of a picture, without going through React. It writes only the attributes
// that have changed, so a frame in which a few messages move costs almost nothing.
import svgpath from 'svgpath'
import { LAYERS, type Shape } from '../../drawing/canvas/canvas.ts'
import { looksTheSame } from '../../drawing/canvas/looksTheSame.ts'
import { TEXT_STYLES } from '../../drawing/canvas/style.ts'

const SVG = 'http://www.w3.org/2000/svg'

type Attributes = Readonly<Record<string, string | number | undefined>>

interface Painted {
  readonly element: SVGElement
  shape: Shape | null
  attributes: Attributes
  /** The numbers of the frames in which it was last seen, and in which it last changed. */
  seenIn: number
  changedIn: number
}

/** A shape is at rest once it has stayed the same for this many frames. */
const FRAMES_TO_REST = 20

/** Takes over the content of `svg`, and returns a function that paints a frame. */
export function createShapePainter(svg: SVGElement): (shapes: readonly Shape[]) => void {
  const layers = new Map(LAYERS.map((layer) => [layer, document.createElementNS(SVG, 'g')]))
  svg.replaceChildren(...layers.values())
  const paintedByKey = new Map<string, Painted>()
  let frame = 0

  function create({ key, text }: Shape): Painted {
    const element = document.createElementNS(SVG, text ? 'text' : 'path')
    const painted = { element, shape: null, attributes: {}, seenIn: frame, changedIn: frame }
    paintedByKey.set(key, painted)
    return painted
  }

  function paint(shape: Shape): void {
    const painted = paintedByKey.get(shape.key) ?? create(shape)
    painted.seenIn = frame
    const layer = layers.get(shape.layer)
    if (painted.element.parentNode !== layer) layer?.append(painted.element)
    // Most shapes stand still, and comparing them is cheaper than formatting their attributes.
    if (painted.shape && looksTheSame(painted.shape, shape)) {
      if (frame - painted.changedIn === FRAMES_TO_REST) write(painted, restingAttributesOf(shape))
      return
    }
    write(painted, attributesOf(shape))
    if (shape.text?.content !== painted.shape?.text?.content) painted.element.textContent = shape.text?.content ?? ''
    painted.shape = shape
    painted.changedIn = frame
  }

  return (shapes) => {
    frame++
    for (const shape of shapes) paint(shape)
    if (paintedByKey.size === shapes.length) return
    for (const [key, { element, seenIn }] of paintedByKey) {
      if (seenIn === frame) continue
      element.remove()
      paintedByKey.delete(key)
    }
  }
}

function write(painted: Painted, attributes: Attributes): void {
  for (const name in attributes) {
    const value = attributes[name]
    if (value === painted.attributes[name]) continue
    if (value === undefined) painted.element.removeAttribute(name)
    else painted.element.setAttribute(name, String(value))
  }
  painted.attributes = attributes
}

const round = (value: number) => Math.round(value * 100) / 100

export function attributesOf(shape: Shape): Attributes {
  const { x, y, turn, scale = 1, text, opacity = 1 } = shape
  const rotation = turn ? `rotate(${round(turn)})` : ''
  const transform = `translate(${round(x)} ${round(y)})${rotation}${scale === 1 ? '' : `scale(${round(scale)})`}`
  const fill = shape.fill ?? 'none'
  const shownOpacity = opacity === 1 ? undefined : round(opacity)
  if (!text)
    return {
      transform,
      fill,
      opacity: shownOpacity,
      d: shape.path,
      stroke: shape.stroke,
      'stroke-width': shape.strokeWidth,
      'stroke-dasharray': shape.dashes,
      'stroke-linecap': shape.hasFlatEnds ? 'butt' : undefined,
      'data-part': shape.parts.at(-1),
    }
  const { size, weight } = TEXT_STYLES[text.style]
  return {
    transform,
    fill,
    opacity: shownOpacity,
    x: undefined,
    // Centres lower-case letters and digits on the shape's position.
    y: round(0.36 * size),
    'font-size': size,
    'font-weight': weight,
    'text-anchor': text.anchor,
    stroke: text.hasHalo ? 'var(--paper)' : undefined,
    'stroke-width': text.hasHalo ? 4 : undefined,
    'data-part': shape.parts.at(-1),
  }
}

/**
 * Draws the same thing without a transform, where it can. The browser works on every transformed element in every frame,
 * even on one that stands still, whereas it paints all the others as one piece.
 */
export function restingAttributesOf(shape: Shape): Attributes {
  const { x, y, turn, scale = 1, text, path = '', strokeWidth = 1, dashes } = shape
  const attributes = attributesOf(shape)
  if (turn || (scale !== 1 && (text || dashes))) return attributes
  if (text) return { ...attributes, transform: undefined, x: round(x), y: round(y + Number(attributes.y)) }
  const d = svgpath(path).scale(scale).translate(x, y).toString()
  return { ...attributes, transform: undefined, d, 'stroke-width': strokeWidth * scale }
}
