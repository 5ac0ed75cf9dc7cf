// Draws a network partition as a tear, and tints the sides of one that the user is still drawing.

import { useMemo } from 'react'
import { pathThrough } from '../../../drawing/canvas/primitives.ts'
import { KitShapes } from '../../../drawing/KitShapes.tsx'
import { drawTear } from '../../../drawing/links/tear.ts'
import type { Faults } from '../../../sim/interventions/activeFaults.ts'
import { findNodes, type Targets } from '../../geometry/targets.ts'
import { TearTarget } from '../../input/partition/TearTarget.tsx'
import { computeBoundary, type PartitionBoundary } from './boundary.ts'
import styles from './Partition.module.css'
import { tearOfBoundary } from './tearOfBoundary.ts'

type Groups = readonly (readonly string[])[]

/** Returns the boundary between `groups` on a stage of the given size, or null if there is no partition. */
export function usePartitionBoundary(
  groups: Groups | null,
  nodes: Targets['nodes'],
  width: number,
  height: number,
): PartitionBoundary | null {
  return useMemo(() => {
    const placedGroups = (groups ?? []).map((group) => findNodes(nodes, group)).filter((group) => group.length > 0)
    return placedGroups.length > 1 && width > 0 ? computeBoundary(placedGroups, width, height) : null
  }, [groups, nodes, width, height])
}

export function PartitionSides({ boundary }: { boundary: PartitionBoundary | null }) {
  return (
    <g className={styles.sides}>
      {boundary?.sides.map((rings, groupIndex) => (
        <path
          key={`side ${groupIndex + 1}`}
          d={rings.map((ring) => `${pathThrough(ring)}Z`).join('')}
          fillRule="evenodd"
          fill={`var(--side-${(groupIndex % 4) + 1})`}
        />
      ))}
    </g>
  )
}

interface BoundaryLineProps {
  readonly boundary: PartitionBoundary
  readonly layout: Targets
  readonly faults: Faults
  readonly hasMenu: boolean
}

export function BoundaryLine({ boundary, layout, faults, hasMenu }: BoundaryLineProps) {
  const tear = useMemo(() => tearOfBoundary(boundary, layout, faults), [boundary, layout, faults])
  return (
    <>
      <KitShapes draw={(canvas) => drawTear(canvas, tear)} />
      {hasMenu && <TearTarget tear={tear} />}
    </>
  )
}
