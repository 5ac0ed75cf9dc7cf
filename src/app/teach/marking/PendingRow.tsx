// The row of a student who is not marked yet, with what the teacher entered for them earlier.
import { memo } from 'react'
import type { Adjustment } from '../../../marking/adjustment.ts'
import type { Submission } from '../../../marking/reading/submission.ts'
import { Icon } from '../../../view/icons.tsx'
import { useTexts } from '../../ui/i18n/messages.ts'
import { EntryList } from './EntryList.tsx'
import css from './Results.module.css'
import { StudentHeading } from './StudentRow.tsx'
import { markingTexts } from './texts.ts'

interface Props {
  readonly submission: Submission
  readonly adjustment: Adjustment
  readonly hasGradeColumn: boolean
}

/** The entries cannot be edited yet, because each one records the answer that it was made for. */
export const PendingRow = memo(function PendingRow({ submission, adjustment, hasGradeColumn }: Props) {
  const texts = useTexts(markingTexts)
  return (
    <tr>
      <StudentHeading student={submission} />
      <td>
        <span className={css.badge}>
          <Icon name="clock" size={14} />
          {texts.pending}
        </span>
        <EntryList adjustment={adjustment} />
      </td>
      <td className={css.explanation}>{submission.explanation}</td>
      <td />
      {hasGradeColumn && <td />}
    </tr>
  )
})
