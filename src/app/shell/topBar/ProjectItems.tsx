// The menu's items that lead to the project. They need the address of its repository.
import { writeLink } from '../../../runs/links/link.ts'
import { browser } from '../../../session/navigation/browser.ts'
import { PRIVATE_RUN_HASH } from '../../../session/navigation/privateRun.ts'
import { playhead } from '../../../session/playback/playback.ts'
import { useSession } from '../../../session/store.ts'
import { Icon } from '../../../view/icons.tsx'
import { pageUrl } from '../../lab/share/pageUrl.ts'
import controls from '../../ui/components/controls.module.css'
import { useMessages } from '../../ui/i18n/messages.ts'
import { projectTexts } from './projectTexts.ts'
import { reportUrl } from './reportUrl.ts'

export function ProjectItems({ repository, onChoose }: { readonly repository: string; onChoose(): void }) {
  const { language } = useMessages()
  const texts = projectTexts[language]
  const run = useSession((session) => session.run)
  async function report(): Promise<void> {
    onChoose()
    const { pattern, comparison } = useSession.getState()
    if (!run || !pattern) return
    const { hash } = await writeLink(run, pattern, { atUs: playhead(), comparison })
    open(reportUrl(repository, pageUrl(hash), language), '_blank', 'noreferrer')
  }
  return (
    <>
      {/* A student's answer, replayed during marking, must stay on the teacher's device. */}
      {run && browser.hash() !== PRIVATE_RUN_HASH && (
        <button type="button" className={controls.quiet} onClick={report}>
          <Icon name="newTab" size={18} />
          {texts.report}
        </button>
      )}
      <a className={controls.quiet} href={repository} target="_blank" rel="noreferrer" onClick={onChoose}>
        <Icon name="code" size={18} />
        {texts.source}
      </a>
    </>
  )
}
