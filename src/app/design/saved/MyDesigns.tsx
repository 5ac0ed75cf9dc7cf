// The saved designs, on the designer's home. Deletions can be undone until the user leaves the page.

import { useEffect, useRef, useState } from 'react'
import { designChallengeCards } from '../../../designer/challenges/cards.ts'
import controls from '../../ui/components/controls.module.css'
import { IconButton } from '../../ui/components/IconButton.tsx'
import { formatDate } from '../../ui/i18n/formatDate.ts'
import { useMessages, useTexts } from '../../ui/i18n/messages.ts'
import { CardSection, DesignCard } from '../cards/DesignCard.tsx'
import { copyName } from './copyName.ts'
import { addDesign, deleteDesign, restoreDesign, useMyDesigns } from './designStore.ts'
import css from './MyDesigns.module.css'
import type { SavedDesign } from './savedDesign.ts'
import { savedTexts } from './texts.ts'

export function MyDesigns({ onOpen }: { onOpen(saved: SavedDesign): void }) {
  const { language } = useMessages()
  const texts = useTexts(savedTexts)
  const { designs, unsaved, hasUnreadable } = useMyDesigns()
  const [deleted, setDeleted] = useState<readonly SavedDesign[]>([])
  const container = useRef<HTMLDivElement>(null)
  const [lastDeleted] = deleted
  if (designs.length === 0 && !lastDeleted && !hasUnreadable) return null

  const nameOf = ({ design, challenge }: SavedDesign) =>
    design.name ?? designChallengeCards.find(({ id }) => id === challenge)?.title[language] ?? texts.untitled
  // The deleted designs count, so that it is clear which one has just gone.
  const hasNamesake = (saved: SavedDesign) =>
    [...designs, ...deleted].some((other) => other.id !== saved.id && nameOf(other) === nameOf(saved))
  const dateOf = (saved: SavedDesign) => formatDate(saved.savedAt, language, { hasSeconds: hasNamesake(saved) })
  const labelOf = (saved: SavedDesign) => (hasNamesake(saved) ? `${nameOf(saved)}, ${dateOf(saved)}` : nameOf(saved))
  function describe(saved: SavedDesign): string {
    if (unsaved.includes(saved)) return texts.notSaved
    return saved.challenge === undefined ? dateOf(saved) : `${texts.challenge} · ${dateOf(saved)}`
  }
  function duplicate(saved: SavedDesign): void {
    addDesign({ ...saved, design: { ...saved.design, name: copyName(nameOf(saved), designs.map(nameOf)) } })
  }
  function remove(saved: SavedDesign): void {
    if (deleteDesign(saved)) setDeleted([saved, ...deleted])
  }
  function restore(saved: SavedDesign): void {
    restoreDesign(saved)
    setDeleted(deleted.slice(1))
    container.current?.focus()
  }

  const undo = lastDeleted && (
    <UndoDeletion key={lastDeleted.id} name={labelOf(lastDeleted)} onUndo={() => restore(lastDeleted)} />
  )
  return (
    <div ref={container} className={css.myDesigns} tabIndex={-1}>
      <CardSection title={texts.title} aside={undo}>
        {designs.map((saved) => (
          <DesignCard
            key={saved.id}
            design={saved.design}
            title={nameOf(saved)}
            subtitle={describe(saved)}
            onClick={() => onOpen(saved)}
          >
            <IconButton
              icon="copy"
              size={18}
              title={texts.duplicate(labelOf(saved))}
              onClick={() => duplicate(saved)}
            />
            <IconButton icon="trash" size={18} title={texts.delete(labelOf(saved))} onClick={() => remove(saved)} />
          </DesignCard>
        ))}
      </CardSection>
      {hasUnreadable && <p className={css.note}>{texts.unreadable}</p>}
    </div>
  )
}

/** Takes the focus, which was on the card that has just gone. */
function UndoDeletion({ name, onUndo }: { readonly name: string; onUndo(): void }) {
  const texts = useTexts(savedTexts)
  const button = useRef<HTMLButtonElement>(null)
  useEffect(() => button.current?.focus(), [])
  return (
    <p className={css.note} role="alert">
      <span>{texts.deleted(name)}</span>{' '}
      <button ref={button} type="button" className={controls.link} onClick={onUndo}>
        {texts.undo}
      </button>
    </p>
  )
}
