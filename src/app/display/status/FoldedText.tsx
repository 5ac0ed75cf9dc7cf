// A text that shows only its first sentence where the whole does not fit, with a button that unfolds the rest.
import { useState } from 'react'
import { keepUnitsWithNumbers } from '../../../text/wrapText.ts'
import controls from '../../ui/components/controls.module.css'
import { useTexts } from '../../ui/i18n/messages.ts'
import css from './FoldedText.module.css'
import { statusTexts } from './texts.ts'

export function FoldedText({ text }: { readonly text: string }) {
  const { more, less } = useTexts(statusTexts)
  const [isUnfolded, setIsUnfolded] = useState(false)
  const [first, ...rest] = keepUnitsWithNumbers(text).split(/(?<=\.) /)
  if (rest.length === 0) return <span>{first}</span>
  return (
    <span className={css.text} data-folded={!isUnfolded}>
      <span>{first}</span> <span className={css.rest}>{rest.join(' ')}</span>{' '}
      <button
        type="button"
        className={controls.link}
        aria-expanded={isUnfolded}
        onClick={() => setIsUnfolded(!isUnfolded)}
      >
        {isUnfolded ? less : more}
      </button>
    </span>
  )
}
