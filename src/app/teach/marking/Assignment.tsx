// The challenges and exercises that count, and the written explanation, each with its points.

import { type ReactNode, useId, useRef, useState } from 'react'
import { BLANK_PAGE } from '../../../exercises/blank-page/card.ts'
import { countUnjudged } from '../../../marking/doubts.ts'
import { type Item, loadItems } from '../../../marking/items.ts'
import type { Marks } from '../../../marking/marks.ts'
import { EXPLANATION, parsePoints } from '../../../marking/points.ts'
import { notJudgedCount } from '../../../marking/texts.ts'
import { PATTERN_NOT_LOADED } from '../../../patterns/loadPattern.ts'
import { registry } from '../../../patterns/registry.ts'
import { DESIGN_CARD } from '../../../runs/designCard.ts'
import { useSession } from '../../../session/store.ts'
import controls from '../../ui/components/controls.module.css'
import { IconButton } from '../../ui/components/IconButton.tsx'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { useCatalogue } from '../../ui/state/useCatalogue.ts'
import css from './MarkingPage.module.css'
import { assignItems, setPoints, typedPointsOf, useMarking } from './markingStore.ts'
import { markingTexts } from './texts.ts'

export function Assignment({ marks }: { readonly marks: Marks }) {
  const texts = useTexts(markingTexts)
  const items = useMarking((marking) => marking.items)
  const edited = useMarking((marking) => marking.assigned)
  const assigned = edited ?? marks.challenges
  // Editing a provisional list would leave out the items that are yet to be found.
  const isProvisional = useMarking((marking) => marking.assigned === null && marking.phase !== null)
  const headingId = useId()
  const heading = useRef<HTMLHeadingElement>(null)

  function remove(id: string): void {
    assignItems(assigned.filter((other) => other !== id))
    heading.current?.focus()
  }

  return (
    <section className={css.card} aria-labelledby={headingId}>
      <div className={css.cardHeading}>
        <h2 ref={heading} id={headingId} tabIndex={-1}>
          {texts.assignment}
        </h2>
        {edited === null && <p className={css.hint}>{texts.checkAssignment}</p>}
      </div>
      <ul className={css.items}>
        {assigned
          .flatMap((id) => items.get(id) ?? [])
          .map((item) => (
            <AssignedItem
              key={item.id}
              item={item}
              marks={marks}
              isLocked={isProvisional}
              onRemove={() => remove(item.id)}
            />
          ))}
        <Part id={EXPLANATION} title={texts.writtenExplanation} hint={texts.explanationHint} />
      </ul>
      <AddItem assigned={assigned} isLocked={isProvisional} />
    </section>
  )
}

interface AssignedItemProps {
  readonly item: Item
  readonly marks: Marks
  readonly isLocked: boolean
  onRemove(): void
}

function AssignedItem({ item, marks: { students }, isLocked, onRemove }: AssignedItemProps) {
  const text = useText()
  const texts = useTexts(markingTexts)
  const title = text(item.title)
  const solvedCount = students.filter(({ solved }) => solved.includes(item.id)).length
  const unjudged = countUnjudged(students, item.id)
  const hints = [
    text(item.patternTitle),
    unjudged < students.length && texts.solvedBy(solvedCount, students.length - unjudged),
    unjudged > 0 && text(notJudgedCount(unjudged)),
  ]
  return (
    <Part id={item.id} title={title} hint={hints.filter(Boolean).join(' · ')}>
      <IconButton icon="trash" size={18} title={texts.remove(title)} disabled={isLocked} onClick={onRemove} />
    </Part>
  )
}

interface PartProps {
  readonly id: string
  readonly title: string
  readonly hint: string
  readonly children?: ReactNode
}

/** A part of the homework, with the field for its points. */
function Part({ id, title, hint, children }: PartProps) {
  const texts = useTexts(markingTexts)
  const typed = useMarking((marking) => typedPointsOf(id, marking.typedPoints))
  const isInvalid = parsePoints(typed) === null
  const errorId = useId()
  return (
    <li>
      <div>
        <strong className={css.itemTitle}>{title}</strong>
        <p className={css.hint}>{hint}</p>
        {isInvalid && (
          <p id={errorId} className={controls.error} role="alert">
            {texts.invalidPoints}
          </p>
        )}
      </div>
      <label className={css.inline}>
        <input
          type="text"
          inputMode="decimal"
          className={controls.field}
          autoComplete="off"
          aria-label={texts.pointsFor(title)}
          aria-invalid={isInvalid}
          aria-describedby={isInvalid ? errorId : undefined}
          value={typed}
          onChange={(event) => setPoints(id, event.target.value)}
        />
        {texts.pointsUnit}
      </label>
      {children}
    </li>
  )
}

function AddItem({ assigned, isLocked }: { readonly assigned: readonly string[]; readonly isLocked: boolean }) {
  const text = useText()
  const texts = useTexts(markingTexts)
  const cards = useCatalogue().filter((card) => registry.some(({ id }) => id === card.id))
  const [patternId, setPatternId] = useState('')
  const [itemsByPattern, setItemsByPattern] = useState<Readonly<Record<string, readonly Item[]>>>({})

  function choosePattern(id: string): void {
    setPatternId(id)
    loadItems(id).then(
      (items) => setItemsByPattern((loaded) => ({ ...loaded, [id]: items })),
      () => useSession.getState().showNotice(PATTERN_NOT_LOADED),
    )
  }

  function toggle(item: Item): void {
    assignItems(assigned.includes(item.id) ? assigned.filter((id) => id !== item.id) : [...assigned, item.id], item)
  }

  return (
    <details className={css.details}>
      <summary>{texts.addItem}</summary>
      <label className={css.inline}>
        {texts.pattern}
        <select
          className={controls.select}
          autoComplete="off"
          value={patternId}
          onChange={(event) => choosePattern(event.target.value)}
        >
          <option value="">{texts.choosePattern}</option>
          {[...cards, BLANK_PAGE, DESIGN_CARD]
            .toSorted((a, b) => text(a.title).localeCompare(text(b.title)))
            .map(({ id, title }) => (
              <option key={id} value={id}>
                {text(title)}
              </option>
            ))}
        </select>
      </label>
      {itemsByPattern[patternId]?.map((item) => (
        <label key={item.id} className={css.inline}>
          <input
            type="checkbox"
            autoComplete="off"
            disabled={isLocked}
            checked={assigned.includes(item.id)}
            onChange={() => toggle(item)}
          />
          <span>{text(item.title)}</span>
        </label>
      ))}
    </details>
  )
}
