// The controls that appear in the playback bar when the timeline is unfolded: its content, undo, notes and the faults.
import type { ReactNode } from 'react'
import { usePlayback } from '../../../session/playback/playback.ts'
import { useSession } from '../../../session/store.ts'
import { categoryOf, isFault } from '../../../sim/interventionCategory.ts'
import { countInterventions } from '../../../sim/interventions/wording/countInterventions.ts'
import type { Run } from '../../../sim/run.ts'
import { Icon } from '../../../view/icons.tsx'
import controls from '../../ui/components/controls.module.css'
import { useMessages } from '../../ui/i18n/messages.ts'
import { openDialog } from '../../ui/state/uiStore.ts'
import { DockSwitch } from '../charts/DockSwitch.tsx'
import { startNewNote } from '../notes/startNewNote.ts'
import css from './PlaybackBar.module.css'
import { ShortcutButton } from './ShortcutButton.tsx'

export function RunControls({ run }: { readonly run: Run }) {
  const { playback, notes } = useMessages()
  const canUndo = useSession((session) => session.past.length > 0)
  const canRedo = useSession((session) => session.future.length > 0)
  const { undo, redo } = useSession.getState()
  const { seekToStart } = usePlayback.getState()
  return (
    <div className={css.runControls}>
      <DockSwitch />
      <span className={css.seed}>{playback.seed(run.seed)}</span>
      <div className={css.edits}>
        <ShortcutButton icon="toStart" title={playback.toStart} shortcut="Home" onClick={seekToStart} />
        <ShortcutButton icon="undo" title={playback.undo} shortcut="Z" disabled={!canUndo} onClick={undo} />
        <ShortcutButton icon="redo" title={playback.redo} shortcut="Shift+Z" disabled={!canRedo} onClick={redo} />
        <ShortcutButton icon="note" title={notes.add} shortcut="N" onClick={startNewNote} />
        <FaultsButton interventions={run.interventions} />
      </div>
    </div>
  )
}

/** Opens the list of interventions. It counts faults and requests, and its tooltip counts the rest too. */
function FaultsButton({ interventions }: Pick<Run, 'interventions'>): ReactNode {
  const { playback, language } = useMessages()
  const requests = interventions.filter((intervention) => categoryOf(intervention) === 'request')
  return (
    <button
      type="button"
      className={controls.quiet}
      title={countInterventions(interventions, language)}
      onClick={() => openDialog('faults')}
    >
      <Icon name="crash" size={16} />
      <span className={css.faultCount}>
        <span>{playback.faultCount(interventions.filter(isFault).length)}</span>
        {requests.length > 0 && <span className={css.requests}>{` · ${countInterventions(requests, language)}`}</span>}
      </span>
    </button>
  )
}
