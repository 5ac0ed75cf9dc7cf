// The challenges and exercises that students attempted, of which the teacher ticks those that count, and the written explanation, each with its points.

import { useId, useState } from 'react'
import { BLANK_PAGE } from '../../../exercises/blank-page/card.ts'
import { countUnjudged } from '../../../marking/doubts.ts'
import { type Item, loadItems } from '../../../marking/items.ts'
import type { Marks } from '../../../marking/marks.ts'
import { EXPLANATION, parsePoints } from '../../../marking/points.ts'
import { isFirstRow, rowsOf } from '../../../marking/student.ts'
import { notJudgedCount } from '../../../marking/texts.ts'
import { PATTERN_NOT_LOADED } from '../../../patterns/loadPattern.ts'
import { registry } from '../../../patterns/registry.ts'
import { DESIGN_CARD } from '../../../runs/subjects/designCard.ts'
import { useSession } from '../../../session/store.ts'
import { Checkbox } from '../../ui/components/Checkbox.tsx'
import controls from '../../ui/components/controls.module.css'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { useCatalogue } from '../../ui/state/useCatalogue.ts'
import css from './MarkingPage.module.css'
import { assignItems, setPoints, typedPointsOf, useMarking } from './markingStore.ts'
import { markingTexts } from './texts.ts'

export function Assignment({ marks }: { readonly marks: Marks }) {
  const texts = useTexts(markingTexts)
  const items = useMarking((marking) => marking.items)
  const attempts = useMarking((marking) => marking.attempts.counts)
  // The list of a former marking is known only once its attempts are.
  const isLocked = useMarking((marking) => marking.assigned === null)
  /** An item that was added by hand stays listed when it is unticked. */
  const [added, setAdded] = useState<readonly string[]>([])
  const headingId = useId()
  const assigned = marks.challenges

  function toggle(item: Item): void {
    setAdded([...added, item.id])
    assignItems(assigned.includes(item.id) ? assigned.filter((id) => id !== item.id) : [...assigned, item.id], item)
  }

  return (
    <section className={css.card} aria-labelledby={headingId}>
      <div className={css.cardHeading}>
        <h2 id={headingId}>{texts.assignment}</h2>
        <p className={css.hint}>{texts.tickAssignment}</p>
      </div>
      <ul className={css.items}>
        {[...items.values()]
          .filter(({ id }) => attempts.has(id) || assigned.includes(id) || added.includes(id))
          .map((item) => (
            <OfferedItem key={item.id} item={item} marks={marks} isLocked={isLocked} onToggle={toggle} />
          ))}
        <li>
          <div>
            <strong className={css.itemTitle}>{texts.writtenExplanation}</strong>
            <p className={css.hint}>{texts.explanationHint}</p>
          </div>
          <PartPoints id={EXPLANATION} title={texts.writtenExplanation} />
        </li>
      </ul>
      <AddItem assigned={assigned} isLocked={isLocked} onToggle={toggle} />
    </section>
  )
}

interface ChoiceProps {
  readonly isLocked: boolean
  onToggle(item: Item): void
}

function OfferedItem({
  item,
  marks,
  isLocked,
  onToggle,
}: ChoiceProps & { readonly item: Item; readonly marks: Marks }) {
  const text = useText()
  const texts = useTexts(markingTexts)
  const attempts = useMarking((marking) => marking.attempts.counts.get(item.id) ?? 0)
  const hintId = useId()
  const title = text(item.title)
  const isAssigned = marks.challenges.includes(item.id)
  const students = marks.students.filter(isFirstRow).map((student) => ({
    solved: rowsOf(student).flatMap(({ solved }) => solved),
    links: rowsOf(student).flatMap(({ links }) => links),
  }))
  const solvedCount = students.filter(({ solved }) => solved.includes(item.id)).length
  const unjudged = countUnjudged(students, item.id)
  const hints = [
    text(item.patternTitle),
    texts.attemptedBy(attempts),
    isAssigned && unjudged < students.length && texts.solvedBy(solvedCount, students.length - unjudged),
    isAssigned && unjudged > 0 && text(notJudgedCount(unjudged)),
  ]
  return (
    <li>
      <div>
        <label className={css.tick}>
          <input
            type="checkbox"
            autoComplete="off"
            aria-describedby={hintId}
            disabled={isLocked}
            checked={isAssigned}
            onChange={() => onToggle(item)}
          />
          <strong className={css.itemTitle}>{title}</strong>
        </label>
        <p id={hintId} className={css.hint}>
          {hints.filter(Boolean).join(' · ')}
        </p>
      </div>
      {isAssigned && <PartPoints id={item.id} title={title} />}
    </li>
  )
}

/** The field for what a part of the homework is worth. */
function PartPoints({ id, title }: { readonly id: string; readonly title: string }) {
  const texts = useTexts(markingTexts)
  const typed = useMarking((marking) => typedPointsOf(id, marking.typedPoints))
  const isInvalid = parsePoints(typed) === null
  const errorId = useId()
  return (
    <>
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
      {isInvalid && (
        <p id={errorId} className={controls.error} role="alert">
          {texts.invalidPoints}
        </p>
      )}
    </>
  )
}

function AddItem({ assigned, isLocked, onToggle }: ChoiceProps & { readonly assigned: readonly string[] }) {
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
        <Checkbox
          key={item.id}
          className={css.inline}
          label={text(item.title)}
          isChecked={assigned.includes(item.id)}
          isDisabled={isLocked}
          onChange={() => onToggle(item)}
        />
      ))}
    </details>
  )
}
