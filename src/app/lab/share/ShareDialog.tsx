// The dialog that shares a run, a story or a figure: a link with its QR code, and the code that embeds it. What few people
// need is folded away.
import { type ReactNode, useState } from 'react'
import type { Language } from '../../../text/localizedText.ts'
import { CopyButton } from '../../ui/components/CopyButton.tsx'
import { Segmented } from '../../ui/components/Segmented.tsx'
import { Dialog } from '../../ui/dialog/Dialog.tsx'
import { useMessages, useTexts } from '../../ui/i18n/messages.ts'
import { CopyableSection } from './CopyableSection.tsx'
import { type Embed, embedCode } from './embedCode.ts'
import { pageUrl } from './pageUrl.ts'
import { QrCode } from './QrCode.tsx'
import css from './Share.module.css'
import { sharedUrl } from './sharedUrl.ts'
import { shareTexts } from './texts.ts'

interface Props {
  readonly kind: 'run' | 'story' | 'figure'
  /** Null while the link is being written. */
  readonly shared: (Embed & { readonly url: string }) | null
  /** Replaces the usual sentence about the link. */
  readonly linkHelp?: string | undefined
  /** Shown just under the link. */
  readonly options?: ReactNode
  /** More sections, after the embed's. */
  readonly children?: ReactNode
  /** Mounted only once the user unfolds it. */
  readonly details?: ReactNode
  onClose(): void
}

const LANGUAGES = [
  { value: 'en', title: 'English', lang: 'en' },
  { value: 'fr', title: 'Français', lang: 'fr' },
] as const

export function ShareDialog({ kind, shared, linkHelp, options, children, details, onClose }: Props) {
  const { language } = useMessages()
  const { share } = useTexts(shareTexts)
  const [embedLanguage, setEmbedLanguage] = useState(language)
  const [isUnfolded, setUnfolded] = useState(false)
  const html = shared && embedCode(pageUrl(''), shared, embedLanguage)
  return (
    <Dialog title={share[kind].title} onClose={onClose}>
      <CopyableSection
        title={share.link}
        help={linkHelp ?? share[kind].linkHelp}
        text={shared && sharedUrl(shared.url, language)}
        placeholder={share.building}
        copyLabel={share.copyLink}
        primary
      />
      {options}
      {shared && <QrCode link={pageUrl(shared.hash)} />}
      <section className={css.section}>
        <h3>{share.embed}</h3>
        <p className={css.help}>
          {share[kind].embedHelp} {share.whereToPaste}
        </p>
        <div className={css.buttons}>
          <Segmented<Language>
            label={share.embedLanguage}
            value={embedLanguage}
            choices={LANGUAGES}
            onChange={setEmbedLanguage}
          />
          <CopyButton text={html ?? ''} title={share.copyEmbed} disabled={html === null} />
        </div>
      </section>
      {children}
      <details className={css.details} onToggle={(event) => setUnfolded(event.currentTarget.open)}>
        <summary>{share.details}</summary>
        {isUnfolded && (
          <>
            <CopyableSection title={share.html} help={share.htmlHelp} text={html} placeholder={share.building} />
            {details}
          </>
        )}
      </details>
    </Dialog>
  )
}
