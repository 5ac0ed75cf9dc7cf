import type { LocalizedText } from '../../../text/localizedText.ts'
import { Dialog } from '../../ui/dialog/Dialog.tsx'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { planTexts } from './texts.ts'

export function PlanProblem({ why, onClose }: { readonly why: LocalizedText; onClose(): void }) {
  const text = useText()
  const texts = useTexts(planTexts)
  return (
    <Dialog title={texts.cannotOpen} width="narrow" onClose={onClose}>
      <p role="alert">{text(why)}</p>
    </Dialog>
  )
}
