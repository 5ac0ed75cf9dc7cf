// The link from an embedded run or story to the full page, which opens in a new tab.
import { Icon } from '../../../view/icons.tsx'
import controls from '../../ui/components/controls.module.css'
import { useTexts } from '../../ui/i18n/messages.ts'
import { HAS_LINK_BELOW } from './embedCode.ts'
import css from './FullPageLink.module.css'
import { PageLink } from './PageLink.tsx'
import { shareTexts } from './texts.ts'

interface Props {
  readonly hash: string
  /** True once the reader has changed the run, which a link under the frame would not open. */
  readonly isOwnRun?: boolean
}

export function FullPageLink({ hash, isOwnRun = false }: Props) {
  const { share } = useTexts(shareTexts)
  if (!isOwnRun && new URLSearchParams(location.search).get('embed') === HAS_LINK_BELOW) return null
  const title = isOwnRun ? share.ownRun : share.fullPage
  return (
    <PageLink className={`${controls.quiet} ${css.link}`} hash={hash} aria-label={title} title={title}>
      <Icon name="newTab" size={18} />
      <span>{title}</span>
    </PageLink>
  )
}
