// The folded timeline: the whole run on one slim track, with its faults, statuses, requests and violations. The second
// run of a comparison has a track of its own.

import { useRef, useState } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { usePlayback } from '../../../session/playback/playback.ts'
import { statusHistory, useSession } from '../../../session/store.ts'
import type { Run } from '../../../sim/run.ts'
import type { TimeRange } from '../../../view/timeline/timeScale.ts'
import { createTrackBody } from '../../../view/timeline/track/trackBody.tsx'
import { useSize } from '../../../view/useSize.ts'
import { textFrames } from '../../display/playback/useFrame.ts'
import { useMessages } from '../../ui/i18n/messages.ts'
import { useOwnMark } from '../ownRequest/ownRequest.ts'
import { RunTimeline } from './RunTimeline.tsx'
import css from './Scrubber.module.css'
import { useRevealedUs } from './useRevealedUs.ts'
import { slowTimeOf, useTrackRuns } from './useTrackRuns.ts'

interface Props {
  readonly pattern: Pattern
  readonly run: Run
  /** Shows the markers, but does not let the user move or delete them. */
  readonly readOnly?: boolean
  /** Shows the totals with their words, or not at all. */
  readonly needsWords?: boolean
  /** The part of the run to show, instead of all of it. */
  readonly view?: TimeRange | undefined
}

export function Scrubber({ pattern, run, readOnly = false, needsWords = false, view }: Props) {
  const { language } = useMessages()
  const element = useRef<HTMLDivElement>(null)
  const { width } = useSize(element)
  const revealedUs = useRevealedUs(pattern, run)
  const isComparing = useSession(({ comparison }) => comparison !== null)
  const own = useOwnMark()
  const body = createTrackBody({
    runs: useTrackRuns(),
    isComparing,
    hasRequests: useHasRequests(pattern),
    needsWords,
    interventions: run.interventions,
    ownRequest: own && { t: own.line.at, mark: own.mark },
    width,
    slowUs: slowTimeOf(pattern),
    frames: textFrames,
    lang: language,
    onSeek: usePlayback.getState().seek,
  })
  return (
    <div ref={element} className={css.scrubber}>
      <RunTimeline
        pattern={pattern}
        run={run}
        body={body}
        readOnly={readOnly}
        revealedUs={revealedUs}
        slimView={view}
      />
    </div>
  )
}

/** It stays true while a change of setting is simulated from the start, so that the track keeps its width. */
function useHasRequests({ card }: Pattern): boolean {
  const [seenIn, setSeenIn] = useState<string>()
  if (seenIn !== card.id && statusHistory()?.requests.sentAt.length) setSeenIn(card.id)
  return seenIn === card.id
}
