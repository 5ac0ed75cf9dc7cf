// A small graph of the branch tree along the time axis. Its playhead moves without a React render.
import { useEffect, useRef } from 'react'
import type { FrameSource } from '../../frame.ts'
import styles from './BranchGraph.module.css'
import { type BranchRow, type BranchScale, branchPath, branchX, branchY } from './branchRows.ts'

interface BranchGraphProps {
  readonly rows: readonly BranchRow[]
  readonly current: number
  readonly scale: BranchScale
  readonly frames: FrameSource
}

export function BranchGraph({ rows, current, scale, frames }: BranchGraphProps) {
  const playhead = useRef<SVGLineElement>(null)
  useEffect(() => {
    const paint = () =>
      playhead.current?.setAttribute('transform', `translate(${branchX(scale, frames.current().t)} 0)`)
    paint()
    return frames.subscribe(paint)
  }, [scale, frames])

  const height = rows.length * scale.rowPx
  const lineage = lineageOf(rows, current)
  return (
    <svg className={styles.graph} width={scale.width} height={height} aria-hidden="true">
      {rows.map((row, index) => (
        <path
          key={row.id}
          className={styles.line}
          data-current={row.id === current}
          data-lineage={lineage.has(row.id)}
          d={branchPath(scale, row, index)}
        />
      ))}
      <line ref={playhead} className={styles.playhead} y1={2} y2={height - 2} />
      {rows.map(({ id, forkUs, fromRow }, index) => (
        <circle
          key={id}
          className={styles.fork}
          data-current={id === current}
          cx={branchX(scale, forkUs)}
          cy={branchY(scale, fromRow === index ? index : fromRow)}
          r={id === current ? 3.5 : 2.5}
        />
      ))}
    </svg>
  )
}

/** Returns the ids of a branch and all its ancestors. */
function lineageOf(rows: readonly BranchRow[], id: number): ReadonlySet<number> {
  const ids = new Set<number>()
  for (let nextId: number | null = id; nextId !== null && !ids.has(nextId);) {
    ids.add(nextId)
    const currentId: number = nextId
    nextId = rows.find((row) => row.id === currentId)?.parent ?? null
  }
  return ids
}
