import type { Diagram } from '../../sim/violation.ts'
import { createSheet, type Shape } from '../canvas/canvas.ts'
import type { DiagramOptions } from './diagramParts.ts'
import { drawLanesDiagram } from './lanesDiagram.ts'
import { drawQuantityDiagram } from './quantityDiagram.ts'

/** Draws the diagram of a violation's account, as high as it needs to be. */
export function drawDiagram(diagram: Diagram, options: DiagramOptions): { shapes: readonly Shape[]; height: number } {
  const { canvas, shapes } = createSheet()
  const height =
    diagram.kind === 'lanes'
      ? drawLanesDiagram(canvas, diagram, options)
      : drawQuantityDiagram(canvas, diagram, options)
  return { shapes, height }
}
