// Asks before an update that could lose something: rows, entries, chosen columns, or the marking of another assignment.
import { useRef, useState } from 'react'
import { listColumns } from '../../../marking/texts.ts'
import type { RemovedRow } from '../../../marking/update/losses.ts'
import controls from '../../ui/components/controls.module.css'
import { Dialog } from '../../ui/dialog/Dialog.tsx'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import css from './MarkingPage.module.css'
import { type UpdateQuestion, useMarking } from './markingStore.ts'
import { type Decision, RemovedRows } from './RemovedRows.tsx'
import { markingTexts } from './texts.ts'

const ORDER: readonly RemovedRow['entries'][] = ['deleted', 'kept', 'none']

export function UpdateDialog({ update, losses, confirm, openAsOtherClass }: UpdateQuestion) {
  const text = useText()
  const texts = useTexts(markingTexts)
  const status = useRef<HTMLSpanElement>(null)
  const [decisions, setDecisions] = useState<ReadonlyMap<RemovedRow, Decision | undefined>>(new Map())
  const { mayBeNextHomework, goneColumns } = update
  const removed = ORDER.flatMap((kind) => losses.removed.filter(({ entries }) => entries === kind))
  const moves = [...decisions].flatMap(([row, decision]) =>
    typeof decision === 'object' ? { former: row.submission, newer: decision.submission } : [],
  )
  const endangered = removed.filter(({ entries }) => entries === 'deleted')
  const toDecide = endangered.filter(({ candidates }) => candidates.length > 0)
  const undecided = toDecide.filter((row) => !decisions.get(row))
  const deletesEntries =
    losses.hasStrayEntries || endangered.some((row) => row.candidates.length === 0 || decisions.get(row) === 'delete')
  const isRisky = mayBeNextHomework || deletesEntries || undecided.length > 0
  const cancel = () => useMarking.setState({ updateQuestion: null })

  function deleteRemaining(): void {
    // The button that was pressed is about to disappear.
    status.current?.focus()
    setDecisions(new Map([...decisions, ...undecided.map((row) => [row, 'delete'] as const)]))
  }

  return (
    <Dialog title={texts.updateTitle} onClose={cancel}>
      <div className={css.update}>
        {mayBeNextHomework && <p>{texts.mayBeNextHomework}</p>}
        {goneColumns.length > 0 && <p>{texts.columnsGone(text(listColumns(goneColumns)))}</p>}
        {removed.length > 0 && (
          <RemovedRows
            rows={removed}
            decisions={decisions}
            onDecide={(row, decision) => setDecisions(new Map(decisions).set(row, decision))}
          />
        )}
        {toDecide.length > 1 && (
          <p className={css.status}>
            <span ref={status} role="status" tabIndex={-1}>
              {texts.rowsToDecide(undecided.length)}
            </span>
            {undecided.length > 0 && (
              <button type="button" className={controls.link} onClick={deleteRemaining}>
                {texts.deleteRemaining}
              </button>
            )}
          </p>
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
            className={isRisky ? controls.button : controls.primary}
            disabled={undecided.length > 0}
            onClick={() => confirm(moves)}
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
