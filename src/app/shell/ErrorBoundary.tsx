// Shows an error page with recovery buttons when rendering throws. It reads the language without the app's hooks, since
// one of them may have caused the error.
import { Component, type ReactNode } from 'react'
import { usePreferences } from '../../session/persistence/preferences.ts'
import controls from '../ui/components/controls.module.css'
import { shellTexts } from '../ui/i18n/texts/shell.ts'
import css from './ErrorBoundary.module.css'

interface State {
  readonly error: unknown
}

export class ErrorBoundary extends Component<{ readonly children: ReactNode }, State> {
  override state: State = { error: null }

  static getDerivedStateFromError(error: unknown): State {
    // Code can throw null, which the state reserves for "no error".
    return { error: error ?? 'unknown' }
  }

  override render(): ReactNode {
    const { error } = this.state
    if (error === null) return this.props.children
    const m = shellTexts[usePreferences.getState().lang]
    return (
      <main className={css.page}>
        <div className={css.card} role="alert">
          <h1>{m.page.errorTitle}</h1>
          <p>{m.page.errorExplanation}</p>
          <div className={css.actions}>
            <button type="button" className={controls.primary} onClick={() => location.reload()}>
              {m.page.reload}
            </button>
            <button type="button" className={controls.button} onClick={startOver}>
              {m.page.startOver}
            </button>
          </div>
          <details>
            <summary>{m.page.errorDetails}</summary>
            <pre translate="no">{error instanceof Error ? error.message : String(error)}</pre>
          </details>
        </div>
      </main>
    )
  }
}

/**
 * Reloads the current pattern without the run's query string, in case the run caused the error. If the URL has no hash,
 * it opens the leader election pattern.
 */
function startOver(): void {
  history.replaceState(null, '', location.hash.replace(/\?.*/s, '') || '#/leader-election')
  location.reload()
}
