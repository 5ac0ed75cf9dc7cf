// Shows the documentation's page on hosting.
import fr from '../../../../docs/hosting.fr.md'
import en from '../../../../docs/hosting.md'
import { Dialog } from '../../ui/dialog/Dialog.tsx'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { PLAN_HOSTING_LINK } from '../hosting/guideLink.ts'
import { Guide } from './Guide.tsx'
import { homeworkTexts } from './texts.ts'

const PLAN_ANCHOR = { en: 'a-plan-at-a-short-address', fr: 'un-plan-à-une-adresse-courte' }

export function HostingDialog({ hash, onClose }: { readonly hash: string; onClose(): void }) {
  const text = useText()
  const texts = useTexts(homeworkTexts)
  return (
    <Dialog title={texts.hosting} width="wide" onClose={onClose}>
      <Guide html={text({ en, fr })} anchor={hash === PLAN_HOSTING_LINK ? text(PLAN_ANCHOR) : ''} />
    </Dialog>
  )
}
