// Computes the captions of the open run in short slices between frames, so that playback can slow down ahead of them.

import { BLANK_PAGE } from '../../exercises/blank-page/card.ts'
import type { Pattern } from '../../pattern-api/definePattern.ts'
import { designKey } from '../../runs/subjects/designOfRun.ts'
import { accountOf } from '../../runs/why/account.ts'
import { startTime } from '../../sim/intervention.ts'
import type { Run } from '../../sim/run.ts'
import { createConstantPace, type Pace } from '../../view/frame.ts'
import type { Session } from '../store.ts'
import { type CaptionFold, captionAt, createCaptionFold, type TimedCaption } from './captionFold.ts'
import type { Flight } from './flights.ts'
import { createHeadlineFinder, type Headline, withHeadlines } from './headlines.ts'
import { latestIntervention } from './latestEdit.ts'
import { withNotes } from './noteCaptions.ts'
import { createAutoPace, createPaceBetween, createSteadyPace, withMaximumDuration } from './pace.ts'
import { openExcerpt, openPresentation, type Presentation, withoutSkipped } from './presentation.ts'
import { withoutSceneSetting } from './storyCaptions.ts'

export type CaptionSpan = Pick<TimedCaption, 't' | 'readingS' | 'outdatedAt' | 'repeatedAt'>

export interface CaptionTracker {
  /** Returns the captions computed so far. */
  captions(): readonly TimedCaption[]
  /** Returns the pattern's caption for what `node` does at exactly `t` (µs), even if playback skips or replaces it. */
  nodeCaptionAt(node: string, t: number): TimedCaption | undefined
  /** Returns the violations in the part of the run that has been simulated. */
  headlines(): readonly Headline[]
  /**
   * Returns when the run moves on from a caption (µs): it is no longer true or, at the automatic speed, its reading time
   * is over. The chosen speed makes no difference.
   */
  captionEnd(caption: CaptionSpan): number
  presentation(): Presentation | undefined
  /** Returns the flights that playback slows down for. */
  flights(): readonly Flight[]
  /** Returns the pace at the automatic speed, when nothing has told playback where to stop. */
  autoPace(): Pace
  /**
   * Returns the mapping between virtual and wall-clock time. At automatic speed with a finite `stopUs`, the part from
   * `startUs` to `stopUs` is slow enough to follow. At any speed, that part takes at most `maxSeconds`.
   */
  pace(speed: number | 'auto', startUs: number, stopUs: number, maxSeconds: number): Pace
  /** Folds events for up to `SLICE_MS`. Returns true once it has caught up with the recording. */
  advance(): boolean
}

/** The wall-clock budget of one slice. */
const SLICE_MS = 3
const EVENTS_PER_CLOCK_CHECK = 512

/** In wall-clock seconds. A caption whose event has been repeated is still true, so it is never cut shorter than this. */
const GLANCE_S = 2

const NO_CAPTIONS: readonly never[] = []
const NEVER = Number.POSITIVE_INFINITY

