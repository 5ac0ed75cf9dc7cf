// The note of the interview template that the open design came from, if any.
import type { Design } from '../../../designer/design.ts'
import { findInterviewTemplate } from '../../../designer/templates/templates.ts'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { Fold } from '../settings/fields/Fold.tsx'
import css from './TemplateNote.module.css'
import { homeTexts } from './texts.ts'

export function TemplateNote({ design }: { readonly design: Design }) {
  const texts = useTexts(homeTexts)
  const text = useText()
  const note = findInterviewTemplate(design)?.note
  if (!note) return null
  return (
    <div className={css.note}>
      <Fold title={texts.aboutTemplate} startsOpen>
        <p>{text(note.choices)}</p>
        <p>
          <strong>{texts.tryIt}</strong> {text(note.question)}
        </p>
      </Fold>
      <Fold title={texts.limits}>
        <p>{text(note.limits)}</p>
      </Fold>
    </div>
  )
}
