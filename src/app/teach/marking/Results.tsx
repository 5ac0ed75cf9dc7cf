// The table of results, and the files that can be downloaded from it.
import { useId, useMemo, useRef } from 'react'
import { storedAdjustmentOf } from '../../../marking/adjustment.ts'
import { writeFeedback } from '../../../marking/feedback.ts'
import type { Marks } from '../../../marking/marks.ts'
import { marksAsCsv, namesAndMarksAsCsv } from '../../../marking/marksAsCsv.ts'
import { moodleGradeOf } from '../../../marking/moodleGrade.ts'
import { feedbackUpload, gradesUpload } from '../../../marking/moodleWorksheet.ts'
import { totalPoints } from '../../../marking/points.ts'
import type { ClassFile } from '../../../marking/reading/classFile.ts'
import { findWorksheet } from '../../../marking/reading/worksheet.ts'
import { scoreOf } from '../../../marking/score.ts'
import { isFirstRow } from '../../../marking/student.ts'
import { adjustmentOf } from '../../../marking/studentAdjustment.ts'
import { HEADINGS, noFeedbackColumn, noPoints } from '../../../marking/texts.ts'
import { findTwins } from '../../../marking/twins.ts'
import { Icon } from '../../../view/icons.tsx'
import { pageUrl } from '../../lab/share/pageUrl.ts'
import { saveFile } from '../../ui/browser/saveFile.ts'
import controls from '../../ui/components/controls.module.css'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import page from './MarkingPage.module.css'
import { Missing } from './Missing.tsx'
import { checkUnjudgedAgain, pointsOf, useMarking } from './markingStore.ts'
import { PendingRow } from './PendingRow.tsx'
import css from './Results.module.css'
import { StudentRow } from './StudentRow.tsx'
import { markingTexts } from './texts.ts'
import { Undecided } from './Undecided.tsx'
import { Unjudged } from './Unjudged.tsx'

