// Returns to the walkthrough that the user left in order to experiment in the lab.

import { hasStory } from '../../../runs/walkthroughs/loadStoryPattern.ts'
import { useSession } from '../../../session/store.ts'
import { Icon } from '../../../view/icons.tsx'
import { endWhatIf, isWhatIf } from '../../learn/walkthrough/whatIf.ts'
import controls from '../../ui/components/controls.module.css'
import { useMessages } from '../../ui/i18n/messages.ts'
import { useUiStore } from '../../ui/state/uiStore.ts'
import css from './TopBar.module.css'

export function ResumeWalkthroughButton() {
  const m = useMessages()
  const suspended = useUiStore((ui) => ui.suspendedWalkthrough)
  const pattern = useSession((session) => session.pattern)
  if (!suspended || suspended.pattern !== pattern?.card.id || !hasStory(pattern, suspended.step.id)) return null
  const resume = () =>
    isWhatIf() ? endWhatIf() : void useSession.getState().openWalkthrough(suspended.pattern, suspended.step)
  return (
    <button
      type="button"
      className={`${controls.primary} ${css.resume}`}
      aria-label={m.walkthrough.resume}
      title={m.walkthrough.resume}
      onClick={resume}
    >
      <Icon name="chevronLeft" size={16} />
      <span className={css.label}>{m.walkthrough.resume}</span>
    </button>
  )
}
