// A toast that describes the latest change to the run's interventions, wherever it was made, with an undo button. It
// disappears after a few seconds, or when the hint of another tool needs its place. Where “What you did” is in
// view, it does not appear. Screen readers announce the change either way.

import { useEffect, useLayoutEffect, useState } from 'react'
import { runEventIn } from '../../../../session/runEvents.ts'
import { useSession } from '../../../../session/store.ts'
import { scriptStopped } from '../../../../session/texts.ts'
import { Icon } from '../../../../view/icons.tsx'
import { useWording } from '../../../display/narration/useWording.ts'
import { copyText } from '../../../ui/browser/copyText.ts'
import { useMessages } from '../../../ui/i18n/messages.ts'
import { useUiStore } from '../../../ui/state/uiStore.ts'
import { describeEditedLine } from '../../situations/describeAction.ts'
import { isListInView } from '../../situations/isListInView.ts'
import { stageActionTexts } from '../menu/texts.ts'
import { type EditSummary, summarizeEdit } from './editSummary.ts'
import css from './LastEditToast.module.css'

/** How long the toast stays on screen: long enough to read it and decide whether to undo. */
const VISIBLE_MS = 7000

export function LastEditToast() {
  const m = useMessages()
  const wording = useWording()
  const edit = useLastEdit()
  const [expiredEdit, setExpiredEdit] = useState<EditSummary | null>(null)
  const [isHoveredOrFocused, setHoveredOrFocused] = useState(false)
  useLayoutEffect(() => {
    if (edit && isListInView()) setExpiredEdit(edit)
  }, [edit])
  useEffect(() => {
    if (!edit || isHoveredOrFocused) return
    const timer = setTimeout(() => setExpiredEdit(edit), VISIBLE_MS)
    return () => clearTimeout(timer)
  }, [edit, isHoveredOrFocused])
  useEffect(
    () =>
      useUiStore.subscribe(({ tool }, before) => {
        if (tool.kind !== before.tool.kind && tool.kind !== 'select') setExpiredEdit(edit)
      }),
    [edit],
  )

  const isVisible = edit !== expiredEdit
  const descriptions = edit?.lines.map((line) => describeEditedLine(line, wording)) ?? []
  const { edits, showing } = stageActionTexts(m)
  const aside = edit?.stopsScript ? ` (${scriptStopped[m.language]})` : ''
  function describeEdit({ kind, situation }: EditSummary, lines: string): string {
    if (!situation) return edits[kind](lines) + aside
    return kind === 'undone' ? edits.undone(situation[m.language]) : showing(situation[m.language])
  }
  const announcement = edit ? describeEdit(edit, descriptions.join(' · ')) : ''
  const reverseAction = edit?.kind === 'undone' ? 'redo' : 'undo'
  return (
    <>
      <p className="visually-hidden" aria-live="polite">
        {announcement}
      </p>
      {edit && isVisible && (
        <fieldset
          className={css.toast}
          data-last-edit="true"
          aria-label={stageActionTexts(m).lastEdit}
          onPointerEnter={() => setHoveredOrFocused(true)}
          onPointerLeave={() => setHoveredOrFocused(false)}
          onFocus={() => setHoveredOrFocused(true)}
          onBlur={() => setHoveredOrFocused(false)}
        >
          <Icon name={edit.kind === 'removed' || edit.kind === 'undone' ? 'undo' : 'check'} size={16} />
          <CopyLinesButton key={announcement} lines={edit.lines} label={describeEdit(edit, descriptions[0] ?? '')} />
          <button type="button" className={css.undoButton} onClick={() => useSession.getState()[reverseAction]()}>
            {m.playback[reverseAction]}
          </button>
        </fieldset>
      )}
    </>
  )
}

/** Returns the latest change to the open run's interventions, or null if the run changed in some other way. */
function useLastEdit(): EditSummary | null {
  const [edit, setEdit] = useState<EditSummary | null>(null)
  useEffect(
    () =>
      useSession.subscribe((session, previous) => {
        const event = runEventIn(session, previous)
        if (!event || event === 'extended') return
        if (!session.run || !previous.run || event === 'opened' || event === 'closed' || event === 'switched')
          return setEdit(null)
        const [from, to] = event === 'undone' ? [session.origin, previous.origin] : [previous.origin, session.origin]
        if (to?.isEdited === false && to.situation !== from?.situation)
          return setEdit({ kind: event === 'undone' ? event : 'changed', lines: [], situation: to.situation.title })
        const how = session.runEvent.stopsScript ? 'tookOver' : event
        setEdit(summarizeEdit(previous.run.interventions, session.run.interventions, how))
      }),
    [],
  )
  return edit
}

/**
 * A button labelled with the first edited intervention. Clicking it copies all of the edited interventions as script
 * lines.
 */
function CopyLinesButton({ lines, label }: Pick<EditSummary, 'lines'> & { readonly label: string }) {
  const m = useMessages()
  const [copied, setCopied] = useState(false)
  const copy = async () => setCopied(await copyText(lines.join('\n')))
  return (
    <button
      type="button"
      className={css.copyButton}
      disabled={lines.length === 0}
      title={stageActionTexts(m).copy}
      onClick={() => void copy()}
    >
      <span className={css.text}>{copied ? m.copied : label}</span>
      {lines.length > 1 && !copied && <span className={css.more}>{stageActionTexts(m).andMore(lines.length - 1)}</span>}
    </button>
  )
}