export function Results({ file, marks }: { readonly file: ClassFile; readonly marks: Marks }) {
  const text = useText()
  const texts = useTexts(markingTexts)
  const headingId = useId()
  const heading = useRef<HTMLHeadingElement>(null)
  // Nothing can be downloaded before then, because a partial file would pass for a final one.
  const isComplete = useMarking((marking) => marking.phase === null)
  const typedPoints = useMarking((marking) => marking.typedPoints)
  const adjustments = useMarking((marking) => marking.adjustments)
  const missingAsZero = useMarking((marking) => marking.missingAsZero)
  const items = useMarking((marking) => marking.items)
  const { language } = useMessages()
  const isAssigned = marks.challenges.length > 0
  const points = useMemo(
    () => (marks.challenges.length > 0 ? pointsOf(marks.challenges, typedPoints) : null),
    [marks.challenges, typedPoints],
  )
  const twins = useMemo(() => findTwins(marks), [marks])
  const found = useMemo(() => findWorksheet(file), [file])
  const worksheet = found && !('why' in found) ? found : null
  const isWorthless = isComplete && points !== null && totalPoints(points) === 0
  const obstacle = found && ('why' in found ? found.why : isWorthless && noPoints)

  const scored = marks.students.flatMap((student) => {
    if (!isComplete || !points || isWorthless) return []
    const adjustment = adjustmentOf(student, adjustments)
    const score = scoreOf(student, points, missingAsZero, adjustment)
    return { row: student.row, name: student.name || texts.rowNumber(student.row), student, adjustment, score }
  })
  const outcomes = scored.flatMap(({ row, name, student, adjustment, score }) => {
    if (!worksheet) return []
    const grade = moodleGradeOf(score, row, worksheet, (earlier) => earlier === adjustment.replacedGrade)
    return { row, name, grade, feedback: writeFeedback(student, score, items, language, grade) }
  })
  const grades = worksheet && outcomes.length > 0 ? gradesUpload(worksheet, outcomes) : null
  const feedback = worksheet && grades && worksheet.feedbackIndex >= 0 ? feedbackUpload(worksheet, outcomes) : null
  const [gradesSummary, ...conflicts] = grades?.summary ?? []
  const people = scored.filter(({ student }) => isFirstRow(student))
  const undecided = people.filter(({ score }) => score.needsMarking)
  const decisions = points && isComplete && { points, missingAsZero, adjustments }
  const students = new Map(marks.students.map((student) => [student.row, student]))

  function checkAgain(): void {
    // The button that was pressed is about to disappear.
    heading.current?.focus()
    checkUnjudgedAgain()
  }

  return (
    <section className={css.results} aria-labelledby={headingId}>
      <div className={css.header}>
        <h2 ref={heading} id={headingId} tabIndex={-1}>
          {texts.results}
        </h2>
        <DownloadButton
          label={texts.downloadMarks}
          fileName={texts.marksFileName}
          build={decisions ? () => namesAndMarksAsCsv(marks.students, language, decisions) : null}
        />
        <DownloadButton
          label={texts.downloadResults}
          fileName={texts.resultsFileName}
          build={decisions ? () => marksAsCsv(marks, language, decisions, pageUrl('')) : null}
        />
        {worksheet && worksheet.feedbackIndex >= 0 && (
          <DownloadButton
            label={texts.downloadFeedback}
            fileName={texts.feedbackFileName}
            build={feedback && feedback.count > 0 ? feedback.toCsv : null}
          />
        )}
        {worksheet && (
          <DownloadButton
            isPrimary
            label={texts.downloadWorksheet}
            fileName={texts.worksheetFileName}
            build={grades ? grades.toCsv : null}
          />
        )}
      </div>
      {!isComplete && <p className={page.hint}>{texts.incomplete}</p>}
      {!isAssigned && <p className={page.message}>{texts.nothingAssigned}</p>}
      {gradesSummary && (
        <p className={page.hint}>{[gradesSummary, ...(feedback?.summary ?? [noFeedbackColumn])].map(text).join(' ')}</p>
      )}
      {conflicts.map((conflict) => (
        <p key={conflict.en} className={page.message}>
          <Icon name="warning" size={18} />
          <span>{text(conflict)}</span>
        </p>
      ))}
      {obstacle && (
        <p className={page.message}>
          <Icon name="warning" size={18} />
          <span>{text(obstacle)}</span>
        </p>
      )}
      <Missing scored={people} />
      {isComplete && <Unjudged students={marks.students} onCheck={checkAgain} />}
      {undecided.length > 0 && <Undecided students={undecided.map(({ student }) => student)} />}
      {twins.size > 0 && <p className={page.hint}>{texts.twinsHelp}</p>}
      <table className={css.table} aria-labelledby={headingId}>
        <thead>
          <tr>
            <th scope="col">{texts.student}</th>
            <th scope="col">{text(HEADINGS.links)}</th>
            <th scope="col">{text(HEADINGS.explanation)}</th>
            <th scope="col" className={css.number}>
              {texts.points}
            </th>
            {worksheet && (
              <th scope="col" className={css.number}>
                {texts.moodleGrade}
              </th>
            )}
          </tr>
        </thead>
        <tbody>
          {file.submissions.map((submission) => {
            const student = students.get(submission.row)
            return student ? (
              <StudentRow
                key={submission.row}
                student={student}
                twins={twins.get(student.row)}
                challenges={marks.challenges}
                points={points}
                worksheet={worksheet}
              />
            ) : (
              <PendingRow
                key={submission.row}
                submission={submission}
                adjustment={storedAdjustmentOf(submission, adjustments)}
                hasGradeColumn={worksheet !== null}
              />
            )
          })}
        </tbody>
      </table>
    </section>
  )
}

interface DownloadButtonProps {
  readonly label: string
  readonly fileName: string
  readonly isPrimary?: boolean
  /** Returns the CSV text. The button is disabled if this is null. */
  readonly build: (() => string) | null
}

function DownloadButton({ label, fileName, isPrimary = false, build }: DownloadButtonProps) {
  return (
    <button
      type="button"
      className={isPrimary && build ? controls.primary : controls.button}
      disabled={!build}
      onClick={() => build && saveFile(fileName, new Blob([build()], { type: 'text/csv' }))}
    >
      <Icon name="save" size={16} />
      <span>{label}</span>
    </button>
  )
}
