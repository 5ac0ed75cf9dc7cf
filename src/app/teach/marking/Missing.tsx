// Lists the students who lack an answer, beside whatever else they handed in, and offers to count those answers as 0.
import { useId } from 'react'
import { listOtherWork } from '../../../marking/missing.ts'
import type { Score } from '../../../marking/score.ts'
import type { Student } from '../../../marking/student.ts'
import { missingAnswers, noOtherWork } from '../../../marking/texts.ts'
import { Checkbox } from '../../ui/components/Checkbox.tsx'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import css from './MarkingPage.module.css'
import { countMissingAsZero, useMarking } from './markingStore.ts'
import { RowButton } from './RowButton.tsx'
import { markingTexts } from './texts.ts'
import { usePartTitle } from './usePartTitle.ts'

interface Props {
  /** One row for each student. */
  readonly scored: readonly { readonly student: Student; readonly score: Score }[]
}

export function Missing({ scored }: Props) {
  const { language } = useMessages()
  const text = useText()
  const texts = useTexts(markingTexts)
  const titleOf = usePartTitle()
  const missingAsZero = useMarking((marking) => marking.missingAsZero)
  const headingId = useId()
  const lacking = scored
    .map(({ student, score }) => ({ student, parts: score.parts.filter(({ isMissing }) => isMissing) }))
    .filter(({ parts }) => parts.length > 0)
    .map((entry) => ({ ...entry, work: listOtherWork(entry.student, language) }))
    // What needs reading comes first.
    .sort((a, b) => Math.sign(b.work.length) - Math.sign(a.work.length))
  if (lacking.length === 0) return null
  return (
    <section className={css.missing} data-settled={missingAsZero} aria-labelledby={headingId}>
      <div>
        <strong id={headingId}>{text(missingAnswers(lacking.flatMap(({ parts }) => parts).length))}</strong>
        <Checkbox
          className={css.inline}
          label={texts.missingAsZero}
          isChecked={missingAsZero}
          onChange={countMissingAsZero}
        />
      </div>
      <ul>
        {lacking.map(({ student, parts, work }) => (
          <li key={student.row}>
            <RowButton student={student} />
            <span>{parts.map(({ id }) => titleOf(id)).join(', ')}</span>
            {work.length > 0 ? (
              <span>{texts.otherWork(work)}</span>
            ) : (
              <span className={css.hint}>{text(noOtherWork)}</span>
            )}
          </li>
        ))}
      </ul>
    </section>
  )
}
