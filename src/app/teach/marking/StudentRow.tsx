import { memo, useEffect, useRef, useState } from 'react'
import { useShallow } from 'zustand/react/shallow'
import { type Adjustment, clearEntries, confirmOutdated } from '../../../marking/adjustment.ts'
import { changedAfterMarking, describeConflict } from '../../../marking/doubtTexts.ts'
import { writeFeedback } from '../../../marking/feedback.ts'
import { itemsOf } from '../../../marking/linkResult.ts'
import { type MoodleGrade, moodleGradeOf } from '../../../marking/moodleGrade.ts'
import { hasFeedback } from '../../../marking/moodleWorksheet.ts'
import { EXPLANATION, type Points } from '../../../marking/points.ts'
import type { Worksheet } from '../../../marking/reading/worksheet.ts'
import { describeOpenDoubts, describeOtherRows } from '../../../marking/remarks.ts'
import { type Score, scoreOf } from '../../../marking/score.ts'
import { listAttachments, ONLINE_TEXT, rowsOf, type Student } from '../../../marking/student.ts'
import { adjustmentOf, type StudentAdjustment } from '../../../marking/studentAdjustment.ts'
import type { Twins } from '../../../marking/twins.ts'
import { Icon } from '../../../view/icons.tsx'
import controls from '../../ui/components/controls.module.css'
import { TextWithCode } from '../../ui/components/TextWithCode.tsx'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import { AdjustmentForm, PointsField } from './AdjustmentForm.tsx'
import { GradeDetails } from './GradeDetails.tsx'
import { updateAdjustment, useMarking } from './markingStore.ts'
import css from './Results.module.css'
import { forgetReplay, isSameReplay, openReplay, type Replay, useReplay } from './replay.ts'
import { StatusBadge } from './StatusBadge.tsx'
import { markingTexts } from './texts.ts'
import { usePartTitle } from './usePartTitle.ts'

export function rowIdOf({ row }: Pick<Student, 'row'>): string {
  return `student-${row}`
}

interface Props {
  readonly student: Student
  readonly twins: Twins | undefined
  readonly challenges: readonly string[]
  /** Null while nothing is assigned, or the teacher's points are invalid. */
  readonly points: Points | null
  readonly worksheet: Worksheet | null
}

