// Asks before an update that could lose something: rows, entries, chosen columns, or the marking of another assignment.
import { useId, useState } from 'react'
import type { Submission } from '../../../marking/reading/submission.ts'
import { listColumns } from '../../../marking/texts.ts'
import type { RemovedRow } from '../../../marking/update/classUpdate.ts'
import { Checkbox } from '../../ui/components/Checkbox.tsx'
import controls from '../../ui/components/controls.module.css'
import { Dialog } from '../../ui/dialog/Dialog.tsx'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import css from './MarkingPage.module.css'
import { type UpdateQuestion, useMarking } from './markingStore.ts'
import { markingTexts } from './texts.ts'
import { confirmUpdate } from './updateClass.ts'

export function UpdateDialog({ update, losses, openAsOtherClass }: UpdateQuestion) {
  const text = useText()
  const texts = useTexts(markingTexts)
  const listId = useId()
  const [moved, setMoved] = useState<readonly Submission[]>([])
  const { mayBeNextHomework, goneColumns } = update
  const removed = losses.removed.toSorted((a, b) => Number(b.entries === 'deleted') - Number(a.entries === 'deleted'))
  const deletesEntries =
    losses.hasStrayEntries ||
    removed.some(({ submission, entries }) => entries === 'deleted' && !moved.includes(submission))
  const cancel = () => useMarking.setState({ updateQuestion: null })

  function move(submission: Submission, isMoved: boolean): void {
    setMoved(isMoved ? [...moved, submission] : moved.filter((other) => other !== submission))
  }

  return (
    <Dialog title={texts.updateTitle} onClose={cancel}>
      <div className={css.update}>
        {mayBeNextHomework && <p>{texts.mayBeNextHomework}</p>}
        {goneColumns.length > 0 && <p>{texts.columnsGone(text(listColumns(goneColumns)))}</p>}
        {removed.length > 0 && (
          <>
            <p id={listId}>{texts.rowsGone(removed.length)}</p>
            {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a long list scrolls, also with the keyboard */}
            <ul aria-labelledby={listId} tabIndex={0}>
              {removed.map((row) => (
                <Removed
                  key={row.submission.keys[0]}
                  row={row}
                  isMoved={moved.includes(row.submission)}
                  onMove={(isMoved) => move(row.submission, isMoved)}
                />
              ))}
            </ul>
          </>
        )}
        {losses.hasStrayEntries && <p>{texts.strayEntries}</p>}
        <div className={css.buttons}>
          {mayBeNextHomework && (
            <button type="button" className={controls.primary} onClick={openAsOtherClass}>
              {texts.openAsOtherClass}
            </button>
          )}
          <button
            type="button"
            className={mayBeNextHomework || deletesEntries ? controls.button : controls.primary}
            onClick={() => confirmUpdate(update, moved)}
          >
            {deletesEntries ? texts.updateAndDelete : texts.update}
          </button>
          <button type="button" className={controls.button} onClick={cancel}>
            {texts.cancel}
          </button>
        </div>
      </div>
    </Dialog>
  )
}

interface RemovedProps {
  readonly row: RemovedRow
  readonly isMoved: boolean
  onMove(isMoved: boolean): void
}

function Removed({ row: { submission, sheet, entries, partner }, isMoved, onMove }: RemovedProps) {
  const texts = useTexts(markingTexts)

  function describe({ row, name, id, otherIds }: Submission): string {
    const details = [sheet, texts.rowNumber(row), id, ...otherIds].filter((detail) => detail && detail !== name)
    return name ? `${name} (${details.join(' · ')})` : details.join(' · ')
  }

  return (
    <li>
      <strong>{describe(submission)}</strong>
      <p>{isMoved ? texts.entriesMoved : texts.removedEntries[entries]}</p>
      {partner && (
        <Checkbox
          className={css.inline}
          label={texts.moveEntries(describe(partner))}
          isChecked={isMoved}
          onChange={onMove}
        />
      )}
    </li>
  )
}
