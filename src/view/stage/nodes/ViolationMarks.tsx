// Points out the nodes of a violation in the Network view, as a picture does.
import { useMemo } from 'react'
import { createSheet } from '../../../drawing/canvas/canvas.ts'
import { drawViolationMarks } from '../../../drawing/violation/marks.ts'
import type { Mark } from '../../../sim/violation.ts'
import type { Language } from '../../../text/localizedText.ts'
import type { NameOf } from '../../../text/nodeNames.ts'
import type { Box } from '../../geometry/boxes.ts'
import { ShapeGroup } from '../../picture/ShapeGroup.tsx'
import { bodyOf } from '../layout/footprint.ts'
import type { StageLayout } from '../layout/layOutStage.ts'
import { reservedBoxesOf } from './placeFaultTags.ts'

interface Props {
  readonly marks: readonly Mark[]
  readonly layout: StageLayout
  readonly lang: Language
  readonly nameOf: NameOf
}

const toEdges = ({ x, y, width, height }: Box) => ({ left: x, top: y, right: x + width, bottom: y + height })

export function ViolationMarks({ marks, layout, lang, nameOf }: Props) {
  const shapes = useMemo(() => {
    const { canvas, shapes } = createSheet()
    const placeOf = (id: string) => {
      const node = layout.nodes.get(id)
      return node && { box: toEdges(bodyOf(node)), isRound: node.cornerRadius >= node.halfHeight }
    }
    const obstacles = reservedBoxesOf(layout).map(toEdges)
    drawViolationMarks(canvas, marks, { ...layout, lang, isCompact: true, obstacles, placeOf, nameOf })
    return shapes
  }, [marks, layout, lang, nameOf])
  return <ShapeGroup shapes={shapes} />
}
