import type { ReactNode } from 'react'
import type { CheckFailure } from '../../../runs/grading/answer.ts'
import { NO_ERRORS, NOT_CONFIRMED, type RequirementResult } from '../../../runs/grading/mark.ts'
import { VerdictIcon } from '../../lab/claims/VerdictIcon.tsx'
import controls from '../../ui/components/controls.module.css'
import { TextWithCode } from '../../ui/components/TextWithCode.tsx'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import css from './Checklist.module.css'
import { showFailure } from './showCheck.ts'
import { exerciseTexts } from './texts.ts'

export function RequirementList({
  label,
  results,
  children,
}: {
  readonly label: string
  readonly results: readonly RequirementResult[]
  /** Items to list before the requirements. */
  readonly children?: ReactNode
}) {
  if (results.length === 0) return null
  return (
    <ol aria-label={label}>
      {children}
      {results.toSorted(byUrgency).map((result) => (
        <RequirementItem key={result.requirement.id} result={result} />
      ))}
    </ol>
  )
}

/** The panel is short, so what must be fixed comes first: an error, then broken requirements, then unconfirmed ones. */
function byUrgency(a: RequirementResult, b: RequirementResult): number {
  const rank = ({ requirement, met, failure }: RequirementResult) => {
    if (met) return 3
    if (!failure) return 2
    return requirement === NO_ERRORS ? 0 : 1
  }
  return rank(a) - rank(b)
}

function RequirementItem({ result: { requirement, met, failure } }: { readonly result: RequirementResult }) {
  const text = useText()
  const texts = useTexts(exerciseTexts)
  const verdict = met ? 'held' : failure ? 'violated' : 'notExercised'
  return (
    <li>
      <VerdictIcon kind={verdict} promised />
      <div>
        <p className={met ? undefined : css.title}>
          <span className="visually-hidden">{texts.requirementVerdicts[verdict]}</span>{' '}
          <TextWithCode text={text(requirement.text)} />{' '}
          {requirement.points > 0 && (
            <span className={css.points}>{texts.points(met ? requirement.points : 0, requirement.points)}</span>
          )}
        </p>
        {failure && <Reason failure={failure} />}
        {verdict === 'notExercised' && <p className={css.reason}>{text(NOT_CONFIRMED)}</p>}
      </div>
    </li>
  )
}

export function Reason({ failure }: { readonly failure: CheckFailure }) {
  const text = useText()
  const texts = useTexts(exerciseTexts)
  return (
    <p className={css.reason}>
      <TextWithCode text={text(failure.why)} />{' '}
      <button type="button" className={controls.link} onClick={() => void showFailure(failure)}>
        {texts.showFailure}
      </button>
    </p>
  )
}
