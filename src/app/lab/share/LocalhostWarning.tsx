// Warns a teacher who has copied a link for the class that it points to their own computer.
import { HOSTING_LINK } from '../../../session/navigation/router.ts'
import { Icon } from '../../../view/icons.tsx'
import { useTexts } from '../../ui/i18n/messages.ts'
import { isLocalhost } from './isLocalhost.ts'
import css from './LocalhostWarning.module.css'

const warningTexts = {
  en: {
    warning: 'Students cannot open this link, because its address only works on this computer.',
    hosting: 'How to host Faultline',
  },
  fr: {
    warning: 'Les étudiants ne pourront pas ouvrir ce lien, car son adresse ne fonctionne que sur cet ordinateur.',
    hosting: 'Comment héberger Faultline',
  },
}

/** `text` replaces the standard warning, which is about a single link. */
export function LocalhostWarning({ text }: { readonly text?: string }) {
  const texts = useTexts(warningTexts)
  if (!isLocalhost(location.href)) return null
  return (
    <p role="alert" className={css.warning}>
      <Icon name="warning" size={18} />
      <span>
        <span>{text ?? texts.warning}</span>{' '}
        <a href={HOSTING_LINK} target="_blank" rel="noopener">
          {texts.hosting}
        </a>
      </span>
    </p>
  )
}
