// The drawing of a step: the pattern's picture, the network or both, for one run or for a run and its twin.
import { useRef } from 'react'
import type { Size } from '../../../drawing/canvas/geometry.ts'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import type { Walkthrough } from '../../../pattern-api/walkthrough.ts'
import type { StepRef } from '../../../runs/links/walkthroughLink.ts'
import { PartButtons } from '../../display/picture/PartButtons.tsx'
import { useText } from '../../ui/i18n/messages.ts'
import { pressCrash, useReaderCrash } from './readerCrash.ts'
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
  /** See `StepSides`. */
  readonly turnsAsIn?: Size | undefined
}

export function StepView({ pattern, walkthrough, stepRef, turnsAsIn }: Props) {
  // Highlights appear together with the caption that names them.
  const captioned = useWalkthroughStore(({ phase }) => captionedStep(walkthrough, stepRef.step, phase))
  const step = walkthrough.steps[stepRef.step]
  const { shows, fields, hides } = step ?? {}
  const text = useText()
  const crash = useReaderCrash(walkthrough, stepRef)
  const view = useRef<HTMLDivElement>(null)
  useCrossFade(view)
  return (
    <div className={css.frame}>
      <div ref={view} className={css.view}>
        <StepSides step={step} turnsAsIn={turnsAsIn}>
          {(side, pictureSize) => (
            <StepDrawing
              pattern={pattern}
              side={side}
              shows={shows}
              fields={fields}
              hides={hides}
              turnsAsIn={pictureSize}
              places={walkthrough.places}
              nodes={crash ? [crash.node] : captioned?.nodes}
              parts={captioned?.parts}
              renderLayer={({ marks }) =>
                crash && (
                  <PartButtons
                    marks={marks}
                    parts={[{ id: crash.node, label: text(crash.label) }]}
                    selected={undefined}
                    onSelect={pressCrash}
                  />
                )
              }
            />
          )}
        </StepSides>
      </div>
    </div>
  )
}
