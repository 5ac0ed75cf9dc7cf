// The note of the interview template that the open design came from, if any.
import type { Design } from '../../../designer/design.ts'
import { findInterviewTemplate } from '../../../designer/templates/templates.ts'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { Fold } from '../settings/fields/Fold.tsx'
import css from '../settings/Settings.module.css'
import { homeTexts } from './texts.ts'

export function TemplateNote({ design }: { readonly design: Design }) {
  const texts = useTexts(homeTexts)
  const text = useText()
  const note = findInterviewTemplate(design)?.note
  if (!note) return null
  return (
    <>
      <Fold title={texts.aboutTemplate} startsOpen>
        <p className={css.note}>{text(note.choices)}</p>
        <p className={css.note}>
          <strong>{texts.tryIt}</strong> {text(note.question)}
        </p>
      </Fold>
      <Fold title={texts.limits}>
        <p className={css.note}>{text(note.limits)}</p>
      </Fold>
    </>
  )
}
