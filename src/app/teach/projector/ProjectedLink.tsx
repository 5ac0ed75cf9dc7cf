import { type CSSProperties, Fragment, useMemo, useState } from 'react'
import { encodeQr, MAX_QR_LENGTH } from '../../lab/share/encodeQr.ts'
import { isLocalhost } from '../../lab/share/isLocalhost.ts'
import { pageUrl } from '../../lab/share/pageUrl.ts'
import { QrImage } from '../../lab/share/QrCode.tsx'
import { CopyButton } from '../../ui/components/CopyButton.tsx'
import controls from '../../ui/components/controls.module.css'
import { Dialog } from '../../ui/dialog/Dialog.tsx'
import { useTexts } from '../../ui/i18n/messages.ts'
import css from './Slides.module.css'
import { projectorTexts } from './texts.ts'

/** Nobody would copy a longer address from the screen. */
const MAX_TYPED_LENGTH = 120
/** The capacities of QR versions 6, 13 and 20. In the same room, a denser code is too fine for a phone across a hall. */
export const MAX_SLIDE_LENGTH = { small: 134, large: 425, cover: MAX_QR_LENGTH }
/** The side of version 13, in modules and with its margin. On a cover, a code with more grows, and its modules keep their size. */
const LARGE_MODULES = 77

interface Props {
  readonly hash: string
  /** A large code stands above its address, and can hold a longer link. */
  readonly size?: keyof typeof MAX_SLIDE_LENGTH
}

/**
 * The QR code and the address with which the class opens a page of this site. Any code can fill the screen, and a dense
 * one is only shown that way. A link that is too long even for that can be copied.
 */
export function ProjectedLink({ hash, size = 'small' }: Props) {
  const texts = useTexts(projectorTexts)
  const link = pageUrl(hash)
  const code = useMemo(() => encodeQr(link), [link])
  const [isEnlarged, setEnlarged] = useState(false)
  const fitsSlide = code !== null && link.length <= MAX_SLIDE_LENGTH[size]
  const growth = fitsSlide ? Math.max(1, code.size / LARGE_MODULES) : 1
  const isTypable = link.length <= MAX_TYPED_LENGTH
  return (
    <div
      className={css.link}
      data-class-link
      data-large={size !== 'small'}
      data-dense={growth > 1}
      style={{ '--growth': growth } as CSSProperties}
    >
      {code ? (
        <button
          type="button"
          className={fitsSlide ? css.code : controls.button}
          title={texts.enlarge}
          onClick={() => setEnlarged(true)}
        >
          {fitsSlide ? <QrImage code={code} /> : texts.enlarge}
        </button>
      ) : (
        <CopyButton text={link} title={texts.copy} />
      )}
      <p>
        <a href={link}>{isTypable ? <Address link={link} /> : code ? texts.scan : texts.tooLong}</a>
        {isLocalhost(link) && <small>{texts.localOnly}</small>}
      </p>
      {code && isEnlarged && (
        <Dialog title={texts.scan} width="full" onClose={() => setEnlarged(false)}>
          <div className={css.enlargedCode}>
            <QrImage code={code} />
          </div>
        </Dialog>
      )}
    </div>
  )
}

/** A line may end between two parts of the address, so that no word is split. */
function Address({ link }: { readonly link: string }) {
  const parts = link.replace(/^https?:\/\//, '').match(/[^/?&=.]*[/?&=.]*/g) ?? []
  return parts.map((part, index) => (
    <Fragment key={index}>
      <span>{part}</span>
      <wbr />
    </Fragment>
  ))
}
