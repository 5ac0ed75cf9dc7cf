// The question again, with a card for the learner's answer and one for the correct answer.
// Without a prediction there is nothing to praise or correct, so the answer's card is neutral.
import type { AnswerOutcome } from '../../../../runs/walkthroughs/evaluateStep.ts'
import type { LocalizedText } from '../../../../text/localizedText.ts'
import { stripMarkup } from '../../../../text/markup.ts'
import { Icon } from '../../../../view/icons.tsx'
import { useMessages, useText } from '../../../ui/i18n/messages.ts'
import { TextWithTerms } from '../../glossary/TextWithTerms.tsx'
import css from './Question.module.css'

interface Props {
  readonly patternId: string
  readonly asks: LocalizedText
  readonly outcomes: readonly AnswerOutcome[]
  readonly chosenIndex: number | undefined
}

export function Verdict({ patternId, asks, outcomes, chosenIndex }: Props) {
  const { walkthrough: texts } = useMessages()
  const text = useText()
  const chosen = outcomes[chosenIndex ?? -1]
  // An open-ended question has no right or wrong answer, so all of its answers are explained.
  const isOpenEnded = outcomes.every(({ right }) => right === null)
  const others = outcomes.filter((outcome) => outcome !== chosen && (isOpenEnded || outcome.right))
  const labelOf = (outcome: AnswerOutcome) => {
    if (!chosen) return outcome.right ? texts.answer : ''
    if (outcome === chosen) return outcome.right ? texts.yourCorrectAnswer : texts.yourAnswer
    return outcome.right ? texts.correctAnswer : ''
  }
  return (
    <div role="status">
      <p className={css.asks}>
        <TextWithTerms text={text(asks)} patternId={patternId} />
      </p>
      <ul className={css.cards}>
        {(chosen ? [chosen, ...others] : others).map((outcome) => (
          <li key={outcome.text.en} className={css.outcome} data-correct={chosen && outcome.right}>
            {chosen && outcome.right !== null && <Icon name={outcome.right ? 'check' : 'cross'} size={20} />}
            <div>
              <p className={css.outcomeAnswer}>
                <span>{labelOf(outcome)}</span> <span>{stripMarkup(text(outcome.text))}</span>
              </p>
              <p>
                <TextWithTerms text={text(outcome.why)} patternId={patternId} />
              </p>
            </div>
          </li>
        ))}
      </ul>
    </div>
  )
}
