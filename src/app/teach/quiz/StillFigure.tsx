// Draws a still's subject in the page instead of as an image, so that it suits a phone and follows the theme.
import { useState } from 'react'
import { createFrozenSide } from '../../../session/clips/recordedSide.ts'
import { comparedFieldsOf, describeSettings } from '../../display/narration/comparedFields.ts'
import { StepDrawing } from '../../learn/walkthrough/StepDrawing.tsx'
import { useMessages } from '../../ui/i18n/messages.ts'
import type { StillSubject } from '../stills/still.ts'
import css from './Quiz.module.css'

export function StillFigure({ subject }: { readonly subject: StillSubject }) {
  const m = useMessages()
  const { recorded, comparison, atUs } = subject
  const { pattern, twin } = recorded
  const [drawn] = useState(() =>
    (twin ? [recorded, twin] : [recorded]).map((shown) => ({ run: shown.run, side: createFrozenSide(shown, atUs) })),
  )
  return (
    <div className={css.figures} data-shows={subject.shows}>
      {drawn.map(({ run, side }, index) => (
        <figure key={index}>
          {comparison && (
            <figcaption>{describeSettings(run, comparedFieldsOf(comparison, pattern), pattern, m)}</figcaption>
          )}
          <StepDrawing {...subject} pattern={pattern} side={side} />
        </figure>
      ))}
    </div>
  )
}
