// Lists the rows that a newer file lacks, and lets the teacher move their entries to a new row, or delete them.
import { useId, useRef, useState } from 'react'
import type { RemovedRow, ShownRow } from '../../../marking/update/losses.ts'
import controls from '../../ui/components/controls.module.css'
import { Select } from '../../ui/components/Select.tsx'
import { useMessages, useTexts } from '../../ui/i18n/messages.ts'
import { EntryList } from './EntryList.tsx'
import css from './MarkingPage.module.css'
import { markingTexts } from './texts.ts'

/** Where a row's entries go. */
export type Decision = ShownRow | 'delete'

/** Each row has a menu of all the new rows, and is a stop for the Tab key. */
const PAGE_SIZE = 10
const MAX_CONTENTS_LENGTH = 120

interface Props {
  readonly rows: readonly RemovedRow[]
  readonly decisions: ReadonlyMap<RemovedRow, Decision | undefined>
  onDecide(row: RemovedRow, decision: Decision | undefined): void
}

export function RemovedRows({ rows, decisions, onDecide }: Props) {
  const texts = useTexts(markingTexts)
  const headingId = useId()
  const rangeId = useId()
  const list = useRef<HTMLUListElement>(null)
  const [start, setStart] = useState(0)
  const end = Math.min(start + PAGE_SIZE, rows.length)
  const isPaged = rows.length > PAGE_SIZE
  const taken = new Set(decisions.values())

  function turnTo(first: number): void {
    setStart(first)
    list.current?.scrollTo(0, 0)
    list.current?.focus()
  }

  return (
    <>
      <p id={headingId}>{texts.rowsGone(rows.length)}</p>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a long list scrolls, also with the keyboard */}
      <ul ref={list} aria-labelledby={headingId} aria-describedby={isPaged ? rangeId : undefined} tabIndex={0}>
        {rows.slice(start, end).map((row) => (
          <Removed
            key={row.submission.keys[0]}
            row={row}
            decision={decisions.get(row)}
            taken={taken}
            onDecide={(decision) => onDecide(row, decision)}
          />
        ))}
      </ul>
      {isPaged && (
        <div className={css.buttons}>
          <button
            type="button"
            className={controls.button}
            disabled={start === 0}
            onClick={() => turnTo(start - PAGE_SIZE)}
          >
            {texts.previousRows}
          </button>
          <button type="button" className={controls.button} disabled={end === rows.length} onClick={() => turnTo(end)}>
            {texts.nextRows}
          </button>
          <span id={rangeId} className={css.hint}>
            {texts.rowsShown(start + 1, end, rows.length)}
          </span>
        </div>
      )}
    </>
  )
}

interface RemovedProps {
  readonly row: RemovedRow
  readonly decision: Decision | undefined
  /** The decisions for all the rows. A new row gets the entries of only one. */
  readonly taken: ReadonlySet<Decision | undefined>
  onDecide(decision: Decision | undefined): void
}

function Removed({ row, decision, taken, onDecide }: RemovedProps) {
  const { language } = useMessages()
  const texts = useTexts(markingTexts)
  const selectId = useId()
  const entriesId = useId()
  const { sheet, adjustment, entries, candidates } = row

  function nameOf({ submission: { row: number, name, id, otherIds } }: ShownRow): string {
    const details = [sheet, texts.rowNumber(number), id, ...otherIds].filter((detail) => detail && detail !== name)
    return name ? `${name} (${details.join(' · ')})` : details.join(' · ')
  }

  const titleOf = (other: ShownRow) => [nameOf(other), shorten(other)].filter(Boolean).join(' · ')
  const toValue = (one: Decision | undefined) => (typeof one === 'object' ? String(one.submission.row) : (one ?? ''))
  const { compare } = new Intl.Collator(language, { numeric: true })
  // Each title starts with the name, so that typing it finds the row.
  const moves = candidates
    .filter((other) => other === decision || !taken.has(other))
    .map((other) => ({ value: toValue(other), title: titleOf(other) }))
    .sort((a, b) => compare(a.title, b.title))
  const others =
    entries === 'kept'
      ? [{ value: '', title: texts.keepEntries }]
      : [
          { value: '', title: texts.moveOrDelete },
          { value: 'delete', title: texts.deleteEntries },
        ]

  function handleChange(value: string): void {
    onDecide(value === 'delete' ? value : candidates.find((other) => toValue(other) === value))
  }

  return (
    <li>
      <strong>{nameOf(row)}</strong>
      <div id={entriesId}>
        {row.contents.length > 0 && <p className={css.hint}>{shorten(row)}</p>}
        <EntryList adjustment={adjustment} />
      </div>
      {entries !== 'none' && candidates.length > 0 ? (
        <>
          <label htmlFor={selectId} className="visually-hidden">
            {texts.entriesOf(nameOf(row))}
          </label>
          <Select
            id={selectId}
            describedBy={entriesId}
            value={toValue(decision)}
            {...(typeof decision === 'object' && { shownTitle: texts.moveTo(titleOf(decision)) })}
            choices={[...others, ...moves]}
            onChange={handleChange}
          />
        </>
      ) : (
        <p>{texts.removedEntries[entries]}</p>
      )}
    </li>
  )
}

function shorten({ contents }: ShownRow): string {
  const text = contents.join(' · ')
  return text.length > MAX_CONTENTS_LENGTH ? `${text.slice(0, MAX_CONTENTS_LENGTH)}…` : text
}
