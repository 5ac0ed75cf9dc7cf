import { useSession } from '../../../session/store.ts'
import { startAgain } from '../../display/narration/handOver.ts'
import { statusTexts } from '../../display/status/texts.ts'
import controls from '../../ui/components/controls.module.css'
import { useTexts } from '../../ui/i18n/messages.ts'

/** Takes back every change to a situation. “Your turn” has that button in the top bar. */
export function StartAgainButton() {
  const texts = useTexts(statusTexts)
  if (!useSession(({ origin }) => origin?.isEdited && !origin.situation.yourTurn)) return null
  function press(): void {
    // The button is about to disappear.
    document.getElementById('stage')?.focus({ preventScroll: true })
    startAgain()
  }
  return (
    <button type="button" className={controls.link} onClick={press}>
      {texts.startAgain}
    </button>
  )
}
