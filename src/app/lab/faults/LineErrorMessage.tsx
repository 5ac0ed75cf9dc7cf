// Explains why a line was rejected. It underlines the offending part, gives the reason and offers corrections.

import { useReveal } from '../../ui/browser/useReveal.ts'
import controls from '../../ui/components/controls.module.css'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import css from './Faults.module.css'
import type { LineError } from './script.ts'
import { faultTexts } from './texts.ts'

interface Props {
  /**
   * The DOM id by which an input field refers to this error. If it is set, the error is announced and scrolled into
   * view. Errors in a list have no id.
   */
  readonly id?: string
  readonly error: Omit<LineError, 'line'>
  onUseSuggestion(suggestion: string): void
}

export function LineErrorMessage({ id, error, onUseSuggestion }: Props) {
  const texts = useTexts(faultTexts)
  const text = useText()
  const { text: source, why, column, length = 0, suggestions = [] } = error
  const message = useReveal<HTMLDivElement>(id !== undefined && error)
  return (
    <div ref={message} id={id} className={css.error} role={id === undefined ? undefined : 'alert'}>
      {column !== undefined && length > 0 && (
        <code translate="no" className={css.excerpt}>
          {source.slice(0, column)}
          <mark>{source.slice(column, column + length)}</mark>
          {source.slice(column + length)}
        </code>
      )}
      <p>
        <span>{text(why)}</span>{' '}
        {column !== undefined && <span className={css.column}>{`(${texts.column(column + 1)})`}</span>}
      </p>
      {suggestions.map((line) => (
        <p key={line}>
          {texts.suggestion} <code translate="no">{line}</code>{' '}
          <button type="button" className={controls.link} onClick={() => onUseSuggestion(line)}>
            {texts.useSuggestion}
          </button>
        </p>
      ))}
    </div>
  )
}
