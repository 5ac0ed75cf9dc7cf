// The body of the folded timeline: a track for each run, with a dot for each scripted request or operator action.
import { type Intervention, startTime } from '../../../sim/intervention.ts'
import { categoryOf, isRequestOrAction } from '../../../sim/interventionCategory.ts'
import type { Language } from '../../../text/localizedText.ts'
import type { FrameSource } from '../../frame.ts'
import type { TimelineBody } from '../body.ts'
import { type TimeScale, xOf } from '../timeScale.ts'
import { type OwnMark, RequestMark } from './RequestMark.tsx'
import styles from './Track.module.css'
import { Track, type TrackRun } from './Track.tsx'
import { heightOf, middleOf, TRACK_ROOM, type TrackShape } from './trackPaths.ts'

/** Leaves room for the playhead's knob at each end of the run. */
const GUTTER_PX = 12
/** The forms of the totals, with the room that they need in px. The first that leaves enough for the track is used. */
const TOTALS = {
  one: [
    { form: 'words', px: 140 },
    { form: 'numbers', px: 56 },
  ],
  two: [
    { form: 'named line', px: 340 },
    { form: 'line', px: 170 },
  ],
}
/** A reader who has not seen the lab cannot tell what the symbols mean, so the words take room from the track. */
const WORDED_TOTALS = {
  one: [{ form: 'words', px: 140 }],
  two: [
    { form: 'named worded line', px: 500 },
    { form: 'worded line', px: 330 },
  ],
}
const NO_TOTALS = { form: 'hidden', px: 0 }
/** The mark of the user's request is above the track, where the knob does not hide it. */
const OWN_MARK_Y = 3
const TRACK_MIN_PX = 220
const WORDED_TRACK_MIN_PX = 100

interface Options {
  /** One run, or the two of a comparison. A run that is not open yet is left out. */
  readonly runs: readonly TrackRun[]
  readonly isComparing: boolean
  readonly hasRequests: boolean
  /** Hides the totals if there is no room for their words. */
  readonly needsWords?: boolean
  readonly interventions: readonly Intervention[]
  /** The user's latest request, which stands out on the first track. `t` is when it was sent (µs). */
  readonly ownRequest?: { readonly t: number; readonly mark: OwnMark } | undefined
  /** The width of the whole timeline, in px. */
  readonly width: number
  /** A request that has taken this long (µs) has the tallest mark. */
  readonly slowUs: number
  readonly frames: FrameSource
  readonly lang: Language
  onSeek(t: number): void
}

const isInView = ({ from, span }: TimeScale, t: number): boolean => t >= from && t <= from + span

export function createTrackBody(options: Options): TimelineBody {
  const { runs, isComparing, hasRequests, needsWords, interventions, ownRequest, width, slowUs, ...common } = options
  const count = isComparing ? 'two' : 'one'
  const [allForms, trackMinPx] =
    needsWords && hasRequests ? [WORDED_TOTALS, WORDED_TRACK_MIN_PX] : [TOTALS, TRACK_MIN_PX]
  const forms = hasRequests || isComparing ? allForms[count] : []
  const totals = forms.find(({ px }) => width - px >= trackMinPx) ?? NO_TOTALS
  const markWidth = width - totals.px < 2 * TRACK_MIN_PX ? 3 : 4
  const shape: TrackShape = { ...TRACK_ROOM[count], markWidth, slowUs }
  const requestTimes = new Set(interventions.filter((other) => isRequestOrAction(categoryOf(other))).map(startTime))
  return {
    slim: {
      endGutter: GUTTER_PX + totals.px,
      knobY: isComparing ? heightOf(shape) + 2 : middleOf(shape),
    },
    gutter: GUTTER_PX,
    height: () => heightOf(shape) * (isComparing ? 2 : 1),
    draw: ({ scale, isScrubbing }) => (
      <div className={styles.tracks} data-totals={totals.form}>
        {runs.map((run, index) => (
          <Track key={index} {...run} {...common} scale={scale} shape={shape} isScrubbing={isScrubbing} />
        ))}
        {[...requestTimes].map(
          (t) => isInView(scale, t) && <i key={t} style={{ left: xOf(scale, t), top: middleOf(shape) }} />,
        )}
        {ownRequest && isInView(scale, ownRequest.t) && (
          <RequestMark mark={ownRequest.mark} at={{ left: xOf(scale, ownRequest.t), top: OWN_MARK_Y }} />
        )}
      </div>
    ),
  }
}
