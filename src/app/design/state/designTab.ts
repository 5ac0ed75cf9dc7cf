// The open design's tab. Each history entry remembers its own, so a reload or Back returns to it, and a run that has
// just been received opens on Run, unless it is a challenge.
import { browser } from '../../../session/navigation/browser.ts'
import { readStored, removeStored, writeStored } from '../../../session/persistence/storage.ts'
import { runEventIn } from '../../../session/runEvents.ts'
import { useSession } from '../../../session/store.ts'
import { type DesignTab, useUiStore } from '../../ui/state/uiStore.ts'
import { restoreOwnFaults } from './ownFaults.ts'

export const DESIGN_TABS: readonly DesignTab[] = ['build', 'run', 'weakPoints']

const storageKey = () => `faultline.designTab.v1.${browser.entryId()}`

const defaultTab = (): DesignTab => (useSession.getState().run?.challenge ? 'build' : 'run')

export function showDesignTab(tab: DesignTab): void {
  const before = useUiStore.getState().designTab
  useUiStore.setState({ designTab: tab })
  if (tab === defaultTab()) removeStored(storageKey(), 'tab')
  else writeStored(storageKey(), tab, 'tab')
  // An open explanation would cover the table.
  if (tab === 'weakPoints') useSession.getState().showWhy(null)
  if (before === 'weakPoints' && tab !== before) restoreOwnFaults()
}

/** Shows the right tab for the open design and for each later one, until the returned function is called. */
export function followDesignTab(): () => void {
  const setTab = (designTab: DesignTab) => useUiStore.setState({ designTab })
  // If storage is blocked, only the store knows that the design was opened for building.
  if (savedTab() || useUiStore.getState().designTab === 'run') setTab(savedTab() ?? defaultTab())
  const unsubscribe = useSession.subscribe((session, before) => {
    const hasStartedComparing = session.comparison && !before.comparison
    if (runEventIn(session, before) === 'opened') setTab(savedTab() ?? defaultTab())
    else if (hasStartedComparing && useUiStore.getState().designTab === 'build') showDesignTab('run')
  })
  return () => {
    unsubscribe()
    setTab('run')
  }
}

function savedTab(): DesignTab | undefined {
  const saved = readStored(storageKey(), 'tab')
  return DESIGN_TABS.find((tab) => tab === saved)
}
