// The one sign of progress. Its style is in index.html, which shows the same sign until the scripts have arrived.
import { usePreferences } from '../../../session/persistence/preferences.ts'
import { useShellTexts } from '../i18n/useShellTexts.ts'
import { rememberTap, useFirstStill } from './firstStill.ts'
import css from './Still.module.css'

interface Props {
  readonly children?: string | undefined
  /** Covers its positioned parent, instead of taking room in it. */
  readonly isOverlay?: boolean
  /** The id of the picture that is awaited. If the visit began with it, its still is shown above the sign. */
  readonly still?: string | undefined
}

export function LoadingMessage({ children, isOverlay = false, still }: Props) {
  const m = useShellTexts()
  const lang = usePreferences((preferences) => preferences.lang)
  const svg = useFirstStill((first) => first.id === still && first.svg?.[lang])
  const text = children ?? m.loading.inProgress
  return (
    <div role="progressbar" aria-label={text} className="loading" data-overlay={isOverlay} data-still={Boolean(svg)}>
      {svg && <div className={css.still} aria-hidden onClick={rememberTap} dangerouslySetInnerHTML={{ __html: svg }} />}
      <span>{text}</span>
    </div>
  )
}
