import { type PointerEvent, useState } from 'react'
import { pathThrough } from '../../../drawing/canvas/primitives.ts'
import type { Point } from '../../geometry/boxes.ts'
import type { Targets } from '../../geometry/targets.ts'
import { pointerPositionOf } from '../elements.ts'
import type { InputTexts } from '../texts.ts'
import styles from './PartitionDrawingSurface.module.css'
import { refinePartition, splitByLine } from './splitGroups.ts'

type Groups = readonly (readonly string[])[]

interface PartitionDrawingSurfaceProps {
  readonly nodes: Targets['nodes']
  /** The current partition. A new line splits its groups further, and the preview shows the combined result. */
  readonly partition: Groups | null
  readonly texts: InputTexts
  nameSides(groups: Groups): Groups
  /** Called while drawing with the groups that the line creates so far, or null if it separates no nodes. */
  onPreview(sides: Groups | null): void
  onPartition(sides: Groups): void
  /** Called when the pointer is released after moving less than 8 px. */
  onTap(point: Point): void
}

/** Covers the drawing while the partition tool is active, and records the line that the user draws. */
export function PartitionDrawingSurface({
  nodes,
  partition,
  texts,
  nameSides,
  onPreview,
  onPartition,
  onTap,
}: PartitionDrawingSurfaceProps) {
  const [stroke, setStroke] = useState<readonly Point[]>([])
  const [sides, setSides] = useState<Groups>([])
  const groups = partition && sides.length > 1 ? refinePartition(partition, sides) : sides

  function updateStroke(next: readonly Point[]): void {
    setStroke(next)
    const nextSides = next.length > 1 && !isTap(next) ? splitByLine(next, nodes) : []
    if (JSON.stringify(nextSides) === JSON.stringify(sides)) return
    setSides(nextSides)
    onPreview(nextSides.length > 1 ? nextSides : null)
  }

  function handlePointerUp(event: PointerEvent): void {
    if (stroke.length === 0) return
    if (isTap(stroke)) onTap(pointerPositionOf(event))
    else if (sides.length > 1) onPartition(sides)
    updateStroke([])
  }

  return (
    <div
      className={styles.drawingSurface}
      data-controls="true"
      data-drawing-surface="true"
      onPointerDown={(event) => {
        if (event.button !== 0) return
        event.currentTarget.setPointerCapture(event.pointerId)
        updateStroke([pointerPositionOf(event)])
      }}
      onPointerMove={(event) => {
        if (stroke.length > 0) updateStroke([...stroke, pointerPositionOf(event)])
      }}
      onPointerUp={handlePointerUp}
      onPointerCancel={() => updateStroke([])}
    >
      <svg width="100%" height="100%" aria-hidden="true">
        <path className={styles.drawnLine} d={stroke.length > 1 ? pathThrough(stroke) : ''} />
      </svg>
      {stroke.length > 1 && !isTap(stroke) && (
        <output className={styles.preview}>
          {groups.length > 1 ? texts.partitionSides(nameSides(groups)) : texts.noPartition}
        </output>
      )}
    </div>
  )
}

function isTap(stroke: readonly Point[]): boolean {
  const start = stroke[0] as Point
  return stroke.every(({ x, y }) => Math.hypot(x - start.x, y - start.y) < 8)
}
