// An exercise's task, guarantee and requirements, and its hints, which are revealed one at a time.
import { create } from 'zustand'
import type { LoadedExercise } from '../../../exercises/exercise.ts'
import { CAP_RULE, GUARANTEE_TITLE } from '../../../runs/grading/cap.ts'
import { lessonLink } from '../../../runs/links/lessonLink.ts'
import controls from '../../ui/components/controls.module.css'
import { TextWithCode } from '../../ui/components/TextWithCode.tsx'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { ContinueOffer } from './ContinueOffer.tsx'
import css from './Exercise.module.css'
import { exerciseTexts } from './texts.ts'

/** The number of hints revealed so far, by exercise. */
const useHintCounts = create<Readonly<Record<string, number>>>()(() => ({}))

export function Task({ exercise }: { readonly exercise: LoadedExercise }) {
  const { id, task, guarantee, requirements, hints, lesson } = exercise
  const text = useText()
  const texts = useTexts(exerciseTexts)
  const hintCount = useHintCounts((counts) => counts[id] ?? 0)
  const hasMoreHints = hintCount < hints.length
  return (
    <div className={css.prose}>
      <ContinueOffer exercise={exercise} />
      {task.map((paragraph) => (
        <p key={paragraph.en}>
          <TextWithCode text={text(paragraph)} />
        </p>
      ))}
      {lesson && (
        <p>
          <a href={lessonLink(lesson.id)}>{text(lesson.says)}</a>
        </p>
      )}
      <h3>{text(GUARANTEE_TITLE)}</h3>
      <p>{`${text(guarantee.text)} ${text(CAP_RULE)}`}</p>
      <h3>{texts.requirements}</h3>
      <ul>
        {requirements.map((requirement) => (
          <li key={requirement.id}>
            <TextWithCode text={text(requirement.text)} />
          </li>
        ))}
      </ul>
      <h3>{texts.hints}</h3>
      <ol aria-live="polite">
        {hints.slice(0, hintCount).map((hint) => (
          <li key={hint.en}>
            <TextWithCode text={text(hint)} />
          </li>
        ))}
      </ol>
      {/* The button stays when the hints run out, so that it does not lose the focus. */}
      <button
        type="button"
        className={controls.button}
        aria-disabled={!hasMoreHints}
        onClick={() => hasMoreHints && useHintCounts.setState({ [id]: hintCount + 1 })}
      >
        {hasMoreHints ? texts.showHint(hintCount + 1, hints.length) : texts.noMoreHints}
      </button>
    </div>
  )
}
