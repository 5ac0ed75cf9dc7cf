// Which of a design's three tabs is open. The store has the tab on screen. Each history entry also saves its own, so that
// a reload or Back returns to it.
import { browser } from '../../../session/navigation/browser.ts'
import { readStored, removeStored, writeStored } from '../../../session/persistence/storage.ts'
import { runEventIn } from '../../../session/runEvents.ts'
import { useSession } from '../../../session/store.ts'
import { type DesignTab, useUiStore } from '../../ui/state/uiStore.ts'
import { restoreOwnFaults } from './ownFaults.ts'

export const DESIGN_TABS: readonly DesignTab[] = ['build', 'run', 'weakPoints']

/** The store's value while no design is on screen, unless a tab has been chosen for the one that is about to be. */
const NO_CHOICE: DesignTab = 'run'

/** Goes to a tab, as the user's choice. */
export function showDesignTab(tab: DesignTab): void {
  const leavesWeakPoints = currentTab() === 'weakPoints' && tab !== 'weakPoints'
  setCurrentTab(tab)
  saveTab(tab)
  // An open explanation would cover the table.
  if (tab === 'weakPoints') useSession.getState().showWhy(null)
  if (leavesWeakPoints) restoreOwnFaults()
}

/** Keeps the right tab open while the design screen is mounted. Returns the function that stops it. */
export function followDesignTab(): () => void {
  // "New design" chooses Build before the screen mounts, and cannot save that choice if storage is blocked.
  const hasUnsavedChoice = currentTab() !== NO_CHOICE && savedTab() === undefined
  if (!hasUnsavedChoice) restoreTab()

  const unsubscribe = useSession.subscribe((session, before) => {
    const hasOpenedRun = runEventIn(session, before) === 'opened'
    const hasStartedComparing = session.comparison && !before.comparison
    if (hasOpenedRun) restoreTab()
    // Build has no stage on which to show a comparison.
    else if (hasStartedComparing && currentTab() === 'build') showDesignTab('run')
  })
  return () => {
    unsubscribe()
    setCurrentTab(NO_CHOICE)
  }
}

const currentTab = (): DesignTab => useUiStore.getState().designTab

const setCurrentTab = (designTab: DesignTab): void => useUiStore.setState({ designTab })

/** A challenge is there to be edited, and any other design to be watched. */
const defaultTab = (): DesignTab => (useSession.getState().run?.challenge ? 'build' : 'run')

const restoreTab = (): void => setCurrentTab(savedTab() ?? defaultTab())

const storageKey = (): string => `faultline.designTab.v1.${browser.entryId()}`

/** It is kept for as long as the browser's own tab. */
const STORAGE = 'tab'

function saveTab(tab: DesignTab): void {
  if (tab === defaultTab()) removeStored(storageKey(), STORAGE)
  else writeStored(storageKey(), tab, STORAGE)
}

function savedTab(): DesignTab | undefined {
  const saved = readStored(storageKey(), STORAGE)
  return DESIGN_TABS.find((tab) => tab === saved)
}
