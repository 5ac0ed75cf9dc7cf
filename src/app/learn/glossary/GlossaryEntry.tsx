import { useEffect, useRef } from 'react'
import type { Term } from '../../../pattern-api/term.ts'
import { Icon } from '../../../view/icons.tsx'
import { useMessages, useTexts } from '../../ui/i18n/messages.ts'
import { useCatalogue } from '../../ui/state/useCatalogue.ts'
import css from './GlossaryPage.module.css'
import { OtherName } from './OtherName.tsx'
import { termHeading } from './termHeading.ts'
import { exampleLink, termLink } from './termLinks.ts'
import { glossaryTexts } from './texts.ts'

interface Props {
  readonly term: Term
  /** True if the address points to this term. It is then scrolled into view and focused. */
  readonly isSelected: boolean
  /** Called before the example opens, so that Back can return to this term. */
  onLeave(): void
}

export function GlossaryEntry({ term, isSelected, onLeave }: Props) {
  const { language } = useMessages()
  const texts = useTexts(glossaryTexts)
  const card = useCatalogue().find(({ id }) => id === term.example.pattern)
  const isRun = 'situation' in term.example
  const runLabel = card ? texts.exampleIn(card.title[language]) : texts.seeExample
  const name = useRef<HTMLAnchorElement>(null)
  useEffect(() => {
    if (!isSelected) return
    // Waits for a frame, because after Back the browser first restores its own scroll position.
    const frame = requestAnimationFrame(() => {
      name.current?.scrollIntoView({ block: 'center' })
      name.current?.focus({ preventScroll: true })
    })
    return () => cancelAnimationFrame(frame)
  }, [isSelected])
  return (
    <div className={css.entry} data-selected={isSelected || undefined}>
      <dt>
        <a ref={name} href={termLink(term)} aria-current={isSelected || undefined}>
          {termHeading(term, language)}
        </a>
        <OtherName term={term} />
      </dt>
      <dd>
        <p>{term.definition[language]}</p>
        <a href={exampleLink(term)} onClick={onLeave}>
          {isRun && <Icon name="play" size={12} />}
          <span>{isRun ? runLabel : texts.readLesson}</span>
        </a>
      </dd>
    </div>
  )
}
