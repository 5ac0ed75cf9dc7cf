// The way back from “Show what breaks”.

import { useOwnEditCount } from '../../display/status/statusStore.ts'
import { statusTexts } from '../../display/status/texts.ts'
import controls from '../../ui/components/controls.module.css'
import { useTexts } from '../../ui/i18n/messages.ts'
import { revealStage } from '../../ui/state/panels.ts'
import { returnToOwnRun } from './showHarm.ts'

export function ReturnButton() {
  const { returnToRun } = useTexts(statusTexts)
  const isAway = useOwnEditCount((count) => count !== null)
  function goBack(): void {
    revealStage()
    returnToOwnRun()
  }
  return (
    isAway && (
      <button type="button" className={controls.primary} data-return onClick={goBack}>
        {returnToRun}
      </button>
    )
  )
}
