// Writes shapes as SVG that any viewer can draw, without the page's styles.
import type { Shape } from '../../drawing/canvas/canvas.ts'
import { TEXT_STYLES } from '../../drawing/canvas/style.ts'
import { element, openTag } from '../../text/xmlMarkup.ts'
import { restingAttributesOf } from './paintShapes.ts'
import { FONT_FAMILY } from './svgFile.ts'

/** The shapes are drawn in the given order. */
export function printShapes(shapes: readonly Shape[], colourOf: (colour: string) => string): string[] {
  return [
    openTag('g', {
      'font-family': `${FONT_FAMILY}, Arial, DejaVu Sans, sans-serif`,
      'stroke-linecap': 'round',
      'stroke-linejoin': 'round',
    }),
    ...shapes.map((shape) => printShape(shape, colourOf)),
    '</g>',
  ]
}

/** Returns a function that resolves a colour such as `var(--ink)`, since most viewers know no CSS variables. */
export function lightColoursOf(css: string): (colour: string) => string {
  const declarations = [...css.matchAll(/(--[\w-]+): light-dark\((#\w+),/g)]
  const colours = new Map(declarations.map(([, name, light]) => [`var(${name})`, light]))
  return (colour) => colours.get(colour) ?? colour
}

function printShape(shape: Shape, colourOf: (colour: string) => string): string {
  const { text, fill = 'none', stroke = 'none' } = shape
  const { opacity, 'data-part': _, ...geometry } = restingAttributesOf(shape)
  // Given a plain `opacity`, ImageMagick fills a line that has no fill.
  const attributes = { ...geometry, fill: colourOf(fill), 'fill-opacity': fill === 'none' ? undefined : opacity }
  const strokeOpacity = stroke === 'none' ? undefined : opacity
  if (!text) return element('path', { ...attributes, stroke: colourOf(stroke), 'stroke-opacity': strokeOpacity })
  // Viewers that follow SVG 1.1 know only whole hundreds as weights, and no `paint-order` to put a halo behind its text.
  const letters = { ...attributes, 'font-weight': Math.floor(TEXT_STYLES[text.style].weight / 100) * 100 }
  const halo = text.hasHalo ? element('text', { ...letters, stroke: colourOf('var(--paper)') }, text.content) : ''
  return halo + element('text', { ...letters, stroke: 'none' }, text.content)
}
