import controls from '../../ui/components/controls.module.css'
import { useMessages } from '../../ui/i18n/messages.ts'
import { useUiStore } from '../../ui/state/uiStore.ts'
import css from './WhyButton.module.css'
import { openWhy } from './whyActions.ts'

interface Props {
  /** The id of the violated claim. */
  readonly claim: string
  /** Replaces the default, which explains the claim's violation in the open run. */
  readonly onExplain?: (claim: string) => void
}

export function WhyButton({ claim, onExplain = openWhy }: Props) {
  const { claims } = useMessages()
  const isRunExplained = useUiStore((ui) => ui.isRunExplained)
  if (isRunExplained && onExplain === openWhy) return null
  return (
    <button type="button" className={`${controls.primary} ${css.why}`} onClick={() => onExplain(claim)}>
      {claims.why}
    </button>
  )
}
