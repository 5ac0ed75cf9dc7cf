// Arranges the lab's panels around the editor.
import { useLayoutEffect } from 'react'
import { useSession } from '../../../session/store.ts'
import { useCompact, useMedia } from '../../ui/browser/useMedia.ts'
import { isRightPanelShown, revealEditor } from '../../ui/state/panels.ts'
import { useUiStore } from '../../ui/state/uiStore.ts'

/** Screens that fit the editor, its tabs and the stage side by side. A wide one also fits the right panel or the timeline. */
const LAPTOP_QUERY = '(min-width: 75rem)'
const WIDE_QUERY = '(min-width: 105rem)'

/** True if the task and the other tabs have a column beside the editor. Otherwise they are below it. */
export function useAreTabsBeside(): boolean {
  const compact = useCompact()
  const isComparing = useSession(({ comparison }) => comparison !== null)
  const isExplaining = useSession(({ why }) => why !== null)
  const needsWidth = useUiStore((ui) => isRightPanelShown(ui) || ui.timelineOpen)
  const hasRoom = useMedia(needsWidth || isExplaining ? WIDE_QUERY : LAPTOP_QUERY)
  return hasRoom && !compact && !isComparing
}

/** Shows the editor when an exercise opens, and restores the panels when it closes. */
export function useExerciseLayout(): void {
  const id = useSession(({ exercise }) => exercise?.id)
  useLayoutEffect(() => {
    if (id === undefined) return
    const { rightOpen, timelineOpen } = useUiStore.getState()
    revealEditor()
    if (!matchMedia(WIDE_QUERY).matches) useUiStore.setState({ rightOpen: false, timelineOpen: false })
    return () =>
      useUiStore.setState(({ leftTab, mobilePanel }) => ({
        rightOpen,
        timelineOpen,
        leftTab: leftTab === 'exercise' ? 'lab' : leftTab,
        mobilePanel: mobilePanel === 'exercise' ? null : mobilePanel,
      }))
  }, [id])
}
