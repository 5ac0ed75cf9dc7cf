// Which tab is open. Only the learner changes it. It outlives the panel, which is unmounted whenever they look at another.
import { create } from 'zustand'
import { useSession } from '../../../session/store.ts'

export const TAB_IDS = ['task', 'checks', 'debug', 'reference', 'output'] as const

type TabId = (typeof TAB_IDS)[number]

interface TabState {
  /** The exercise for which `tab` was chosen. Any other exercise opens on its task. */
  readonly exercise: string
  readonly tab: TabId
  readonly isFolded: boolean
}

export const useTabState = create<TabState>()(() => ({ exercise: '', tab: 'task', isFolded: false }))

export function useOpenTab(exercise: string): TabId {
  return useTabState((state) => (state.exercise === exercise ? state.tab : 'task'))
}

// An explanation needs the code, and only the Debug tab adds to it. The other tabs are folded until it closes.
useSession.subscribe(({ why, exercise }, before) => {
  if (!why === !before.why) return
  const { tab, exercise: chosenFor } = useTabState.getState()
  const isDebugging = tab === 'debug' && chosenFor === exercise?.id
  useTabState.setState({ isFolded: why !== null && !isDebugging })
})
