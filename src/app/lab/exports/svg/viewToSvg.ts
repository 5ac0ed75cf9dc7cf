// Converts one view on screen to SVG shapes.

import { element, openTag } from '../../../../text/xmlMarkup.ts'
import type { DiagramSource } from '../../../../view/spacetime/useController.ts'
import type { StageExportSource } from '../../../../view/stage/useStagePainter.ts'
import type { VisibleView } from '../../../display/views/visibleViews.ts'
import type { SvgOutput } from './flattenSvg.ts'
import { drawElement } from './htmlToSvg.ts'
import { createSvgContext } from './svgContext.ts'

export interface ViewSvg {
  readonly shapes: string
  /** The element that the view fills, for its size, colours and font. */
  readonly root: HTMLElement
  /** How far the shapes reach below it, in px. */
  readonly overhang?: number
}

/**
 * The resolution of the space-time diagram, in bitmap pixels per CSS pixel. The diagram is painted on a canvas, so it
 * is embedded as a bitmap.
 */
const DIAGRAM_PIXEL_RATIO = 2

/**
 * Converts a view to SVG shapes, and appends the definitions that they refer to (patterns, gradients, clip paths) to
 * `defs`.
 */
export function drawView(view: VisibleView, defs: string[]): ViewSvg {
  switch (view.kind) {
    case 'stage':
      return { root: view.source.stage, shapes: drawUnscaled(view.source.stage, () => drawStage(view.source, defs)) }
    case 'picture':
      return { root: view.source, shapes: drawElement(view.source, createOutput(view.source, defs)) }
    case 'spaceTime':
      return drawDiagram(view.source, defs)
  }
}

function createOutput(root: HTMLElement, defs: string[]): SvgOutput {
  const { left, top } = root.getBoundingClientRect()
  return { left, top, defs }
}

function drawStage({ stage, canvas, drawMessages }: StageExportSource, defs: string[]): string {
  const output = createOutput(stage, defs)
  const drawing = stage.querySelector('svg[role="application"]')
  // Selects the outermost HTML labels and panels on the stage (marked with `data-box`), except those inside controls
  // (`data-controls`).
  const boxes = [...stage.querySelectorAll('[data-box]')].filter(
    (node) => !node.parentElement?.closest('[data-box], [data-controls]'),
  )
  const context = createSvgContext(canvas)
  drawMessages(context)
  const shapes = [drawing, ...boxes].map((node) => (node ? drawElement(node, output) : ''))
  return [...shapes, context.toSvg()].join('\n')
}

/**
 * Temporarily resets the stage to its natural size, calls `draw`, and scales the resulting SVG instead. The reset is
 * undone before the browser paints. Walkthroughs and projector mode enlarge the stage with CSS, which changes measured
 * positions but not computed font sizes.
 */
function drawUnscaled(root: HTMLElement, draw: () => string): string {
  const { width } = root.getBoundingClientRect()
  if (Math.abs(width - root.offsetWidth) <= 1) return draw()
  const scale = width / root.offsetWidth
  root.style.scale = String(1 / scale)
  try {
    return `${openTag('g', { transform: `scale(${scale})` })}${draw()}</g>`
  } finally {
    root.style.scale = ''
  }
}

function drawDiagram({ surface, densityNote, renderImage }: DiagramSource, defs: string[]): ViewSvg {
  const output = createOutput(surface, defs)
  const box = surface.getBoundingClientRect()
  const image = renderImage(DIAGRAM_PIXEL_RATIO)
  const size = { width: box.width, height: (box.width * image.height) / image.width }
  // Use `xlink:href`, because SVG 1.1 viewers do not support plain `href`.
  const link = {
    'xmlns:xlink': 'http://www.w3.org/1999/xlink',
    'xlink:href': image.toDataURL(),
  }
  const shapes =
    element('image', { ...size, ...link }) + drawElement(surface, output) + drawElement(densityNote, output)
  return { root: surface, shapes, overhang: size.height - box.height }
}
