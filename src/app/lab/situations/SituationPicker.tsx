// Names the open situation, and unfolds into the list of all situations, in groups. Choosing the open one again
// discards its edits, which a native select could not offer.
import { type KeyboardEvent, useRef, useState } from 'react'
import type { Pattern, Situation } from '../../../pattern-api/definePattern.ts'
import { openExcerpt } from '../../../session/playback/presentation.ts'
import { useSession } from '../../../session/store.ts'
import { Icon } from '../../../view/icons.tsx'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { groupSituations } from './groupSituations.ts'
import css from './Situation.module.css'
import { showSituation } from './showSituation.ts'
import { situationTexts } from './texts.ts'

interface Props {
  readonly pattern: Pattern
  /** Undefined if the run does not come from a situation. */
  readonly situation: Situation | undefined
  readonly isEdited: boolean
}

export function SituationPicker({ pattern, situation, isEdited }: Props) {
  const text = useText()
  const texts = useTexts(situationTexts)
  const linkTitle = useSession((session) => openExcerpt(session)?.title)
  const [isOpen, setOpen] = useState(false)
  const toggle = useRef<HTMLButtonElement>(null)
  const hasVariants = new Set(pattern.situations.map(({ variant }) => variant)).size > 1

  function choose(chosen: Situation): void {
    setOpen(false)
    showSituation(pattern, chosen)
  }
  function closeOnEscape(event: KeyboardEvent): void {
    if (event.key !== 'Escape' || !isOpen) return
    event.preventDefault()
    setOpen(false)
    toggle.current?.focus()
  }
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: it only receives the keys pressed on its buttons
    <div className={css.picker} onKeyDown={closeOnEscape}>
      <button ref={toggle} type="button" className={css.toggle} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        <span className="visually-hidden">{texts.label}</span>
        <b>{situation ? text(situation.title) : (linkTitle ?? texts.custom)}</b>{' '}
        {situation && isEdited && <span className={css.edited}>{texts.edited}</span>}
        <Icon name={isOpen ? 'chevronUp' : 'chevronDown'} size={14} />
      </button>
      {isOpen &&
        groupSituations(pattern).map(({ variant, kind, situations }) => (
          <div key={`${variant.id} ${kind}`} className={css.group}>
            {(hasVariants || kind) && (
              <h3>{[hasVariants && text(variant.title), kind && texts.kinds[kind]].filter(Boolean).join(' · ')}</h3>
            )}
            <ul>
              {situations.map((other) => (
                <li key={other.id}>
                  <button
                    type="button"
                    aria-current={other === situation || undefined}
                    title={text(other.summary)}
                    onClick={() => choose(other)}
                  >
                    {text(other.title)}
                  </button>
                </li>
              ))}
            </ul>
          </div>
        ))}
    </div>
  )
}
