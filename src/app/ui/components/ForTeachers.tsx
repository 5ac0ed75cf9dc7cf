// Folds away whatever is about Moodle, marking or a class, on a screen that students use too.
import type { ReactNode } from 'react'
import { FOR_TEACHERS } from '../i18n/forTeachers.ts'
import { useText } from '../i18n/messages.ts'
import css from './ForTeachers.module.css'

interface Props {
  /** True if the user came by a link that only teachers follow. */
  readonly startsOpen?: boolean
  readonly className?: string | undefined
  readonly children: ReactNode
}

export function ForTeachers({ startsOpen = false, className, children }: Props) {
  const text = useText()
  return (
    <details className={className} open={startsOpen}>
      <summary className={css.summary}>{text(FOR_TEACHERS)}</summary>
      {children}
    </details>
  )
}
