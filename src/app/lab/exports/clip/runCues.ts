// Lists what a clip of a run could say, and how much each text matters. Times are in µs.
import type { StatusHistory } from '../../../../impact/status/statusHistory.ts'
import type { Status } from '../../../../pattern-api/status.ts'
import type { Stretch } from '../../../../runs/links/excerpt.ts'
import { readingTimeOf, type TimedCaption } from '../../../../session/playback/captionFold.ts'
import { isHeadline } from '../../../../session/playback/headlines.ts'
import { partitionPoint } from '../../../../sim/replay/partitionPoint.ts'
import { US_PER_MS } from '../../../../sim/time.ts'
import type { Mark } from '../../../../sim/violation.ts'
import type { Language } from '../../../../text/localizedText.ts'
import { formatCaption } from '../../../display/narration/formatCaption.ts'
import { maskNumbers } from '../../../display/status/holdStatus.ts'
import type { Cue, Rank } from './plot.ts'

export interface StatusCue extends Cue {
  readonly endUs: number
  readonly status: Status
}

export interface CaptionCue extends Cue {
  readonly caption: string
  readonly marks?: readonly Mark[]
}

export const secondsToRead = (text: string): number => readingTimeOf({ en: text, fr: text })

/** The time to recognise a sentence that has already been read, or one much like it. */
const REREADING_S = 2.5
/** Two sentences are much alike if this share of the second one's words are in the first. */
const SHARED_WORDS = 0.75

/** A brief count that ends a status, such as “2 orders are waiting.” It comes, goes and turns plural within an instant. */
const TALLY = /(?<=\.) #(?: [^ .]+){1,5}\.$/

const gistOf = ({ says }: Status) => maskNumbers(says.en).replace(TALLY, '')

export const isSameSentence = (a: Status, b: Status | null): boolean => a.level === b?.level && gistOf(a) === gistOf(b)

/** One cue for each new sentence, from the exact instant at which it is true. `actionTimes` are those of faults and repairs. */
export function statusCues(
  history: StatusHistory,
  { fromUs, toUs }: Stretch,
  actionTimes: readonly number[],
  language: Language,
): StatusCue[] {
  const samples = [fromUs, ...history.changes.map(({ t }) => t).filter((t) => t > fromUs && t < toUs), toUs]
  const spans: { t: number; status: Status }[] = []
  for (const [index, sampleUs] of samples.entries()) {
    const status = history.statusAt(sampleUs)
    if (!status || isSameSentence(status, spans.at(-1)?.status ?? null)) continue
    // In slow motion, the gap between two samples would leave the status seconds behind the picture.
    const firstUs = index === 0 ? sampleUs : (samples[index - 1] as number) + 1
    const t =
      firstUs + partitionPoint(sampleUs - firstUs, (us) => isSameSentence(status, history.statusAt(firstUs + us)))
    spans.push({ t, status: history.statusAt(t) ?? status })
  }
  const read = new Set<string>()
  return spans.map(({ t, status }, index) => {
    const endUs = spans[index + 1]?.t ?? toUs
    const isTurn = (index > 0 && status.level !== spans[index - 1]?.status.level) || actionTimes.includes(t)
    const rank: Rank = index === spans.length - 1 ? 'essential' : isTurn ? 'level' : 'status'
    const sentence = maskNumbers(status.says[language])
    const isFamiliar = [...read].some((earlier) => isMuchLike(earlier, sentence))
    if (rank !== 'status') read.add(sentence)
    // The opening status only sets the scene.
    const isBrief = isFamiliar || (index === 0 && !isTurn && status.level === 'working')
    return { t, endUs, status, rank, readingS: isBrief ? REREADING_S : secondsToRead(sentence) }
  })
}

function isMuchLike(earlier: string, sentence: string): boolean {
  const [known, words] = [new Set(earlier.split(' ')), sentence.split(' ')]
  return words.filter((word) => known.has(word)).length >= SHARED_WORDS * words.length
}

interface Turns {
  readonly actionTimes: readonly number[]
  readonly statusTimes: readonly number[]
  /** Set for an unedited situation, whose captions were written to make its point. */
  readonly mainEventUs: number | undefined
}

/** An action has a cue of its own, which its caption would only repeat. */
export function captionCues(
  captions: readonly TimedCaption[],
  { fromUs, toUs }: Stretch,
  { actionTimes, statusTimes, mainEventUs }: Turns,
  language: Language,
): CaptionCue[] {
  const shown = captions.filter(({ t }) => t >= fromUs && t <= toUs)
  const violations = shown.filter(isHeadline)
  const changes = new Set(statusTimes)
  function rankOf({ t, explains }: TimedCaption, next: TimedCaption | undefined): Rank {
    if (mainEventUs !== undefined) return Math.floor(t / US_PER_MS) * US_PER_MS === mainEventUs ? 'level' : 'cause'
    const leadsToViolation =
      isHeadline(next) || violations.some(({ claim, t: at }) => t < at && explains?.includes(claim))
    return changes.has(t) || leadsToViolation ? 'cause' : 'caption'
  }
  return shown.flatMap((timed, index): CaptionCue | [] => {
    const caption = timed.isNote ? timed.says[language] : formatCaption(timed.says, language)
    const cue = { t: timed.t, caption, readingS: secondsToRead(caption) }
    if (isHeadline(timed)) return { ...cue, rank: 'essential', marks: timed.account.marks }
    if (timed.isNote) return { ...cue, rank: 'essential' }
    const next = shown[index + 1]
    const rank = rankOf(timed, next)
    // A routine step is over at the next one, even if the clip has no time for that one.
    const endUs = Math.min(timed.outdatedAt ?? toUs, rank === 'caption' && next ? next.t : toUs, toUs)
    return actionTimes.includes(timed.t) ? [] : { ...cue, endUs, rank }
  })
}
