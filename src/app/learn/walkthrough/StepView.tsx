// The drawing of a step: the pattern's picture, the network or both, for one run or for a run and its twin.
import { useRef } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import type { Walkthrough } from '../../../pattern-api/walkthrough.ts'
import type { StepRef } from '../../../runs/links/walkthroughLink.ts'
import { StepDrawing } from './StepDrawing.tsx'
import { StepSides } from './StepSides.tsx'
import css from './StepView.module.css'
import { captionedStep } from './slide.ts'
import { useCrossFade } from './useCrossFade.ts'
import { useWalkthroughStore } from './walkthroughStore.ts'

interface Props {
  readonly pattern: Pattern
  readonly walkthrough: Walkthrough
  readonly stepRef: StepRef
}

export function StepView({ pattern, walkthrough, stepRef }: Props) {
  // Highlights appear together with the caption that names them.
  const captioned = useWalkthroughStore(({ phase }) => captionedStep(walkthrough, stepRef.step, phase))
  const step = walkthrough.steps[stepRef.step]
  const { shows, fields, hides } = step ?? {}
  const view = useRef<HTMLDivElement>(null)
  useCrossFade(view)
  return (
    <div className={css.frame}>
      <div ref={view} className={css.view}>
        <StepSides step={step}>
          {(side) => (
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
          )}
        </StepSides>
      </div>
    </div>
  )
}
