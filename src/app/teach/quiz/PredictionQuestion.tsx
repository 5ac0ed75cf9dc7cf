// A story's question in a quiz: its premise, its choices and the drawing if it needs one, and then the verdict and what happens.
import { type FormEvent, useEffect, useRef, useState } from 'react'
import { recordRun } from '../../../session/clips/recordRun.ts'
import { randomStream, shuffle } from '../../../sim/random.ts'
import { TextWithTerms } from '../../learn/glossary/TextWithTerms.tsx'
import { practiceTexts } from '../../learn/practice/texts.ts'
import { Question } from '../../learn/walkthrough/narration/Question.tsx'
import { Verdict } from '../../learn/walkthrough/narration/Verdict.tsx'
import controls from '../../ui/components/controls.module.css'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { subjectOfStep } from '../stills/still.ts'
import { Prepared } from './Prepared.tsx'
import { type Prediction, preparePrediction } from './preparePrediction.ts'
import css from './Quiz.module.css'
import type { PredictionItem } from './questionPool.ts'
import { StillFigure } from './StillFigure.tsx'
import { selfTestTexts } from './texts.ts'

interface Props {
  readonly item: PredictionItem
  /** Shuffles the answers. Null keeps the story's order, which often has a meaning. */
  readonly seed: number | null
  onCheck(isRight: boolean): void
}

export function PredictionQuestion(props: Props) {
  return (
    <Prepared prepare={() => preparePrediction(props.item, recordRun)}>
      {(prediction) => <Asked {...props} prediction={prediction} />}
    </Prepared>
  )
}

function Asked({ item, seed, prediction, onCheck }: Props & { readonly prediction: Prediction }) {
  const text = useText()
  const texts = useTexts(selfTestTexts)
  const { check } = useTexts(practiceTexts)
  const { question, step, walkthrough, part } = item
  const { asking, outcomes } = prediction
  const [chosenIndex, setChosenIndex] = useState<number>()
  const [hasSubmitted, setSubmitted] = useState(false)
  const [isChecked, setChecked] = useState(false)
  const entries = [...question.answers.entries()]
  const choices = seed === null ? entries : shuffle(randomStream(seed, item.key), entries)

  function submit(event: FormEvent): void {
    event.preventDefault()
    setSubmitted(true)
    if (chosenIndex === undefined) return
    setChecked(true)
    onCheck(outcomes[chosenIndex]?.right === true)
  }

  return (
    <>
      <p className={css.caption}>
        <TextWithTerms text={text(asking.premise)} patternId={part.pattern} />
      </p>
      {isChecked ? (
        <Revealed item={item} prediction={prediction} chosenIndex={chosenIndex} />
      ) : (
        <form className={css.answers} onSubmit={submit}>
          <Question
            patternId={part.pattern}
            shown={{ question, step, isOpen: true, outcomes: null }}
            choices={choices}
            chosenIndex={chosenIndex}
            onChoose={setChosenIndex}
          />
          {question.needsPicture && <StillFigure subject={subjectOfStep(walkthrough, asking)} />}
          <div className={css.actions}>
            <button type="submit" className={controls.primary}>
              {check}
            </button>
            {hasSubmitted && chosenIndex === undefined && (
              <span role="alert" className={controls.error}>
                {texts.chooseFirst}
              </span>
            )}
          </div>
        </form>
      )}
    </>
  )
}

interface RevealedProps {
  readonly item: PredictionItem
  readonly prediction: Prediction
  readonly chosenIndex: number | undefined
}

function Revealed({ item: { part, question, walkthrough }, prediction, chosenIndex }: RevealedProps) {
  const text = useText()
  const { right, wrong } = useTexts(practiceTexts)
  const texts = useTexts(selfTestTexts)
  const { revealing, outcomes } = prediction
  const section = useRef<HTMLElement>(null)
  useEffect(() => section.current?.focus(), [])
  return (
    <>
      <section
        ref={section}
        className={css.answers}
        tabIndex={-1}
        aria-label={outcomes[chosenIndex ?? -1]?.right ? right : wrong}
      >
        <Verdict patternId={part.pattern} asks={question.asks} outcomes={outcomes} chosenIndex={chosenIndex} />
      </section>
      <details className={css.whatHappens}>
        <summary>{texts.whatHappens}</summary>
        <p className={css.caption}>
          <TextWithTerms text={text(revealing.caption)} patternId={part.pattern} />
        </p>
        <StillFigure subject={subjectOfStep(walkthrough, revealing)} />
      </details>
    </>
  )
}
