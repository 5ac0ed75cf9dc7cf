import controls from '../../ui/components/controls.module.css'
import { formatDate } from '../../ui/i18n/formatDate.ts'
import { useMessages, useText, useTexts } from '../../ui/i18n/messages.ts'
import type { Failure } from './downloadPlan.ts'
import css from './Hosting.module.css'
import { hostingTexts } from './texts.ts'
import type { HostRequest } from './useHostRequest.ts'

/** Tells a student how recent the browser's copy of a hosted plan is. */
export function CopyStatus({ outcome, repeat }: HostRequest<Failure | null>) {
  const { language } = useMessages()
  const text = useText()
  const texts = useTexts(hostingTexts)
  const failure = outcome?.result
  const progress = outcome ? texts.checked(formatDate(outcome.at, language)) : texts.looking
  return (
    <p className={css.status} data-warns={Boolean(failure)}>
      <span role="status">{failure ? `${texts.maybeOutdated} ${text(failure.why)}` : progress}</span>{' '}
      <button type="button" className={controls.link} onClick={repeat}>
        {texts.checkAgain}
      </button>
    </p>
  )
}
