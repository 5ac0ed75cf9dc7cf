// Lists the run's timed notes, each with a button that seeks to it. Notes without a time are shown by `TaskNotes`.
import type { Run } from '../../../sim/run.ts'
import { TimeButton } from '../../display/playback/TimeButton.tsx'
import { IconButton } from '../../ui/components/IconButton.tsx'
import { useMessages } from '../../ui/i18n/messages.ts'
import { openNote } from '../../ui/state/uiStore.ts'
import css from './Notes.module.css'

export function NoteList({ notes = [] }: Pick<Run, 'notes'>) {
  const m = useMessages()
  if (notes.every(({ at }) => at === undefined)) return null
  return (
    <section className={css.notes} aria-label={m.notes.title}>
      <h3>{m.notes.title}</h3>
      <ul>
        {notes.map(
          ({ at, text }, index) =>
            at !== undefined && (
              <li key={index}>
                <span>
                  <TimeButton t={at} description={text} /> <span>{text}</span>
                </span>
                <IconButton icon="edit" size={16} title={m.notes.edit(text)} onClick={() => openNote(index)} />
              </li>
            ),
        )}
      </ul>
    </section>
  )
}
