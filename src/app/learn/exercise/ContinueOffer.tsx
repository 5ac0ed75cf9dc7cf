// Offers to start from the learner's answer to the exercise that this one continues, or else leads to that exercise.
import { useEffect, useState } from 'react'
import type { LoadedExercise } from '../../../exercises/exercise.ts'
import { loadExercise } from '../../../exercises/registry.ts'
import { isTemplate } from '../../../exercises/template.ts'
import { readDraft } from '../../../session/programs/drafts.ts'
import controls from '../../ui/components/controls.module.css'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { bringOwnCode, useAnswer } from './answerStore.ts'
import { openExercise } from './openExercise.ts'
import { exerciseTexts } from './texts.ts'

export function ContinueOffer({ exercise: { continues, template } }: { readonly exercise: LoadedExercise }) {
  const text = useText()
  const texts = useTexts(exerciseTexts)
  const { draft, isOwn } = useAnswer()
  const [earlier, setEarlier] = useState<LoadedExercise | null>(null)
  useEffect(() => {
    if (continues !== undefined) loadExercise(continues).then(setEarlier, () => setEarlier(null))
  }, [continues])
  if (!isOwn || !earlier || earlier.id !== continues) return null
  // Read again on a click, since the earlier exercise may be open in another tab.
  const readCode = () => readDraft(earlier.id)?.text ?? ''
  const code = readCode()
  if (code.trim() === '' || isTemplate(code, earlier.template))
    return (
      <p>
        <button type="button" className={controls.link} onClick={() => void openExercise(earlier)}>
          {texts.startWith(text(earlier.title))}
        </button>
      </p>
    )
  if (code === draft) return null
  return (
    <p>
      <button
        type="button"
        className={isTemplate(draft, template) ? controls.primary : controls.link}
        onClick={() => bringOwnCode(readCode(), template)}
      >
        {texts.continueFrom(text(earlier.title))}
      </button>
    </p>
  )
}
