// The crash that a reader may cause, in place of pressing Next.
import type { Step, Walkthrough } from '../../../pattern-api/walkthrough.ts'
import type { StepRef } from '../../../runs/links/walkthroughLink.ts'
import { useScreenHas } from '../../ui/state/screenMode.ts'
import { causeCrash, useWalkthroughStore } from './walkthroughStore.ts'

export const MAIN_BUTTON_ID = 'story-forward'

/** Returns the crash that is on offer now. On the projector, only the remote moves a story on. */
export function useReaderCrash({ steps }: Walkthrough, { step }: StepRef): Step['readerCrash'] {
  const isExplaining = useWalkthroughStore(({ phase }) => phase === 'explaining')
  const isProjected = useScreenHas('slides')
  return isExplaining && !isProjected ? steps[step + 1]?.readerCrash : undefined
}

/** The button that was pressed disappears, so the focus moves to the one that carries the story on. */
export function pressCrash(): void {
  document.getElementById(MAIN_BUTTON_ID)?.focus({ preventScroll: true })
  causeCrash()
}