/** Memoised, so that typing in one row does not render the whole class again. */
export const StudentRow = memo(function StudentRow({ student, twins, challenges, points, worksheet }: Props) {
  const { language } = useMessages()
  const texts = useTexts(markingTexts)
  const items = useMarking((marking) => marking.items)
  const missingAsZero = useMarking((marking) => marking.missingAsZero)
  const adjustment = useAdjustment(student)
  const [isOpen, setOpen] = useState(false)
  const { row, name, explanation, links } = student
  const attachments = listAttachments(student)
  const score = points && scoreOf(student, points, missingAsZero, adjustment)
  const explanationPart = score?.parts.find((part) => part.id === EXPLANATION)
  const isAdjusted = score?.parts.some((part) => part.isAdjusted && part !== explanationPart)
  const grade =
    worksheet && score && moodleGradeOf(score, row, worksheet, (earlier) => earlier === adjustment.replacedGrade)
  const namesOf = (others: readonly Student[]) => others.map((other) => other.name || texts.rowNumber(other.row))
  const hasMoodleFeedback = worksheet !== null && hasFeedback(worksheet, row)
  return (
    <>
      <tr id={rowIdOf(student)} tabIndex={-1}>
        <StudentHeading student={student} />
        <td>
          {links.map((result, index) => (
            <LinkOutcome key={index} student={student} result={result} />
          ))}
          {twins?.solutions.map(({ item, others }, index) => (
            <p key={index} className={css.twins}>
              <span>{texts.sameSolution(namesOf(others))}</span>
              {links.length > 1 && <span>{` (${items.get(item)?.title[language] ?? item})`}</span>}
            </p>
          ))}
          <Flags student={student} items={challenges} adjustment={adjustment} score={score} />
          {score?.isOutdated && <OutdatedFlag student={student} outdated={adjustment.outdated} />}
        </td>
        <td className={css.explanation}>
          <span>{explanation}</span>
          {twins && twins.explanation.length > 0 && (
            <p className={css.twins}>{texts.sameExplanation(namesOf(twins.explanation))}</p>
          )}
          {attachments.length > 0 && <small>{texts.attachments(attachments)}</small>}
          {explanationPart && (
            <PointsField
              label={texts.writtenExplanation}
              student={student}
              part={explanationPart}
              adjustment={adjustment}
            />
          )}
        </td>
        <td className={css.number} data-label={texts.points}>
          {score &&
            (score.earned === null ? (
              <small>{score.needsMarking ? texts.markByHand : texts.answerMissing}</small>
            ) : (
              <span>{texts.outOf(score.earned, score.maximum)}</span>
            ))}
          {isAdjusted && <small>{texts.adjusted}</small>}
          {score?.comment && <small>{hasMoodleFeedback ? texts.commentNotUploaded : texts.commented}</small>}
          {score && (
            <button
              type="button"
              className={controls.link}
              aria-label={texts.adjustFor(name || texts.rowNumber(row))}
              aria-expanded={isOpen}
              onClick={() => setOpen(!isOpen)}
            >
              {texts.adjust}
            </button>
          )}
        </td>
        {worksheet && (
          <td className={css.number} data-label={texts.moodleGrade}>
            {grade && <GradeCell student={student} grade={grade} maximum={worksheet.maximumGrade} />}
          </td>
        )}
      </tr>
      {isOpen && score && (
        <tr className={css.formRow}>
          <td colSpan={worksheet ? 5 : 4}>
            <AdjustmentForm
              student={student}
              adjustment={adjustment}
              score={score}
              feedback={writeFeedback(student, score, items, language, grade)}
              hasMoodleFeedback={hasMoodleFeedback}
            />
          </td>
        </tr>
      )}
    </>
  )
})

/** Follows only the entries of this student, and of those who may be the same. */
function useAdjustment(student: Student): StudentAdjustment {
  const keys = [...rowsOf(student), ...(student.lookalikes ?? [])].flatMap((row) => row.keys)
  const own = useMarking(
    useShallow(({ adjustments }) =>
      Object.fromEntries(keys.flatMap((key) => (adjustments[key] ? [[key, adjustments[key]]] : []))),
    ),
  )
  return adjustmentOf(student, own)
}

export function StudentHeading({ student }: { readonly student: Pick<Student, 'row' | 'name' | 'id' | 'otherIds'> }) {
  const texts = useTexts(markingTexts)
  const { row, name, id, otherIds } = student
  const identifiers = [id, ...otherIds].filter((identifier) => identifier !== '' && identifier !== name)
  return (
    <th scope="row">
      <span>{name}</span>
      <small>{[texts.rowNumber(row), ...identifiers].join(' · ')}</small>
    </th>
  )
}

interface GradeCellProps extends Pick<Props, 'student'> {
  readonly grade: MoodleGrade
  readonly maximum: number
}

/** The grade that Moodle will have, and the choice to replace one that it has already. */
function GradeCell({ student, grade, maximum }: GradeCellProps) {
  const texts = useTexts(markingTexts)
  const { computed, earlier, isKept, isResubmitted } = grade
  if (computed === null) return <small>{texts.unchanged}</small>
  return (
    <>
      <span>{isKept && earlier ? texts.keptGrade(earlier) : texts.outOf(computed, maximum)}</span>
      {earlier && isResubmitted && <small>{texts.replacedGrade(earlier)}</small>}
      {earlier && !isResubmitted && (
        <label className={css.replace}>
          <input
            type="checkbox"
            autoComplete="off"
            aria-label={[texts.replaceGrade(computed), student.name || texts.rowNumber(student.row)].join(', ')}
            checked={!isKept}
            onChange={() =>
              updateAdjustment(student, ({ replacedGrade: _, ...keeping }) =>
                isKept ? { ...keeping, replacedGrade: earlier } : keeping,
              )
            }
          />
          <small>{texts.replaceGrade(computed)}</small>
        </label>
      )}
    </>
  )
}

