// Replaces the stage until a run is open. Shows a loading message, or an error with ways to recover.
import { useSession } from '../../../session/store.ts'
import controls from '../../ui/components/controls.module.css'
import { useMessages, useText } from '../../ui/i18n/messages.ts'
import { linkedPath } from '../../ui/lazy/firstStill.ts'
import { LoadingMessage } from '../../ui/lazy/LoadingMessage.tsx'
import { UpdateNotice } from '../../ui/notices/Notices.tsx'
import { openDialog } from '../../ui/state/uiStore.ts'
import css from './LoadingState.module.css'

interface Props {
  /** True in the embedded view, where this component fills the page and has no button to open another pattern. */
  readonly embedded?: boolean
}

export function LoadingState({ embedded = false }: Props) {
  const m = useMessages()
  const text = useText()
  const { status, retry, fallbacks } = useSession()
  const error = useSession((session) => session.error)
  if (status !== 'failed')
    return (
      <main id="stage" className={css.container} data-full-page={embedded} aria-busy="true">
        <LoadingMessage still={linkedPath()}>{m.page.opening}</LoadingMessage>
      </main>
    )
  return (
    <main id="stage" className={css.container} data-full-page={embedded}>
      <p role="alert">{error ? text(error) : m.page.nothingOpen}</p>
      <div className={css.actions}>
        {retry && (
          <button type="button" className={controls.primary} onClick={retry}>
            {m.page.retry}
          </button>
        )}
        {fallbacks.map(({ title, open }, index) => (
          <button
            key={title.en}
            type="button"
            className={index === 0 && !retry ? controls.primary : controls.button}
            onClick={open}
          >
            {text(title)}
          </button>
        ))}
        {!embedded && (
          <button type="button" className={controls.button} onClick={() => openDialog('palette')}>
            {m.page.otherPatterns}
          </button>
        )}
      </div>
      {/* Offer any pending app update, because the link may refer to a pattern that only exists in the new version. */}
      <UpdateNotice />
    </main>
  )
}
