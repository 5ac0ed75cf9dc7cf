// Lays out the open run of a step and, under their titles, the two runs of a comparison.
import { type ReactNode, useRef } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import type { Step } from '../../../pattern-api/walkthrough.ts'
import { openSide, type Side } from '../../../session/side.ts'
import { useSession } from '../../../session/store.ts'
import { twin } from '../../../session/twin.ts'
import { useSize } from '../../../view/useSize.ts'
import { comparedFieldsOf, describeSettings } from '../../display/comparison/comparedFields.ts'
import { useMessages } from '../../ui/i18n/messages.ts'
import css from './StepView.module.css'
import { useStacking } from './useStacking.ts'

interface Props {
  readonly pattern: Pattern
  readonly step: Step | undefined
  children(side: Side): ReactNode
}

export function StepSides({ pattern, step, children }: Props) {
  const isComparison = useSession(({ comparison }) => comparison !== null)
  const titles = useSideTitles(pattern)
  const root = useRef<HTMLDivElement>(null)
  const isStacked = useStacking(step, useSize(root))
  return (
    <div ref={root} className={css.sides} data-stacked={isStacked}>
      {(isComparison ? [openSide, twin] : [openSide]).map((side, index) => (
        <figure key={side === twin ? 'twin' : 'main'} className={css.side}>
          {titles[index] && <figcaption>{titles[index]}</figcaption>}
          {children(side)}
        </figure>
      ))}
    </div>
  )
}

/** In a comparison, titles each run with the settings in which it differs from the other. */
export function useSideTitles(pattern: Pattern): readonly string[] {
  const m = useMessages()
  const comparison = useSession((session) => session.comparison)
  const run = openSide.useStore((session) => session.run)
  const twinRun = twin.useStore((session) => session.run)
  if (!comparison || !run || !twinRun) return []
  const fields = comparedFieldsOf(comparison, pattern)
  return [run, twinRun].map((sideRun) => describeSettings(sideRun, fields, pattern, m))
}
