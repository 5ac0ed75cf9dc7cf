// The note of the interview template that the open design came from, if any.
import type { Design } from '../../../designer/design.ts'
import { findInterviewTemplate } from '../../../designer/templates/templates.ts'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { Fold } from './fields/Fold.tsx'
import css from './TemplateNote.module.css'

const en = {
  aboutTemplate: 'About this template',
  tryIt: 'Look in Weak points:',
  limits: 'Limits of the simulation',
}

const fr: typeof en = {
  aboutTemplate: 'À propos de ce modèle',
  tryIt: 'À chercher dans Points faibles\u202f:',
  limits: 'Limites de la simulation',
}

export function TemplateNote({ design }: { readonly design: Design }) {
  const texts = useTexts({ en, fr })
  const text = useText()
  const note = findInterviewTemplate(design)?.note
  if (!note) return null
  return (
    <div className={css.note}>
      <Fold title={texts.aboutTemplate} startsOpen>
        <p>{text(note.choices)}</p>
        <p>
          <strong>{texts.tryIt}</strong> <span>{text(note.question)}</span>
        </p>
      </Fold>
      <Fold title={texts.limits}>
        <p>{text(note.limits)}</p>
      </Fold>
    </div>
  )
}
