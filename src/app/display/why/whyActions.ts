import { flushSync } from 'react-dom'
import { useSession } from '../../../session/store.ts'
import { useUiStore } from '../../ui/state/uiStore.ts'

/** Also pauses at the violation. */
export function openWhy(claim: string): void {
  useUiStore.setState({ mobilePanel: null, violation: null })
  useSession.getState().showWhy({ claim, shouldSeek: true })
}

export function closeWhy(): void {
  // On a small screen, the stage is inert until the sheet has been removed.
  flushSync(() => useSession.getState().showWhy(null))
  // The focused element disappears with the panel.
  document.getElementById('stage')?.focus()
}
