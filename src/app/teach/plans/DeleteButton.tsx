import { useState } from 'react'
import controls from '../../ui/components/controls.module.css'
import { useTexts } from '../../ui/i18n/messages.ts'
import css from './PlanEditor.module.css'
import { planTexts } from './texts.ts'

/** Asks for confirmation. */
export function DeleteButton({ onConfirm }: { onConfirm(): void }) {
  const texts = useTexts(planTexts)
  const [isConfirming, setConfirming] = useState(false)
  return (
    <>
      {isConfirming && (
        <button type="button" className={`${controls.button} ${css.danger}`} onClick={onConfirm}>
          {texts.confirmDelete}
        </button>
      )}
      <button type="button" className={`${controls.button} ${css.delete}`} onClick={() => setConfirming(!isConfirming)}>
        {isConfirming ? texts.cancel : texts.deletePlan}
      </button>
    </>
  )
}
