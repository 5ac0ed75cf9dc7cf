// Names the students whom the teacher has to mark, and leads to their rows.
import { Fragment } from 'react'
import type { Student } from '../../../marking/student.ts'
import { Icon } from '../../../view/icons.tsx'
import { useTexts } from '../../ui/i18n/messages.ts'
import page from './MarkingPage.module.css'
import { RowButton } from './RowButton.tsx'
import { markingTexts } from './texts.ts'

/** The next names appear as these students get their grades. */
const MAX_NAMES = 6

export function Undecided({ students }: { readonly students: readonly Student[] }) {
  const texts = useTexts(markingTexts)
  return (
    <p className={page.message}>
      <Icon name="warning" size={18} />
      <span>
        <span>{texts.undecided(students.length)}</span>
        {students.slice(0, MAX_NAMES).map((student, index) => (
          <Fragment key={student.row}>
            <span>{index === 0 ? ' ' : ', '}</span>
            <RowButton student={student} />
          </Fragment>
        ))}
        {students.length > MAX_NAMES && <span>{', …'}</span>}
      </span>
    </p>
  )
}
