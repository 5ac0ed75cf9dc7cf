// Notices about the open run or page: errors, limits reached, a restarted worker, or a run from another engine version.
// Dismissing a notice never affects the run. Toasts disappear on their own, or at the next click.

import { type ReactNode, useEffect, useState } from 'react'
import type { SettingsWarning } from '../../../pattern-api/parameter.ts'
import type { Fallback } from '../../../session/state.ts'
import { useSession } from '../../../session/store.ts'
import type { LimitReached } from '../../../sim/trace.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { Icon, type IconName } from '../../../view/icons.tsx'
import { useReveal } from '../browser/useReveal.ts'
import controls from '../components/controls.module.css'
import { IconButton } from '../components/IconButton.tsx'
import { TextWithCode } from '../components/TextWithCode.tsx'
import { useMessages, useText } from '../i18n/messages.ts'
import { useNodeNames } from '../i18n/useNodeNames.ts'
import { requestUpdate, useOfflineCopy } from '../offline/offlineCopy.ts'
import { offlineTexts } from '../offline/texts.ts'
import { useScreenHas } from '../state/screenMode.ts'
import { closeDialog } from '../state/uiStore.ts'
import { useCatalogue } from '../state/useCatalogue.ts'
import { useIsEditorVisible } from '../state/useIsEditorVisible.ts'
import { describeLimit } from './describeLimit.ts'
import css from './Notices.module.css'
import { useProgramError } from './useProgramError.ts'
import { useUnexpectedWarnings } from './useSettingsWarnings.ts'

export function Notices({ isInDialog = false }: { readonly isInDialog?: boolean }) {
  const m = useMessages()
  const text = useText()
  const { notice, toast, workerRestarted, otherEngine, limit, status, error, run, retry, fallbacks } = useSession()
  const isEditorNotice = useSession((session) => session.isEditorNotice)
  const showsNotice = useScreenHas('editorWarnings') || !isEditorNotice
  const nameOf = useNodeNames()
  const programError = useProgramError()
  // The editor shows a program's error itself.
  const isShownInEditor = useIsEditorVisible()
  const { dismissNotices } = useSession.getState()
  // A dismissal applies to one limit or one run, compared by identity, so the notice reappears for the next one.
  const [dismissed, setDismissed] = useState<{ readonly limit?: LimitReached; readonly engineNoticeRun?: unknown }>({})
  const section = useReveal<HTMLElement>(isInDialog && notice)
  return (
    <section ref={section} className={css.notices} aria-label={m.notices.label}>
      {toast && <Toast message={toast} />}
      {notice && showsNotice && (
        <Notice icon="warning" onDismiss={dismissNotices}>
          <span>{text(notice)}</span> <RetryButton retry={retry} />
          {fallbacks.map((fallback) => (
            <FallbackButton key={fallback.title.en} {...fallback} />
          ))}
        </Notice>
      )}
      {status === 'failed' && error && run && (
        <Notice icon="warning">
          <span>{text(error)}</span> <RetryButton retry={retry} />
        </Notice>
      )}
      <LoadingNotice />
      {workerRestarted && (
        <Notice icon="info" onDismiss={dismissNotices}>
          {m.notices.restarted}
        </Notice>
      )}
      {limit && limit !== dismissed.limit && !isShownInEditor && (
        <Notice icon="warning" onDismiss={() => setDismissed({ ...dismissed, limit })}>
          {programError ? (
            <TextWithCode text={text(programError)} />
          ) : (
            <span>{m.notices.limit(limit.t, describeLimit(limit, m, nameOf))}</span>
          )}
          {!programError && limit.detail !== undefined && (
            <span>{` ${m.notices.machineError(nameOf(limit.node ?? ''), limit.detail)}`}</span>
          )}
        </Notice>
      )}
      {otherEngine !== null && run !== dismissed.engineNoticeRun && (
        <Notice icon="info" onDismiss={() => setDismissed({ ...dismissed, engineNoticeRun: run })}>
          {m.notices.otherEngine(otherEngine)}
        </Notice>
      )}
      <UpdateNotice />
    </section>
  )
}

