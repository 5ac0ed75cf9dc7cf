import type { ReactNode } from 'react'
import type { LoadedExercise } from '../../../exercises/exercise.ts'
import type { CheckFailure } from '../../../runs/grading/answer.ts'
import { EXCUSED, NO_ERRORS, NOT_CONFIRMED, type RequirementResult } from '../../../runs/grading/mark.ts'
import { findLeadingCheck, isSameReason, SAME_REASON } from '../../../runs/grading/shownFailure.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { VerdictIcon } from '../../lab/claims/VerdictIcon.tsx'
import controls from '../../ui/components/controls.module.css'
import { TextWithCode } from '../../ui/components/TextWithCode.tsx'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import css from './Checklist.module.css'
import { useChecks } from './checkStore.ts'
import { showFailure } from './showCheck.ts'
import { exerciseTexts } from './texts.ts'

export function RequirementList({
  exercise,
  label,
  results,
  children,
}: {
  readonly exercise: LoadedExercise
  readonly label: string
  readonly results: readonly RequirementResult[]
  /** Items to list before the requirements. */
  readonly children?: ReactNode
}) {
  const leading = useChecks(({ checks }) => findLeadingCheck(exercise, checks)?.failure)
  if (results.length === 0) return null
  const sorted = results.toSorted((a, b) => urgencyOf(a, leading) - urgencyOf(b, leading))
  return (
    <ol aria-label={label}>
      {children}
      {sorted.map((result) => (
        <RequirementItem
          key={result.requirement.id}
          result={result}
          isRepeat={sorted.find((other) => isSameReason(other.failure, result.failure)) !== result}
        />
      ))}
    </ol>
  )
}

/** What must be fixed comes first: an error, then broken requirements, then unconfirmed ones. */
function urgencyOf({ requirement, met, failure, excused }: RequirementResult, leading?: CheckFailure | null): number {
  if (met) return excused ? 4 : 5
  if (!failure) return 3
  if (requirement === NO_ERRORS) return 0
  return failure.claim === leading?.claim ? 1 : 2
}

interface ItemProps {
  readonly result: RequirementResult
  /** True if an earlier item has the same reason. */
  readonly isRepeat: boolean
}

/** A failure starts with what went wrong. The rule that it breaks comes second. */
function RequirementItem({ result: { requirement, met, failure, excused }, isRepeat }: ItemProps) {
  const text = useText()
  const texts = useTexts(exerciseTexts)
  const verdict = failure ? 'violated' : excused ? 'excused' : met ? 'held' : 'notExercised'
  const leadsWithReason = failure && !isRepeat
  return (
    <li>
      <VerdictIcon kind={verdict === 'excused' ? 'suspended' : verdict} promised />
      <div>
        <span className="visually-hidden">
          <span>{texts.requirementVerdicts[verdict]}</span>{' '}
        </span>
        {leadsWithReason && <Reason failure={failure} isLeading />}
        <p className={leadsWithReason ? css.rule : undefined}>
          <TextWithCode text={text(requirement.text)} />{' '}
          {requirement.points > 0 && (
            <span className={css.points}>{texts.points(met ? requirement.points : 0, requirement.points)}</span>
          )}
        </p>
        {failure && isRepeat && <Reason failure={failure} says={SAME_REASON} />}
        {excused && <Reason failure={excused} says={EXCUSED} />}
        {verdict === 'notExercised' && !isRepeat && <p className={css.reason}>{text(NOT_CONFIRMED)}</p>}
      </div>
    </li>
  )
}

/** Offers the run of a failure. `says` is null if the requirements already explain it. */
export function Reason({
  failure,
  says = failure.why,
  isLeading = false,
}: {
  readonly failure: CheckFailure
  readonly says?: LocalizedText | null
  readonly isLeading?: boolean
}) {
  const text = useText()
  const texts = useTexts(exerciseTexts)
  return (
    <p className={isLeading ? css.title : css.reason}>
      {says && <TextWithCode text={text(says)} />}{' '}
      <button type="button" className={controls.link} onClick={() => void showFailure(failure)}>
        {texts.showFailure}
      </button>
    </p>
  )
}
