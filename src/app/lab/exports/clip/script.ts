// A script says what an exported clip shows: which runs, and a list of shots. Each frame follows from its number alone,
// so the file is the same however long a frame takes to draw.
import type { Shape } from '../../../../drawing/canvas/canvas.ts'
import type { Size } from '../../../../drawing/canvas/geometry.ts'
import type { Picture } from '../../../../drawing/picture.ts'
import type { StatusHistory } from '../../../../impact/status/statusHistory.ts'
import type { Level } from '../../../../pattern-api/status.ts'
import type { Stretch } from '../../../../runs/links/excerpt.ts'
import type { RecordedRun } from '../../../../runs/walkthroughs/evaluateStep.ts'
import type { TimedCaption } from '../../../../session/playback/captionFold.ts'
import { isHeadline } from '../../../../session/playback/headlines.ts'
import { clamp } from '../../../../sim/clamp.ts'
import type { Mark } from '../../../../sim/violation.ts'
import type { Language } from '../../../../text/localizedText.ts'
import type { Pace } from '../../../../view/frame.ts'
import type { Marker } from '../../../../view/timeline/markers/markers.ts'
import { formatCaption } from '../../../display/narration/formatCaption.ts'

export interface Script {
  /** Without its extension. */
  readonly fileName: string
  readonly title: string
  /** One run, or the two of a comparison. The shots' marks are about the first. */
  readonly panels: readonly Panel[]
  /** The ids of the nodes and parts to leave out. */
  readonly hidden?: readonly string[] | undefined
  readonly shots: readonly Shot[]
  readonly bar?: Bar
}

export type ScriptWriter = (language: Language, signal: AbortSignal) => Promise<Script>

export interface Panel {
  readonly recorded: RecordedRun
  readonly picture: Picture<unknown>
  /** In a comparison, the settings in which this run differs from the other. */
  readonly title?: string
}

/** The playback bar under a run's clip. */
export interface Bar extends Stretch {
  /** One for each panel. */
  readonly histories: readonly StatusHistory[]
  readonly markers: readonly Marker[]
  /** A request that has taken this long (µs) has the tallest mark. */
  readonly slowUs: number
}

export interface ShownStatus {
  readonly level: Level | null
  /** Counts the violated claims, if there are any. */
  readonly violations: string | undefined
  /** The sentence, with its numbers as they are at `t` (µs). */
  saysAt(t: number): string
}

/** What is said about the picture. */
export interface Commentary {
  readonly caption: string
  /** True for a text that only sets the scene, such as a lead-in. */
  readonly isQuiet?: boolean
  readonly highlighted?: readonly string[] | undefined
  readonly marks?: readonly Mark[] | undefined
  readonly status?: ShownStatus | undefined
  readonly board?: Board
}

/** What a shot shows in the room of the runs' pictures. */
export interface Board {
  /** Keeps the pictures, smaller, in the place of a diagram. */
  readonly showsPictures?: boolean
  readonly diagram?: (Size & { readonly shapes: readonly Shape[] }) | undefined
  readonly paragraphs?: readonly Paragraph[]
}

export interface Paragraph {
  readonly text: string
  readonly style: 'heading' | 'title' | 'closing' | 'body' | 'note' | 'warning' | 'violation' | 'signature'
}

/** A stretch that is played with one commentary. If it is empty, the picture is held. */
export interface Shot extends Stretch, Commentary {
  readonly seconds: number
  /** Even a held picture needs it, because it decides how messages are drawn. */
  readonly pace: Pace
}

/** What one frame shows. */
export interface Instant {
  readonly shot: Shot
  /** The playhead, in µs. */
  readonly t: number
  /** The time since the start of the clip. */
  readonly clipMs: number
}

/** The shortest time for which a clip rests on its last picture. */
const REST_S = 3

export function play(pace: Pace, { fromUs, toUs }: Stretch, commentary: Commentary): Shot {
  return { ...commentary, pace, fromUs, toUs, seconds: pace.seconds(fromUs, toUs) }
}

export function hold(pace: Pace, t: number, seconds: number, commentary: Commentary): Shot {
  return { ...commentary, pace, fromUs: t, toUs: t, seconds }
}

/** Plays a stretch with a run's own captions, then holds its last picture until the last caption has been read. */
export function playWithCaptions(
  pace: Pace,
  { fromUs, toUs }: Stretch,
  captions: readonly TimedCaption[],
  language: Language,
): Shot[] {
  const reached = captions.filter(({ t }) => t <= toUs)
  const cues: (Commentary & { readonly t: number })[] = [{ t: fromUs, caption: '' }]
  for (const [index, timed] of reached.entries()) {
    const caption = formatCaption(timed.says, language)
    const endUs = clamp(timed.outdatedAt ?? toUs, timed.t, pace.after(timed.t, timed.readingS))
    cues.push({ t: timed.t, caption, marks: isHeadline(timed) ? timed.account.marks : undefined })
    if (!isHeadline(timed) && endUs < (reached[index + 1]?.t ?? toUs)) cues.push({ t: endUs, caption: '' })
  }
  const shots = cues.map(({ t, ...commentary }, index) =>
    play(pace, { fromUs: Math.max(t, fromUs), toUs: cues[index + 1]?.t ?? toUs }, commentary),
  )
  const last = reached.at(-1)
  const unreadS = last ? last.readingS - pace.seconds(Math.max(last.t, fromUs), toUs) : 0
  return [
    ...shots.filter(({ seconds }) => seconds > 0),
    hold(pace, toUs, Math.max(REST_S, unreadS), shots.at(-1) as Shot),
  ]
}

export function secondsOf(shots: readonly Shot[]): number {
  return shots.reduce((sum, { seconds }) => sum + seconds, 0)
}

export function instantsOf(shots: readonly Shot[], framesPerSecond: number): Instant[] {
  const instants: Instant[] = []
  let startS = 0
  for (const shot of shots) {
    while (instants.length / framesPerSecond < startS + shot.seconds) {
      const clipS = instants.length / framesPerSecond
      const t = shot.pace.after(shot.fromUs, clipS - startS)
      instants.push({ shot, t: Math.min(Math.max(t, shot.fromUs), shot.toUs), clipMs: clipS * 1000 })
    }
    startS += shot.seconds
  }
  return instants
}
