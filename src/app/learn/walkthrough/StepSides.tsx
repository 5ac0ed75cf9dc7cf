// Lays out the open run of a step and, under their titles, the two runs of a comparison.
import { type ReactNode, useMemo, useRef } from 'react'
import type { Size } from '../../../drawing/canvas/geometry.ts'
import type { Step } from '../../../pattern-api/walkthrough.ts'
import { openSide, type Side } from '../../../session/side.ts'
import { useSession } from '../../../session/store.ts'
import { twin } from '../../../session/twin.ts'
import { useSize } from '../../../view/useSize.ts'
import { useSideNames } from '../../display/narration/useSideNames.ts'
import css from './StepView.module.css'
import { pictureSizeIn, useStacking } from './useStacking.ts'

interface Props {
  readonly step: Step | undefined
  /** Arranges the runs and turns their pictures as at this size, whatever room they have. */
  readonly turnsAsIn?: Size | undefined
  readonly hidesTwin?: boolean
  children(side: Side, turnsAsIn: Size | undefined): ReactNode
}

export function StepSides({ step, turnsAsIn, hidesTwin = false, children }: Props) {
  const isComparison = useSession(({ comparison }) => comparison !== null)
  const names = useSideNames()
  const root = useRef<HTMLDivElement>(null)
  const size = useSize(root)
  const isStacked = useStacking(step, turnsAsIn ?? size)
  const pictureSize = useMemo(
    () => turnsAsIn && step && pictureSizeIn(turnsAsIn, step, isStacked),
    [turnsAsIn, step, isStacked],
  )
  return (
    <div ref={root} className={css.sides} data-stacked={isStacked}>
      {(isComparison && !hidesTwin ? [openSide, twin] : [openSide]).map((side) => (
        <figure key={side === twin ? 'twin' : 'main'} className={css.side}>
          {names.open && <figcaption>{side === twin ? names.twin : names.open}</figcaption>}
          {children(side, pictureSize)}
        </figure>
      ))}
    </div>
  )
}
