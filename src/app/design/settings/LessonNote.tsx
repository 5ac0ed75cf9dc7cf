import { lessonLink } from '../../../runs/links/lessonLink.ts'
import { Icon } from '../../../view/icons.tsx'
import controls from '../../ui/components/controls.module.css'
import { useTexts } from '../../ui/i18n/messages.ts'
import css from './Settings.module.css'
import { settingsTexts } from './texts.ts'

interface Props {
  readonly subject: string
  readonly lesson: string
}

export function LessonLink({ subject, lesson }: Props) {
  const label = useTexts(settingsTexts).lesson(subject)
  return (
    <a className={controls.icon} href={lessonLink(lesson)} title={label} aria-label={label}>
      <Icon name="help" size={16} />
    </a>
  )
}

/** A line of help, with a link to the lesson on the same idea. */
export function LessonNote({ help, ...link }: Props & { readonly help: string }) {
  return (
    <div className={css.header}>
      <p className={css.note}>{help}</p>
      <LessonLink {...link} />
    </div>
  )
}
