// The start page's footer. It shows whether the app is available offline, links to the accessibility and privacy
// statement and to the source code, and leads crawlers to the plain HTML lessons.
import { STATEMENT_LINK } from '../../../session/navigation/router.ts'
import { REPOSITORY_ADDRESS } from '../../ui/browser/addresses.ts'
import { useMessages, useText } from '../../ui/i18n/messages.ts'
import { useOfflineCopy } from '../../ui/offline/offlineCopy.ts'
import { offlineTexts } from '../../ui/offline/texts.ts'
import { projectTexts } from '../topBar/projectTexts.ts'
import css from './Footer.module.css'
import { useStartTexts } from './texts.ts'

export function Footer() {
  const { language } = useMessages()
  const text = useText()
  const { plainLessons, statement } = useStartTexts()
  const status = useOfflineCopy((copy) => copy.status)
  return (
    <footer className={css.footer}>
      <output>{text(offlineTexts[status])}</output>
      <p>
        <a href={STATEMENT_LINK}>{statement}</a>
        <a href={`./lessons/${language}/`}>{plainLessons}</a>
        {REPOSITORY_ADDRESS && (
          <a href={REPOSITORY_ADDRESS} rel="noreferrer">
            {projectTexts[language].source}
          </a>
        )}
      </p>
    </footer>
  )
}
