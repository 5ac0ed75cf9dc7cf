// Describes the blank page's workload, and leads to its graded exercise.
import { BLANK_PAGE } from '../../../../exercises/blank-page/card.ts'
import { type ExerciseSetup, setupOf } from '../../../../exercises/exercise.ts'
import { useSession } from '../../../../session/store.ts'
import controls from '../../../ui/components/controls.module.css'
import { TextWithCode } from '../../../ui/components/TextWithCode.tsx'
import { useText, useTexts } from '../../../ui/i18n/messages.ts'
import { bringOwnCode, useAnswer } from '../answerStore.ts'
import css from '../Exercise.module.css'
import { openExercise } from '../openExercise.ts'
import { blankPageTexts } from './texts.ts'

export function WorkloadTask({ workload: { task, variant } }: { readonly workload: ExerciseSetup }) {
  const text = useText()
  const texts = useTexts(blankPageTexts)
  const { draft, isOwn } = useAnswer()
  return (
    <div className={css.prose}>
      {task.map((paragraph) => (
        <p key={paragraph.en}>
          <TextWithCode text={text(paragraph)} />
        </p>
      ))}
      {isOwn && draft !== null && (
        <button type="button" className={controls.button} onClick={() => void takeToExercise(variant, draft)}>
          {texts.takeToExercise}
        </button>
      )}
    </div>
  )
}

async function takeToExercise(id: string, code: string): Promise<void> {
  await openExercise({ pattern: BLANK_PAGE.pattern, id })
  const { exercise } = useSession.getState()
  if (exercise?.id === id) bringOwnCode(code, setupOf(exercise).template)
}
