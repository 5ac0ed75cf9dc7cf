// The dialog for editing a note. There is no cancel action: closing the dialog, or leaving the run, saves the text.
import { useEffect, useState } from 'react'
import { NOTE_TEXT_MAX } from '../../../runs/reading/notes.ts'
import { COMMIT_TYPING } from '../../../session/navigation/browser.ts'
import { playhead } from '../../../session/playback/playback.ts'
import type { Run } from '../../../sim/run.ts'
import { Icon } from '../../../view/icons.tsx'
import controls from '../../ui/components/controls.module.css'
import { Dialog } from '../../ui/dialog/Dialog.tsx'
import { useMessages } from '../../ui/i18n/messages.ts'
import { closeDialog } from '../../ui/state/uiStore.ts'
import css from './Notes.module.css'
import { addNote, deleteNote, setNoteText } from './noteActions.ts'

interface Props {
  readonly run: Run
  /** The index of the note to edit, or null for a new note. */
  readonly index: number | null
  /** The time of a new note (µs), by default the playhead's. */
  readonly newAtUs?: number
  onClose?(): void
}

export function NoteDialog({ run, index, newAtUs, onClose = closeDialog }: Props) {
  const m = useMessages()
  const existingNote = index === null ? undefined : run.notes?.[index]
  // The time is captured once, when the dialog opens. It is undefined for a note about the whole run.
  const [at] = useState(() => (existingNote ? existingNote.at : (newAtUs ?? playhead())))
  const [draft, setDraft] = useState(existingNote?.text ?? '')
  const text = draft.trim()

  function saveAndClose() {
    onClose()
    if (index !== null) setNoteText(index, text)
    else if (text !== '' && at !== undefined) addNote({ at, text })
  }
  useEffect(() => {
    addEventListener(COMMIT_TYPING, saveAndClose)
    return () => removeEventListener(COMMIT_TYPING, saveAndClose)
  })
  return (
    <Dialog title={at === undefined ? m.notes.wholeRun : m.notes.at(at)} width="narrow" onClose={saveAndClose}>
      <div className={css.form}>
        <textarea
          className={controls.field}
          aria-label={m.notes.textLabel}
          placeholder={m.notes.example}
          maxLength={NOTE_TEXT_MAX}
          value={draft}
          onChange={(event) => setDraft(event.target.value)}
          data-first-focus
        />
        <p>{m.notes.help}</p>
        <div className={css.buttons}>
          {index !== null && (
            <button
              type="button"
              className={controls.button}
              onClick={() => {
                onClose()
                deleteNote(index)
              }}
            >
              <Icon name="trash" size={16} />
              {m.notes.remove}
            </button>
          )}
          <button type="button" className={controls.primary} onClick={saveAndClose}>
            {m.notes.done}
          </button>
        </div>
      </div>
    </Dialog>
  )
}
