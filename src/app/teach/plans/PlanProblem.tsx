import type { LocalizedText } from '../../../text/localizedText.ts'
import controls from '../../ui/components/controls.module.css'
import { Dialog } from '../../ui/dialog/Dialog.tsx'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import { planTexts } from './texts.ts'

interface Props {
  readonly why: LocalizedText
  readonly onRetry?: () => void
  onClose(): void
}

export function PlanProblem({ why, onRetry, onClose }: Props) {
  const { page } = useMessages()
  const text = useText()
  const texts = useTexts(planTexts)
  return (
    <Dialog title={texts.cannotOpen} width="narrow" onClose={onClose}>
      <p role="alert">{text(why)}</p>
      {onRetry && (
        <button type="button" className={controls.button} onClick={onRetry}>
          {page.retry}
        </button>
      )}
    </Dialog>
  )
}
