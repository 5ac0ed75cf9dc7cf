// Shows the run's untimed notes as assignments. The first line is the question, and the remaining lines can be
// collapsed.
import type { Run } from '../../../sim/run.ts'
import { Icon } from '../../../view/icons.tsx'
import controls from '../../ui/components/controls.module.css'
import { useMessages } from '../../ui/i18n/messages.ts'
import { openNote } from '../../ui/state/uiStore.ts'
import css from './Notes.module.css'

export function TaskNotes({ notes = [] }: Pick<Run, 'notes'>) {
  const m = useMessages()
  return notes.map(({ at, text }, index) => {
    if (at !== undefined) return null
    const [question, ...instructions] = text.split('\n')
    return (
      <details key={index} className={css.task} open>
        <summary>{question}</summary>
        <p>
          <span>{instructions.join('\n')}</span>{' '}
          <button
            type="button"
            className={controls.link}
            aria-label={m.notes.edit(text)}
            onClick={() => openNote(index)}
          >
            <Icon name="edit" size={16} />
          </button>
        </p>
      </details>
    )
  })
}
