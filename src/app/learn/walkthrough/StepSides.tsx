// Lays out the open run of a step and, under their titles, the two runs of a comparison.
import { type ReactNode, useRef } from 'react'
import type { Step } from '../../../pattern-api/walkthrough.ts'
import { openSide, type Side } from '../../../session/side.ts'
import { useSession } from '../../../session/store.ts'
import { twin } from '../../../session/twin.ts'
import { useSize } from '../../../view/useSize.ts'
import { useSideNames } from '../../display/comparison/useSideNames.ts'
import css from './StepView.module.css'
import { useStacking } from './useStacking.ts'

interface Props {
  readonly step: Step | undefined
  children(side: Side): ReactNode
}

export function StepSides({ step, children }: Props) {
  const isComparison = useSession(({ comparison }) => comparison !== null)
  const names = useSideNames()
  const root = useRef<HTMLDivElement>(null)
  const isStacked = useStacking(step, useSize(root))
  return (
    <div ref={root} className={css.sides} data-stacked={isStacked}>
      {(isComparison ? [openSide, twin] : [openSide]).map((side) => (
        <figure key={side === twin ? 'twin' : 'main'} className={css.side}>
          {names.open && <figcaption>{side === twin ? names.twin : names.open}</figcaption>}
          {children(side)}
        </figure>
      ))}
    </div>
  )
}