export function createCaptionTracker(
  { useSession, recording }: Pick<Session, 'useSession' | 'recording'>,
  now: () => number,
): CaptionTracker {
  let fold: CaptionFold | null = null
  let foldKey = ''

  function resetFoldIfSetupChanged(): void {
    const { pattern, run, settings } = useSession.getState()
    const key = `${run?.pattern} ${run?.variant} ${run?.exercise} ${JSON.stringify(settings)} ${designKey(run?.design)}`
    if (key === foldKey) return
    foldKey = key
    fold = pattern && run && createCaptionFold(pattern.captions(settings, run.variant))
  }

  resetFoldIfSetupChanged()
  useSession.subscribe((state, before) => {
    if (state.settings !== before.settings || state.pattern !== before.pattern) resetFoldIfSetupChanged()
  })

  const presentationMemo = createMemo<Presentation | undefined>()
  function presentation(): Presentation | undefined {
    const state = useSession.getState()
    return presentationMemo([state.origin, state.walkthrough, state.comparison, openExcerpt(state)], () =>
      openPresentation(state),
    )
  }

  const findHeadlines = createHeadlineFinder((trace, id) => {
    const { run, pattern } = useSession.getState()
    return accountOf(run as Run, pattern as Pattern, trace, id)
  })
  let found: readonly Headline[] = NO_CAPTIONS
  function headlines(): readonly Headline[] {
    const { run, outdated, frontier } = useSession.getState()
    const stillHolds = ({ t }: Headline) => frontier > 0 && t <= frontier
    // An account reads the run, which does not match an outdated trace. Those that precede the edit stay.
    if (run && !outdated) found = findHeadlines(recording().events)
    else if (!found.every(stillHolds)) found = found.filter(stillHolds)
    return found
  }

  const captionsMemo = createMemo<readonly TimedCaption[]>()
  function captions(): readonly TimedCaption[] {
    const all = fold?.captions ?? NO_CAPTIONS
    // A story tells of a violation in its own words, and in its own time.
    if (useSession.getState().walkthrough)
      return captionsMemo([all], () => withoutSceneSetting(all, recording().events))
    const presented = presentation()
    // An edit may make a note false.
    const notes = openExcerpt(useSession.getState()) && useSession.getState().run?.notes
    return captionsMemo([all, presented, headlines(), notes], () =>
      withHeadlines(withNotes(presented ? withoutSkipped(all, presented) : withAnswerRead(all), notes), headlines()),
    )
  }

  /** The caption that answers the user's intervention gets its reading time, however soon the next one follows. */
  function withAnswerRead(all: readonly TimedCaption[]): readonly TimedCaption[] {
    const latest = latestIntervention(useSession.getState())
    return all.map((caption) =>
      latest && caption.t === startTime(latest) ? { ...caption, mustBeRead: true } : caption,
    )
  }

  /** A design or “Your turn” is watched as a flow, which would stutter if playback lingered on single messages. */
  function isFlow(): boolean {
    const { run, origin } = useSession.getState()
    return run?.design !== undefined || (origin?.situation.yourTurn !== undefined && !presentation())
  }

  function paceInputs() {
    const { pattern, origin } = useSession.getState()
    const defaultSpeed = origin?.situation.yourTurn?.speed ?? pattern?.speed ?? 1
    return { flights: fold && !isFlow() ? fold.flights : [], defaultSpeed }
  }

  const autoPaceMemo = createMemo<Pace>()
  function autoPace(): Pace {
    const milestones = presentation()
    const createPace: typeof createAutoPace = isFlow() ? createSteadyPace : createAutoPace
    // The blank page has a caption for its very first message.
    const hasEmptyOpening = useSession.getState().run?.pattern === BLANK_PAGE.pattern
    // The flights after the last caption only matter if a milestone follows it.
    return autoPaceMemo([fold, captions(), milestones && fold?.length, useSession.getState().origin], () =>
      createPace({ ...paceInputs(), keyEvents: captions(), milestones, hasEmptyOpening }),
    )
  }

  function captionEnd({ t, readingS, outdatedAt = NEVER, repeatedAt = NEVER }: CaptionSpan): number {
    const pace = autoPace()
    // A flow does not wait for its captions, so its picture soon shows the next round or request.
    const replacedAt = isFlow() ? Math.max(repeatedAt, pace.after(t, GLANCE_S)) : NEVER
    return Math.min(outdatedAt, replacedAt, pace.after(t, readingS))
  }

  function autoPaceBetween(startUs: number, stopUs: number): Pace {
    return createPaceBetween({ ...paceInputs(), keyEvents: captions() }, startUs, stopUs)
  }

  const paceMemo = createMemo<Pace>()
  return {
    captions,
    nodeCaptionAt(node, t) {
      const caption = captionAt(fold?.captions ?? NO_CAPTIONS, t)
      return caption?.t === t && caption.node === node ? caption : undefined
    },
    headlines,
    captionEnd,
    presentation,
    flights: () => paceInputs().flights,
    autoPace,
    pace(speed, startUs, stopUs, maxSeconds) {
      if (stopUs === NEVER) return speed === 'auto' ? autoPace() : paceMemo([speed], () => createConstantPace(speed))
      return paceMemo([speed === 'auto' ? autoPace() : speed, startUs, stopUs, maxSeconds], () => {
        const pace = speed === 'auto' ? autoPaceBetween(startUs, stopUs) : createConstantPace(speed)
        return withMaximumDuration(pace, startUs, stopUs, maxSeconds)
      })
    },
    advance() {
      if (!fold) return true
      const { events } = recording()
      const deadline = now() + SLICE_MS
      let done = fold.advance(events, EVENTS_PER_CLOCK_CHECK)
      while (!done && now() < deadline) done = fold.advance(events, EVENTS_PER_CLOCK_CHECK)
      return done
    },
  }
}

/** Returns a function that keeps the last value that it computed, for as long as it is given the same key. */
function createMemo<T>(): (key: readonly unknown[], compute: () => T) => T {
  let last: { readonly key: readonly unknown[]; readonly value: T } | undefined
  return (key, compute) => {
    if (last?.key.length !== key.length || last.key.some((part, index) => part !== key[index]))
      last = { key, value: compute() }
    return last.value
  }
}
