// Turns the cues of a run into the shots that play its stretch. Times are in µs.
import type { Stretch } from '../../../../runs/links/excerpt.ts'
import type { Flight } from '../../../../session/playback/flights.ts'
import { createPaceOfPeriods } from '../../../../session/playback/pace.ts'
import type { Pace } from '../../../../view/frame.ts'
import { HOLD_MS } from '../../../display/status/holdStatus.ts'
import { chooseCues, type Limits, periodsOf } from './plot.ts'
import { type CaptionCue, type StatusCue, secondsToRead } from './runCues.ts'
import { type Commentary, hold, play, type Shot, type ShownStatus } from './script.ts'

export interface Plot {
  readonly stretch: Stretch
  /** Of two at one instant, the first is shown first. */
  readonly captions: readonly CaptionCue[]
  readonly statuses: readonly StatusCue[]
  showStatus(cue: StatusCue, t: number): ShownStatus
}

export interface Timing {
  /** The fastest that the clip may play. */
  readonly pace: Pace
  /** Without them, the clip keeps to `pace`, and shows the captions that there is time to glance at. */
  readonly limits?: Limits
  readonly flights: readonly Flight[]
}

const GLANCE_S = 2
/** How long a caption may stay once it has been read, in seconds. */
const LINGER_S = 1
const NO_WAITING: Limits = { level: 0, status: 0, cause: 0, caption: 0 }

/** The last shot holds the final picture until its texts have been read. */
export function plotShots({ stretch, captions, statuses, showStatus }: Plot, timing: Timing): Shot[] {
  const { fromUs, toUs } = stretch
  const { limits, flights } = timing
  const timed = <C extends CaptionCue | StatusCue>(cue: C): C =>
    limits ? cue : { ...cue, readingS: Math.min(cue.readingS, GLANCE_S) }
  const allStatuses = statuses.map(timed)
  // Of the statuses of one rank, those that last longest say the most about the run.
  const longestFirst = allStatuses.toSorted((a, b) => b.endUs - b.t - (a.endUs - a.t))
  const chosen = chooseCues([...captions.map(timed), ...longestFirst], stretch, timing.pace, limits ?? NO_WAITING)
  const periods = periodsOf(chosen, stretch, timing.pace)
  const before = { from: 0, to: fromUs, seconds: timing.pace.seconds(0, fromUs) }
  const played = [before, ...periods].filter(({ from, to }) => from < to)
  const pace = limits ? createPaceOfPeriods(played, flights, timing.pace.speedAt(toUs)) : timing.pace

  const shownCaptions = chosen.filter((cue) => 'caption' in cue)
  // As in the lab, a sentence that would flash past leaves the previous one in place, unless the level changes.
  const shownStatuses = allStatuses.filter(
    (cue, index) =>
      index === 0 || cue.rank !== 'status' || chosen.includes(cue) || 1000 * pace.seconds(cue.t, cue.endUs) >= HOLD_MS,
  )
  /** When the captions of an instant are no longer true, or have been read. */
  function endOfCaptionsAt(t: number): number {
    const cues = shownCaptions.filter((cue) => cue.t === t)
    const readingS = cues.reduce((sum, { caption }) => sum + secondsToRead(caption), LINGER_S)
    return Math.min(pace.after(t, readingS), ...cues.map(({ endUs = toUs }) => endUs))
  }
  const starts = [...periods.map(({ from }) => from), ...shownStatuses.map(({ t }) => t)]
  const times = [...new Set([...starts, ...shownCaptions.map(({ t }) => endOfCaptionsAt(t))])].sort((a, b) => a - b)
  let latest: Commentary = { caption: '' }
  let outdatedUs = toUs
  return times.map((t, index) => {
    const cues = shownCaptions.filter((cue) => cue.t === t)
    const status = shownStatuses.findLast((cue) => cue.t <= t)
    if (cues.length > 0) {
      const marks = cues.find((cue) => cue.marks)?.marks
      latest = { caption: cues.map(({ caption }) => caption).join(' '), marks }
      outdatedUs = endOfCaptionsAt(t)
    } else if ((status?.t === t || (t === outdatedUs && t < toUs)) && !latest.marks) latest = { caption: '' }
    const commentary = { ...latest, status: status && showStatus(status, t) }
    const next = times[index + 1]
    if (next === undefined) return hold(pace, t, periods.at(-1)?.seconds ?? 0, commentary)
    return play(pace, { fromUs: t, toUs: next }, commentary)
  })
}