/**
 * Warns about settings that cannot work, unless a situation, walkthrough or challenge uses them on purpose. A dismissed
 * warning stays hidden until the settings or the variant change. Because it stays on screen, it takes its own row
 * instead of floating over the caption.
 */
export function SettingsWarnings({ max }: { readonly max?: number }) {
  const m = useMessages()
  const text = useText()
  const warnings = useUnexpectedWarnings()
  const [dismissed, setDismissed] = useState<readonly SettingsWarning[]>([])
  const shown = warnings.slice(0, max).filter((warning) => !dismissed.includes(warning))
  if (shown.length === 0) return null
  return (
    <section className={css.settingsWarnings} aria-label={m.notices.settingsWarnings}>
      {shown.map((warning) => (
        <Notice key={warning.text.en} icon="warning" onDismiss={() => setDismissed([...dismissed, warning])}>
          {text(warning.text)}
        </Notice>
      ))}
    </section>
  )
}

export function UpdateNotice() {
  const text = useText()
  const update = useOfflineCopy((copy) => copy.update)
  const isOffered = useScreenHas('updateNotice')
  const isUpdating = useOfflineCopy((copy) => copy.isUpdating)
  if (!update || !isOffered) return null
  if (isUpdating) return <Notice icon="info">{text(offlineTexts.updating)}</Notice>
  return (
    <Notice icon="info" onDismiss={() => useOfflineCopy.setState({ update: null })}>
      <span>{text(offlineTexts.updateReady)}</span>{' '}
      <button type="button" className={controls.link} onClick={() => requestUpdate(update)}>
        {text(offlineTexts.update)}
      </button>
    </Notice>
  )
}

export function RetryButton({ retry }: { readonly retry: (() => void) | null }) {
  const { page } = useMessages()
  return (
    retry && (
      <button type="button" className={controls.link} onClick={retry}>
        {page.retry}
      </button>
    )
  )
}

function FallbackButton({ title, open }: Fallback) {
  const text = useText()
  const choose = () => {
    closeDialog()
    open()
  }
  return (
    <button type="button" className={`${controls.link} ${css.fallback}`} onClick={choose}>
      {text(title)}
    </button>
  )
}

/** Names the pattern that is loading, while the previous run or page is still on screen. */
function LoadingNotice() {
  const { page } = useMessages()
  const text = useText()
  const pendingPatternId = useSession((session) => session.pendingPatternId)
  const card = useCatalogue(pendingPatternId !== null).find(({ id }) => id === pendingPatternId)
  return (
    <p role="status" className={css.loading} hidden={!card}>
      {card && page.openingPattern(text(card.title))}
    </p>
  )
}

/** How long a toast stays on screen: long enough to read a sentence twice. */
const TOAST_MS = 8000

function Toast({ message }: { readonly message: LocalizedText }) {
  const text = useText()
  const { dismissNotices } = useSession.getState()
  useEffect(() => {
    const clear = () => useSession.getState().toast === message && useSession.getState().clearToast()
    const timer = setTimeout(clear, TOAST_MS)
    // It answers the previous action, and must not cover the menu of the next one.
    const clearUnlessOnIt = ({ target }: Event) => (target as Element).closest('[data-toast="true"]') || clear()
    document.addEventListener('pointerdown', clearUnlessOnIt)
    return () => {
      clearTimeout(timer)
      document.removeEventListener('pointerdown', clearUnlessOnIt)
    }
  }, [message])
  return (
    <Notice icon="info" isToast onDismiss={dismissNotices}>
      <TextWithCode text={text(message)} />
    </Notice>
  )
}

interface NoticeProps {
  readonly icon: IconName
  readonly children: ReactNode
  readonly isToast?: boolean
  readonly onDismiss?: () => void
}

function Notice({ icon, children, isToast = false, onDismiss }: NoticeProps) {
  const m = useMessages()
  return (
    <div className={css.notice} data-kind={icon} data-toast={isToast} role="alert">
      <Icon name={icon} size={18} />
      <p>{children}</p>
      {onDismiss && <IconButton icon="close" size={16} title={m.notices.dismiss} onClick={onDismiss} />}
    </div>
  )
}
