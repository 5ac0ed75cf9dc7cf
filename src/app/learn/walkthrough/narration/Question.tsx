// Asks the user for a prediction. The answers are radio buttons.
import { stripMarkup } from '../../../../text/markup.ts'
import { useText } from '../../../ui/i18n/messages.ts'
import { TextWithTerms } from '../../glossary/TextWithTerms.tsx'
import type { ShownQuestion } from '../slide.ts'
import css from './Question.module.css'

interface Props {
  readonly patternId: string
  readonly shown: ShownQuestion
  /** The answers in the order shown, each with its index in the question. */
  readonly choices: readonly (readonly [number, ShownQuestion['question']['answers'][number]])[]
  readonly chosenIndex: number | undefined
  /** True if the screen takes the keys 1 to 4 and A to D. */
  readonly hasShortcuts?: boolean
  onChoose(index: number): void
}

export function Question({
  patternId,
  shown: { question, step, isOpen },
  choices,
  chosenIndex,
  hasShortcuts,
  onChoose,
}: Props) {
  const text = useText()
  return (
    <fieldset className={css.question} disabled={!isOpen}>
      <legend className={css.asks}>
        <TextWithTerms text={text(question.asks)} patternId={patternId} />
      </legend>
      <div className={css.cards}>
        {choices.map(([index, { says }], position) => (
          <label key={says.en} className={css.answer} data-chosen={chosenIndex === index}>
            <input
              type="radio"
              name={`step ${step}`}
              checked={chosenIndex === index}
              aria-keyshortcuts={hasShortcuts ? `${position + 1} ${'ABCD'[position]}` : undefined}
              onChange={() => onChoose(index)}
            />
            <span>{stripMarkup(text(says))}</span>
          </label>
        ))}
      </div>
    </fieldset>
  )
}
