// Opens the branches dialog, if the run has several branches. Screen readers announce their number when it changes.
import { useSession } from '../../../session/store.ts'
import { Icon } from '../../../view/icons.tsx'
import controls from '../../ui/components/controls.module.css'
import { useMessages } from '../../ui/i18n/messages.ts'
import { openDialog } from '../../ui/state/uiStore.ts'

export function BranchesButton({ isFolded }: { readonly isFolded: boolean }) {
  const m = useMessages()
  const count = useSession(({ tree }) => tree?.branches.length ?? 1)
  const name = count > 1 ? m.branches.count(count) : ''
  return (
    <>
      <span role="status" className="visually-hidden">
        {name}
      </span>
      {count > 1 && !isFolded && (
        <button
          type="button"
          className={controls.quiet}
          aria-label={name}
          title={m.playback.withShortcut(name, 'B')}
          aria-keyshortcuts="B"
          aria-haspopup="dialog"
          onClick={() => openDialog('branches')}
        >
          <Icon name="branch" size={18} />
          <span>{m.format.number(count)}</span>
        </button>
      )}
    </>
  )
}
