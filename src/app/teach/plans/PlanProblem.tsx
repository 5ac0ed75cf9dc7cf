import { create } from 'zustand'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { Dialog } from '../../ui/dialog/Dialog.tsx'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { planTexts } from './texts.ts'

/** Why the last plan was refused. The start page shows this in a dialog, because a notice needs an open run. */
export const usePlanProblem = create<LocalizedText | null>()(() => null)

export function PlanProblem({ why, onClose }: { readonly why: LocalizedText; onClose(): void }) {
  const text = useText()
  const texts = useTexts(planTexts)
  return (
    <Dialog title={texts.cannotOpen} width="narrow" onClose={onClose}>
      <p role="alert">{text(why)}</p>
    </Dialog>
  )
}
