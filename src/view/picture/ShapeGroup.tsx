// Shows shapes of the kit that stand still, texts included, inside an SVG that React renders.
import { useLayoutEffect, useRef } from 'react'
import type { Shape } from '../../drawing/canvas/canvas.ts'
import { createShapePainter } from './paintShapes.ts'

export function ShapeGroup({ shapes }: { readonly shapes: readonly Shape[] }) {
  const group = useRef<SVGGElement>(null)
  useLayoutEffect(() => {
    if (group.current) createShapePainter(group.current)(shapes)
  }, [shapes])
  return <g ref={group} strokeLinecap="round" strokeLinejoin="round" paintOrder="stroke" pointerEvents="none" />
}
