// The two runs of a situation that opens with its twin, each under the title of its variant.
import type { ReactNode } from 'react'
import type { Situation } from '../../../pattern-api/definePattern.ts'
import { openSide, type Side } from '../../../session/side.ts'
import { twin } from '../../../session/twin.ts'
import type { Run } from '../../../sim/run.ts'
import { useVariantTitle } from '../narration/useVariantTitle.ts'
import css from './Pair.module.css'

interface Props {
  readonly situation: Situation
  readonly hidesTwin?: boolean
  children(side: Side, run: Run, title: string): ReactNode
}

export function Pair({ situation, hidesTwin = false, children }: Props) {
  // Each variant keeps its place, whichever of them is the open run.
  const isSwapped = openSide.useStore(({ run }) => run?.variant === situation.twin?.variant)
  const both = isSwapped ? [twin, openSide] : [openSide, twin]
  return (
    <div className={css.pair}>
      {(hidesTwin ? [openSide] : both).map((side) => (
        <TitledRun key={side === twin ? 'twin' : 'open'} side={side}>
          {children}
        </TitledRun>
      ))}
    </div>
  )
}

function TitledRun({ side, children }: Pick<Props, 'children'> & { readonly side: Side }) {
  const run = side.useStore((session) => session.run)
  const title = useVariantTitle(side)
  return (
    <section className={css.side} aria-label={title}>
      <h2>{title}</h2>
      <div className={css.drawing}>{run && children(side, run, title)}</div>
    </section>
  )
}
