import { copyTextOnEvent } from '../../ui/browser/copyText.ts'
import { CopyButton } from '../../ui/components/CopyButton.tsx'
import css from './Share.module.css'

interface Props {
  readonly title: string
  readonly help?: string
  /** Null while the text is being computed. */
  readonly text: string | null
  readonly placeholder: string
  /** Without it, there is no button. */
  readonly copyLabel?: string
  readonly primary?: boolean
}

export function CopyableSection({ title, help, text, placeholder, copyLabel, primary = false }: Props) {
  return (
    <section className={css.section}>
      <h3>{title}</h3>
      {help && <p className={css.help}>{help}</p>}
      {/* A click selects the whole text, so that it can also be copied with the keyboard. */}
      <div className={css.row} onCopy={(event) => text !== null && copyTextOnEvent(event, text)}>
        {/* Focusable so that long text can be scrolled with the keyboard. */}
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrollable content must be reachable by keyboard */}
        <output className={css.text} aria-label={title} aria-busy={text === null} tabIndex={0}>
          {text ?? placeholder}
        </output>
        {copyLabel && <CopyButton text={text ?? ''} title={copyLabel} primary={primary} disabled={text === null} />}
      </div>
    </section>
  )
}
