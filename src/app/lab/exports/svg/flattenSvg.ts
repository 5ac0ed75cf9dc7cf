// Copies an SVG element of the page as standalone markup, with its computed styles written as attributes.

import { element, formatCoordinate, openTag } from '../../../../text/xmlMarkup.ts'
import { type Attributes, baselineOffset, fontAttributes, paintAttributes, strokeAttributes } from './svgAttributes.ts'

export interface SvgOutput {
  /** The page coordinates of the image's origin, in px. */
  readonly left: number
  readonly top: number
  /** Collects the definitions (patterns, gradients and clip paths) for the image's `<defs>`. */
  readonly defs: string[]
}

const GEOMETRY_ATTRIBUTES = [
  'd',
  'points',
  'x',
  'y',
  'x1',
  'y1',
  'x2',
  'y2',
  'cx',
  'cy',
  'r',
  'rx',
  'ry',
  'width',
  'height',
]
const PATTERN_ATTRIBUTES = ['id', 'x', 'y', 'width', 'height', 'patternUnits', 'patternTransform']
const GROUP_TAGS = ['g', 'svg', 'a']

/** Wraps `content` in a group with the style's opacity, unless that opacity is 1 or there is no content. */
export function withOpacity(content: string, { opacity }: CSSStyleDeclaration): string {
  return opacity === '1' || content === '' ? content : `${openTag('g', { opacity })}${content}</g>`
}

export function isHidden(node: Element, { display, visibility, opacity, clipPath }: CSSStyleDeclaration): boolean {
  if (display === 'none' || visibility !== 'visible' || opacity === '0') return true
  // Content that is only meant for screen readers also counts as hidden.
  return node.classList.contains('visually-hidden') || clipPath === 'inset(50%)'
}

/** Returns the markup for the content of an `<svg>` element, and adds its `<pattern>` elements to `output.defs`. */
export function drawSvg(root: SVGSVGElement, output: SvgOutput): string {
  for (const pattern of root.querySelectorAll('pattern')) {
    const shapes = [...pattern.children].map((child) => drawShape(child, null)).join('')
    const markup = `${openTag('pattern', attributesOf(pattern, PATTERN_ATTRIBUTES))}${shapes}</pattern>`
    // Skips duplicates, because the two stages of a comparison define identical `<pattern>` elements.
    if (!output.defs.includes(markup)) output.defs.push(markup)
  }
  const matrix = (root.getScreenCTM() as DOMMatrix).translate(0, 0)
  return drawChildren(root, new DOMMatrix([1, 0, 0, 1, -output.left, -output.top]).multiply(matrix))
}

/** Draws the children of an SVG element. `matrix` maps the element's coordinates to those of its parent. */
function drawChildren(node: SVGGraphicsElement, matrix: DOMMatrix): string {
  const children = [...node.children].map((child) => drawShape(child, node)).join('')
  const transform = formatMatrix(matrix)
  const transformed = transform === undefined ? children : `${openTag('g', { transform })}${children}</g>`
  return children === '' ? '' : withOpacity(transformed, getComputedStyle(node))
}

/**
 * Returns the markup for a shape, a text or a group. `parent` is null inside a `<pattern>`, which has no position on
 * the page.
 */
function drawShape(node: Element, parent: SVGGraphicsElement | null): string {
  const style = getComputedStyle(node)
  if (!(node instanceof SVGGraphicsElement) || isHidden(node, style)) return ''
  // Compute the transform relative to the parent from the screen matrices, which include attributes, CSS and view
  // boxes.
  const matrix = parent && (parent.getScreenCTM() as DOMMatrix).inverse().multiply(node.getScreenCTM() as DOMMatrix)
  if (GROUP_TAGS.includes(node.tagName)) return matrix ? drawChildren(node, matrix) : ''
  const transform = matrix ? formatMatrix(matrix) : undefined
  if (node instanceof SVGTextElement) return withOpacity(drawText(node, style, transform), style)
  if (!(node instanceof SVGGeometryElement)) return ''
  const fill = paintAttributes('fill', style.fill, Number(style.fillOpacity))
  const stroke = strokeAttributes(node, style)
  if (fill.fill === 'none' && stroke.stroke === undefined) return ''
  const rule = style.fillRule === 'nonzero' ? undefined : style.fillRule
  const shape = { transform, ...attributesOf(node, GEOMETRY_ATTRIBUTES), ...fill, 'fill-rule': rule, ...stroke }
  return withOpacity(element(node.tagName, shape), style)
}

function drawText(node: SVGTextElement, style: CSSStyleDeclaration, transform: string | undefined): string {
  const baselineShift = style.dominantBaseline === 'central' ? baselineOffset(style) : 0
  const attributes = {
    transform,
    'text-anchor': style.textAnchor === 'start' ? undefined : style.textAnchor,
    'text-decoration': style.textDecorationLine.includes('line-through') ? 'line-through' : undefined,
    ...fontAttributes(style),
  }
  const fill = paintAttributes('fill', style.fill, Number(style.fillOpacity))
  const stroke = strokeAttributes(node, style)
  const lines = linesOf(node)
  const drawLines = (paint: Attributes) =>
    lines.map(({ x, y, text }) => element('text', { x, y: y + baselineShift, ...attributes, ...paint }, text)).join('')
  // Draws the outline first, so that it lies behind the letters.
  return (stroke.stroke === undefined ? '' : drawLines({ fill: 'none', ...stroke })) + drawLines(fill)
}

/**
 * Returns the lines of a `<text>` element with their absolute positions. Multi-line text has a `tspan` per line, each
 * shifted down by `dy`.
 */
function linesOf(node: SVGTextElement): { x: number; y: number; text: string }[] {
  const firstValue = ({ baseVal }: SVGAnimatedLengthList) => (baseVal.numberOfItems > 0 ? baseVal.getItem(0).value : 0)
  const spans = [...node.querySelectorAll('tspan')]
  let y = firstValue(node.y)
  return (spans.length > 0 ? spans : [node]).map((line) => {
    y += firstValue(line.dy)
    return { x: firstValue(line.x), y, text: line.textContent ?? '' }
  })
}

function attributesOf(node: Element, names: readonly string[]): Attributes {
  return Object.fromEntries(names.map((name) => [name, node.getAttribute(name) ?? undefined]))
}

/** Returns a `transform` attribute value, or undefined for the identity matrix. */
function formatMatrix({ a, b, c, d, e, f }: DOMMatrix): string | undefined {
  const formatFactor = (value: number) => String(Math.round(value * 1e5) / 1e5)
  const numbers = [...[a, b, c, d].map(formatFactor), formatCoordinate(e), formatCoordinate(f)].join(' ')
  return numbers === '1 0 0 1 0 0' ? undefined : `matrix(${numbers})`
}
