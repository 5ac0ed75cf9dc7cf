import { Fragment, useMemo } from 'react'
import { encodeQr, MAX_LARGE_QR_LENGTH } from '../../lab/share/encodeQr.ts'
import { isLocalhost } from '../../lab/share/isLocalhost.ts'
import { pageUrl } from '../../lab/share/pageUrl.ts'
import { QrImage } from '../../lab/share/QrCode.tsx'
import { useTexts } from '../../ui/i18n/messages.ts'
import css from './Slides.module.css'
import { projectorTexts } from './texts.ts'

/** Nobody would copy a longer address from the screen. */
const MAX_TYPED_LENGTH = 120

interface Props {
  readonly hash: string
  /** A large code stands above its address, and can hold a longer link. */
  readonly isLarge?: boolean
}

/** The QR code and the address with which the class opens a page of this site. */
export function ProjectedLink({ hash, isLarge = false }: Props) {
  const texts = useTexts(projectorTexts)
  const link = pageUrl(hash)
  const code = useMemo(() => encodeQr(link, isLarge ? MAX_LARGE_QR_LENGTH : undefined), [link, isLarge])
  const isTypable = link.length <= MAX_TYPED_LENGTH
  return (
    <div className={css.link} data-class-link data-large={isLarge}>
      {code && <QrImage code={code} />}
      <p>
        <a href={link}>{isTypable ? <Address link={link} /> : code ? texts.scan : texts.tooLong}</a>
        {isLocalhost(link) && <small>{texts.localOnly}</small>}
      </p>
    </div>
  )
}

/** A line may end between two parts of the address, so that no word is split. */
function Address({ link }: { readonly link: string }) {
  const parts = link.replace(/^https?:\/\//, '').match(/[^/?&=.]*[/?&=.]*/g) ?? []
  return parts.map((part, index) => (
    <Fragment key={index}>
      {part}
      <wbr />
    </Fragment>
  ))
}
