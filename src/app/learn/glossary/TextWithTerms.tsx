import type { ReactNode } from 'react'
import { boldPhrases, parseMarkup } from '../../../text/markup.ts'
import { TermButton } from './TermButton.tsx'
import { useTermFinder } from './useTermFinder.ts'

interface Props {
  readonly text: string
  /** The pattern that the text belongs to. Its own terms take precedence. */
  readonly patternId: string
  /** Renders the unmarked parts of the text, for example to highlight node names. */
  renderText?(plain: string): ReactNode
}

/** Renders a text with `**term**` markup, inline. Terms open their definition, and other bold text stays bold. */
export function TextWithTerms({ text, patternId, renderText = (plain) => plain }: Props) {
  const findTerm = useTermFinder(patternId, boldPhrases(text))
  return parseMarkup(text).map((span, index) => {
    // The key includes the text, so that an open definition closes when its term is replaced.
    const key = `${index} ${span.text}`
    if (span.style === 'plain') return <span key={key}>{renderText(span.text)}</span>
    if (span.style === 'italic') return <em key={key}>{span.text}</em>
    const term = findTerm(span.text)
    if (!term) return <strong key={key}>{span.text}</strong>
    return (
      <TermButton key={key} term={term}>
        <strong>{span.text}</strong>
      </TermButton>
    )
  })
}