interface FlagsProps extends Pick<Props, 'student'> {
  readonly items: readonly string[]
  readonly adjustment: StudentAdjustment
  readonly score: Score | null
}

/** The status of a draft or of late work, and the reasons to doubt the student's marks. */
function Flags({ student, items, adjustment, score }: FlagsProps) {
  const text = useText()
  const titleOf = usePartTitle()
  const doubts = describeOpenDoubts(student, items, score)
  const conflicts = Object.entries(adjustment.conflicts).map(([id, conflict]) =>
    describeConflict(titleOf(id), conflict),
  )
  return (
    <>
      {student.submissionStatus !== '' && (
        <p className={css.flag}>
          <Icon name="clock" size={16} />
          <span>{student.submissionStatus}</span>
        </p>
      )}
      {describeOtherRows(student, items, score).map((remark) => (
        <p key={remark.en} className={css.twins}>
          {text(remark)}
        </p>
      ))}
      {[...doubts, ...conflicts].map((why) => (
        <p key={why.en} className={css.flag}>
          <Icon name="warning" size={16} />
          <span>{text(why)}</span>
        </p>
      ))}
    </>
  )
}

/** Asks the teacher whether what they entered still holds for the student's new answer. */
function OutdatedFlag({ student, outdated }: Pick<Props, 'student'> & Pick<StudentAdjustment, 'outdated'>) {
  const text = useText()
  const texts = useTexts(markingTexts)

  function settle(change: (adjustment: Adjustment, row: Student) => Adjustment): void {
    // The button that was pressed is about to disappear.
    document.getElementById(rowIdOf(student))?.focus()
    updateAdjustment(student, change)
  }

  return (
    <p className={css.flag}>
      <Icon name="warning" size={16} />
      <span>
        <span>{text(changedAfterMarking)}</span>{' '}
        <button type="button" className={controls.link} onClick={() => settle(confirmOutdated)}>
          {texts.keepMarking}
        </button>
        {' · '}
        <button
          type="button"
          className={controls.link}
          onClick={() => settle((adjustment) => clearEntries(adjustment, outdated))}
        >
          {texts.clearMarking}
        </button>
      </span>
    </p>
  )
}

function LinkOutcome({ student, result }: Replay) {
  const text = useText()
  const texts = useTexts(markingTexts)
  const items = useMarking((marking) => marking.items)
  const title = itemsOf(result)
    .flatMap((id) => items.get(id) ?? [])
    .map((item) => text(item.title))
    .join(', ')
  const file = result.file === ONLINE_TEXT ? undefined : result.file
  const isStatedAsDoubt = student.doubts.some(({ why }) => why === result.why)
  const button = useRef<HTMLButtonElement>(null)
  useEffect(() => {
    if (!isSameReplay(useReplay.getState(), { student, result })) return
    button.current?.focus()
    button.current?.scrollIntoView({ block: 'center' })
    forgetReplay()
  }, [student, result])
  return (
    <div className={css.link}>
      <div>
        <StatusBadge result={result} /> <span>{[title, file].filter(Boolean).join(' · ')}</span>
        {result.why && !isStatedAsDoubt && (
          <small>
            <TextWithCode text={text(result.why)} />
          </small>
        )}
        {result.attempt && <small>{text(result.attempt)}</small>}
        {result.grade && <GradeDetails grade={result.grade} />}
      </div>
      {result.link !== null && (
        <button
          ref={button}
          type="button"
          className={controls.link}
          aria-label={[texts.replay, student.name || texts.rowNumber(student.row), title, file]
            .filter(Boolean)
            .join(', ')}
          onClick={() => openReplay({ student, result })}
        >
          {texts.replay}
        </button>
      )}
    </div>
  )
}
