import { useMemo, useState } from 'react'
import { playhead, usePlayback } from '../../../session/playback/playback.ts'
import { openExcerpt } from '../../../session/playback/presentation.ts'
import { useSession } from '../../../session/store.ts'
import type { TimeRange } from '../../../view/timeline/timeScale.ts'

/**
 * What an embed's bar covers: its excerpt, and the rest of the run once the reader has edited it or played on. It never
 * narrows again, which would move the knob under a reader who drags it back.
 */
export function useExcerptView(untilUs: number): TimeRange {
  const opening = useSession((session) => session.opening)
  const { fromUs = 0, toUs = untilUs } = opening.excerpt ?? {}
  const isEdited = useSession((session) => !openExcerpt(session))
  // The frames are also before the excerpt while its start is being simulated.
  const isBefore = usePlayback(() => playhead() < fromUs)
  const isAfter = usePlayback(({ playheadUs }) => playheadUs > toUs) || isEdited
  const [left, setLeft] = useState({ opening, start: isBefore, end: isAfter })
  if (left.opening !== opening) setLeft({ opening, start: isBefore, end: isAfter })
  else if ((isBefore && !left.start) || (isAfter && !left.end))
    setLeft({ opening, start: isBefore || left.start, end: isAfter || left.end })
  const from = left.start ? 0 : fromUs
  const span = (left.end ? untilUs : toUs) - from
  return useMemo(() => ({ from, span }), [from, span])
}
