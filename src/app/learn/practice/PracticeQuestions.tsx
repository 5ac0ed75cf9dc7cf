// Takes the learner through the cases of one kind of question: a question, its feedback, the run, and the next question.
import { useEffect, useRef } from 'react'
import type { Practice } from '../../../practice/findQuestion.ts'
import type { Mark } from '../../../practice/mark.ts'
import type { Question } from '../../../practice/question.ts'
import { lessonLink } from '../../../runs/links/lessonLink.ts'
import { PRACTICE_LINK } from '../../../session/navigation/router.ts'
import controls from '../../ui/components/controls.module.css'
import { StepHeading } from '../../ui/components/StepHeading.tsx'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { LoadingMessage } from '../../ui/lazy/LoadingMessage.tsx'
import { LessonFigure } from '../figure/LessonFigure.tsx'
import { LoadError } from '../lesson/LoadError.tsx'
import { markCase, remainingCases } from '../progress/practiceProgress.ts'
import { useProgress } from '../progress/progressStore.ts'
import { AnswerForm } from './AnswerForm.tsx'
import css from './Practice.module.css'
import { StatementView } from './StatementView.tsx'
import { PRACTICE_TITLE, practiceTexts } from './texts.ts'
import { useAttempt } from './useAttempt.ts'

interface Props {
  readonly practice: Practice
  /** The id of the browser's history entry. */
  readonly entryId: number
  readonly firstCaseId: string | undefined
}

export function PracticeQuestions({ practice, entryId, firstCaseId }: Props) {
  const text = useText()
  const texts = useTexts(practiceTexts)
  const { card } = practice
  const { attempt, retry, update, repeatCase, nextCase } = useAttempt(practice, entryId, firstCaseId)
  const isComplete = useProgress(({ progress }) => remainingCases(card, progress).length === 0)
  if (retry) return <LoadError message={texts.failed} retry={retry} />
  if (!attempt) return <LoadingMessage />
  const { number, question, entries, mark } = attempt
  const { run, options, description } = question.replay
  const caseIndex = card.cases.findIndex(({ id }) => id === question.caseId)
  const caseTitle = mark && card.cases[caseIndex]?.title
  const trail = [text(card.title), texts.caseNumber(caseIndex + 1, card.cases.length)]

  function check(given: Mark): void {
    markCase(card, question.caseId, given.isRight)
    update({ number, question, entries, mark: given })
  }

  return (
    <div key={number}>
      <p className={css.trail}>
        <a href={PRACTICE_LINK}>{text(PRACTICE_TITLE)}</a> · <span>{trail.join(' · ')}</span>
      </p>
      <StepHeading as="h1" className={css.prompt}>
        {text(question.prompt)}
      </StepHeading>
      <StatementView question={question} isChecked={mark !== null} />
      <AnswerForm attempt={attempt} onChange={(changed) => update({ ...attempt, entries: changed })} onCheck={check} />
      {mark && (
        <>
          <Feedback question={question} mark={mark} />
          <p className={css.note}>
            {caseTitle && <b>{`${text(caseTitle)}. `}</b>}
            <span>{text(description)}</span>
          </p>
          <LessonFigure patternId={card.pattern} spec={`?${options}`} run={run} description={text(description)} />
          <div className={css.actions}>
            <button type="button" className={mark.isRight ? controls.button : controls.primary} onClick={repeatCase}>
              {texts.another}
            </button>
            <button type="button" className={mark.isRight ? controls.primary : controls.button} onClick={nextCase}>
              {texts.next}
            </button>
            {isComplete && (
              <p>
                {texts.allRight} <a href={lessonLink(card.pattern)}>{texts.backToLesson}</a>
              </p>
            )}
          </div>
        </>
      )}
    </div>
  )
}

export function Feedback({ question, mark }: { readonly question: Question; readonly mark: Mark }) {
  const text = useText()
  const texts = useTexts(practiceTexts)
  const section = useRef<HTMLElement>(null)
  useEffect(() => section.current?.focus(), [])
  const verdict = mark.isRight ? texts.right : texts.wrong
  return (
    <section ref={section} className={css.feedback} tabIndex={-1} aria-labelledby="verdict">
      <h2 id="verdict" data-right={mark.isRight}>
        {mark.mistake ? `${verdict} ${text(mark.mistake.correction)}` : verdict}
      </h2>
      <ol>
        {question.working.map((step) => (
          <li key={step.en}>{text(step)}</li>
        ))}
      </ol>
    </section>
  )
}
