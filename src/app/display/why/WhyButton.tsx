import { useSession } from '../../../session/store.ts'
import controls from '../../ui/components/controls.module.css'
import { useMessages } from '../../ui/i18n/messages.ts'
import { useUiStore } from '../../ui/state/uiStore.ts'
import css from './WhyButton.module.css'
import { openWhy } from './whyActions.ts'

interface Props {
  /** The id of the violated claim. */
  readonly claim: string
  /** Names the claim, where the button does not stand beside its violation. */
  readonly isNamed?: boolean
  /** Replaces the default, which explains the claim's violation in the open run. */
  readonly onExplain?: (claim: string) => void
}

export function WhyButton({ claim, isNamed = false, onExplain = openWhy }: Props) {
  const { claims, language } = useMessages()
  const title = useSession(({ pattern }) => isNamed && pattern?.claims.find(({ id }) => id === claim)?.title[language])
  const isRunExplained = useUiStore((ui) => ui.isRunExplained)
  if (isRunExplained && onExplain === openWhy) return null
  return (
    <button
      type="button"
      className={`${controls.primary} ${css.why}`}
      data-named={isNamed}
      onClick={() => onExplain(claim)}
    >
      {title ? claims.whyViolated(title) : claims.why}
    </button>
  )
}
