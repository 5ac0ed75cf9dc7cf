import { useMemo, useRef } from 'react'
import { drawDiagram } from '../../../drawing/violation/drawDiagram.ts'
import type { Topology } from '../../../sim/model.ts'
import type { Diagram } from '../../../sim/violation.ts'
import { nodeNamer } from '../../../text/nodeNames.ts'
import { ShapeGroup } from '../../../view/picture/ShapeGroup.tsx'
import { useSize } from '../../../view/useSize.ts'
import { useMessages } from '../../ui/i18n/messages.ts'
import { describeDiagram } from './describeDiagram.ts'
import css from './Why.module.css'

/** The diagram is laid out for a width between these (px), and scaled beyond them. */
const WIDTH = { min: 280, max: 380 }

export function ViolationDiagram({ diagram, topology }: { readonly diagram: Diagram; readonly topology: Topology }) {
  const m = useMessages()
  const area = useRef<HTMLDivElement>(null)
  const width = Math.min(Math.max(useSize(area).width, WIDTH.min), WIDTH.max)
  const { shapes, height, description } = useMemo(() => {
    const nameOf = nodeNamer(topology, m.language)
    const description = describeDiagram(diagram, m, nameOf)
    return { ...drawDiagram(diagram, { width, lang: m.language, nameOf }), description }
  }, [diagram, topology, width, m])
  return (
    <div ref={area} className={css.diagram}>
      <svg viewBox={`0 0 ${width} ${height}`} role="img" aria-label={description}>
        <ShapeGroup shapes={shapes} />
      </svg>
    </div>
  )
}
