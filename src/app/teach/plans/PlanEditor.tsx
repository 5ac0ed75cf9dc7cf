// The dialog in which a teacher edits a course plan. Every change is saved as it is made.
import { useRef } from 'react'
import { flushSync } from 'react-dom'
import { PLAN_LIMITS, type Plan, type PlanPart, totalMinutes } from '../../../runs/plans/plan.ts'
import { findPlan } from '../../learn/course/followedPart.ts'
import { formatMinutes } from '../../learn/course/formatMinutes.ts'
import { namePlan } from '../../learn/course/hostingStore.ts'
import { deletePlan, savePlan } from '../../learn/course/planStore.ts'
import controls from '../../ui/components/controls.module.css'
import { Dialog } from '../../ui/dialog/Dialog.tsx'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import { DeleteButton } from './DeleteButton.tsx'
import { OptionalTextField, RequiredTextField } from './fields.tsx'
import { PartPicker } from './PartPicker.tsx'
import { PartRow } from './PartRow.tsx'
import { StorageStatus } from './PlanActions.tsx'
import css from './PlanEditor.module.css'
import { NEW_PLAN_TITLE, planTexts } from './texts.ts'
import { rowKeyOf, usePartEdits } from './usePartEdits.ts'

interface Props {
  readonly plan: Plan
  onDone(): void
  onDeleted(): void
}

export function PlanEditor({ plan, onDone, onDeleted }: Props) {
  const text = useText()
  const texts = useTexts(planTexts)
  const { status, add, replace, move, remove } = usePartEdits(plan)
  const { parts } = plan
  const removed = status?.removed
  // The focus goes here when the button that had it disappears.
  const statusLine = useRef<HTMLParagraphElement>(null)
  const thenFocusStatus = (action: () => void) => () => {
    action()
    statusLine.current?.focus({ preventScroll: true })
  }
  const planPane = useRef<HTMLElement>(null)
  // In the one-column layout the pane does not scroll, so the picker stays under the pointer.
  const appendAndReveal = (part: PlanPart) => {
    flushSync(() => add(part))
    planPane.current?.scrollTo({ top: planPane.current.scrollHeight })
    // A new slide has everything left to write.
    if (part.kind === 'slide' && parts.length < PLAN_LIMITS.parts) {
      const title = planPane.current?.querySelector<HTMLInputElement>('li:last-child > fieldset input')
      title?.focus()
      title?.select()
    }
  }
  const discard = () => {
    onDeleted()
    deletePlan(plan)
    // A plan that another tab has changed is not deleted.
    if (!findPlan(plan.id)) namePlan(plan, null)
  }
  // A new plan that was left untouched is not worth keeping.
  const finish =
    plan.title === NEW_PLAN_TITLE && !plan.notes && !plan.objectives && parts.length === 0 ? discard : onDone
  return (
    <Dialog title={texts.editor} width="full" onClose={finish}>
      <div className={css.editor}>
        <section ref={planPane} className={css.plan} aria-label={texts.parts}>
          <RequiredTextField
            field="title"
            label={texts.planTitle}
            value={plan.title}
            onChange={(title) => savePlan({ ...plan, title })}
          />
          <OptionalTextField
            field="objectives"
            value={plan.objectives}
            onChange={(objectives) => savePlan({ ...plan, objectives })}
          />
          <OptionalTextField field="notes" value={plan.notes} onChange={(notes) => savePlan({ ...plan, notes })} />
          <p className={css.help}>{texts.notesHelp}</p>
          <h3>{`${texts.parts} · ${text(formatMinutes(totalMinutes(parts)))}`}</h3>
          {parts.length === 0 && <p className={css.help}>{texts.empty}</p>}
          <ol className={css.parts}>
            {parts.map((part, index) => (
              <PartRow
                key={rowKeyOf(part)}
                part={part}
                index={index}
                count={parts.length}
                onChange={(changed) => replace(index, changed)}
                onMove={move}
                onRemove={thenFocusStatus(() => remove(index))}
              />
            ))}
          </ol>
        </section>
        <PartPicker onAdd={appendAndReveal} />
        <footer className={css.footer}>
          <div className={css.status}>
            <p ref={statusLine} role="status" tabIndex={-1}>
              <span>{status?.message}</span>{' '}
              {removed && (
                <button
                  type="button"
                  className={controls.link}
                  onClick={thenFocusStatus(() => add(removed.part, removed.index))}
                >
                  {texts.undo}
                </button>
              )}
            </p>
            <StorageStatus plan={plan} />
          </div>
          <DeleteButton onConfirm={discard} />
          <button type="button" className={controls.primary} onClick={finish}>
            {texts.done}
          </button>
        </footer>
      </div>
    </Dialog>
  )
}
