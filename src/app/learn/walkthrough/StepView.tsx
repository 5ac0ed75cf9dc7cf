// The drawing of a step: the pattern's picture, the network or both, for one run or for a run and its twin.
import { useRef } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import type { Walkthrough } from '../../../pattern-api/walkthrough.ts'
import type { StepRef } from '../../../runs/links/walkthroughLink.ts'
import { openSide, type Side } from '../../../session/side.ts'
import { useSession } from '../../../session/store.ts'
import { twin } from '../../../session/twin.ts'
import { useSize } from '../../../view/useSize.ts'
import { useSideNames } from '../../display/comparison/useSideNames.ts'
import { StepDrawing } from './StepDrawing.tsx'
import css from './StepView.module.css'
import { captionedStep } from './slide.ts'
import { useCrossFade } from './useCrossFade.ts'
import { useStacking } from './useStacking.ts'
import { useWalkthroughStore } from './walkthroughStore.ts'

interface Props {
  readonly pattern: Pattern
  readonly walkthrough: Walkthrough
  readonly stepRef: StepRef
}

export function StepView({ pattern, walkthrough, stepRef }: Props) {
  const comparison = useSession((session) => session.comparison)
  const names = useSideNames()
  const titles = comparison ? [names.open, names.twin] : []
  // Highlights appear together with the caption that names them.
  const captioned = useWalkthroughStore(({ phase }) => captionedStep(walkthrough, stepRef.step, phase))
  const step = walkthrough.steps[stepRef.step]
  const { shows, fields, hides } = step ?? {}
  const view = useRef<HTMLDivElement>(null)
  const isStacked = useStacking(step, useSize(view))
  useCrossFade(view)
  return (
    <div className={css.frame}>
      <div ref={view} className={css.view}>
        <div className={css.sides} data-stacked={isStacked}>
          {(comparison ? BOTH_SIDES : SINGLE_SIDE).map((side, index) => (
            <figure key={side === twin ? 'twin' : 'main'} className={css.side}>
              {titles[index] && <figcaption>{titles[index]}</figcaption>}
              <StepDrawing
                pattern={pattern}
                side={side}
                shows={shows}
                fields={fields}
                hides={hides}
                places={walkthrough.places}
                nodes={captioned?.nodes}
                parts={captioned?.parts}
              />
            </figure>
          ))}
        </div>
      </div>
    </div>
  )
}

const SINGLE_SIDE: readonly Side[] = [openSide]
const BOTH_SIDES: readonly Side[] = [openSide, twin]
