// Shows a walkthrough's question in large type with numbered answers, so that a class can vote by a show of hands.
// Marks the correct answer once the run has revealed it.
import { stripMarkup } from '../../../text/markup.ts'
import { Icon } from '../../../view/icons.tsx'
import type { ShownQuestion } from '../../learn/walkthrough/slide.ts'
import { recordAnswer } from '../../learn/walkthrough/walkthroughStore.ts'
import { useMessages, useText } from '../../ui/i18n/messages.ts'
import { answerNumeral } from '../answerNumeral.ts'
import css from './ShowOfHands.module.css'

interface Props {
  readonly shown: ShownQuestion
  readonly chosenIndex: number | undefined
}

export function ShowOfHands({ shown: { question, step, isOpen, outcomes }, chosenIndex }: Props) {
  const m = useMessages()
  const text = useText()
  const asks = stripMarkup(text(question.asks))
  const answers = question.answers.map(({ says, short = says }) => stripMarkup(text(short)))
  const isLong = [asks, ...answers].join('').length > MAX_FULL_SIZE_CHARACTERS
  return (
    <fieldset className={css.question} disabled={!isOpen} data-long={isLong}>
      <legend>{asks}</legend>
      {answers.map((answer, index) => {
        const isCorrect = outcomes?.[index]?.right ?? null
        return (
          <label key={answer} data-chosen={chosenIndex === index} data-correct={isCorrect}>
            <input
              type="radio"
              className="visually-hidden"
              name={`answer ${step}`}
              checked={chosenIndex === index}
              aria-keyshortcuts={String(index + 1)}
              onChange={() => recordAnswer(step, index)}
            />
            <b aria-hidden="true">
              <span>{answerNumeral(index)}</span>
              {isCorrect !== null && <Icon name={isCorrect ? 'check' : 'cross'} size={32} />}
            </b>
            <span>{answer}</span>
            {isCorrect && <span className="visually-hidden">{m.projector.correctAnswer}</span>}
          </label>
        )
      })}
    </fieldset>
  )
}

/** A question and its answers that are longer than this are set in smaller type, so that they fit in their column. */
const MAX_FULL_SIZE_CHARACTERS = 230
