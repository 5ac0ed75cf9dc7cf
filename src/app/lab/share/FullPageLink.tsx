// The link from an embedded run or story to the full page, which opens in a new tab.
import { Icon } from '../../../view/icons.tsx'
import controls from '../../ui/components/controls.module.css'
import { useTexts } from '../../ui/i18n/messages.ts'
import css from './FullPageLink.module.css'
import { PageLink } from './PageLink.tsx'
import { shareTexts } from './texts.ts'

export function FullPageLink({ hash }: { readonly hash: string }) {
  const { share } = useTexts(shareTexts)
  return (
    <PageLink
      className={`${controls.quiet} ${css.link}`}
      hash={hash}
      aria-label={share.fullPage}
      title={share.fullPage}
    >
      <Icon name="newTab" size={18} />
      <span>{share.fullPage}</span>
    </PageLink>
  )
}
