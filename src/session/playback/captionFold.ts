// Computes a pattern's captions incrementally from a trace that grows and forks, so that they are known ahead of the
// playhead. The same pass notes when messages are in flight.
import type { Caption, Captions } from '../../pattern-api/caption.ts'
import { createForkDetector } from '../../sim/replay/forkDetector.ts'
import { partitionPoint } from '../../sim/replay/partitionPoint.ts'
import type { EventLookup, Trace } from '../../sim/replay/traceBuffer.ts'
import { US_PER_MS } from '../../sim/time.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { addFlight, type Flight, MIN_TRANSIT_US } from './flights.ts'
import type { KeyEvent } from './pace.ts'

/** A caption with its timing. `index` is the position in the trace of the event that produced it. */
export interface TimedCaption extends Caption, KeyEvent {
  readonly index: number
  /** When the quantity or the state that it reports changed (µs), if that was before the next caption. */
  readonly outdatedAt?: number
  /** When its event happened again for another round or request (µs), without a caption. */
  readonly repeatedAt?: number
  /** True for an author's own words, which come from no event, and are shown exactly as they were written. */
  readonly isNote?: true
}

export interface CaptionFold {
  /** The captions computed so far, in order of time. */
  readonly captions: readonly TimedCaption[]
  /** The flights found so far. The array is updated in place. */
  readonly flights: readonly Flight[]
  /** The number of events folded so far. */
  readonly length: number
  /**
   * Discards captions that a fork has invalidated, then folds up to `maxEvents` more events. Returns true once it has
   * reached the end of the trace.
   */
  advance(trace: Trace, maxEvents: number): boolean
}

/** The fold's state after `index` events. After a fork, folding resumes from the last checkpoint before it. */
interface Checkpoint {
  readonly index: number
  readonly state: unknown
  readonly captionCount: number
  /** It may have been outdated since. */
  readonly lastCaption: TimedCaption | undefined
  readonly flightCount: number
  /** Later messages may have extended this flight. */
  readonly lastFlight: Flight | undefined
}

const CHECKPOINT_INTERVAL = 4096

export function createCaptionFold({ start, next }: Captions): CaptionFold {
  let captions: readonly TimedCaption[] = []
  let index = 0
  let state = start
  const flights: Flight[] = []
  const checkpoint = (): Checkpoint => ({
    index,
    state,
    captionCount: captions.length,
    lastCaption: captions.at(-1),
    flightCount: flights.length,
    lastFlight: flights.at(-1),
  })
  const checkpoints = [checkpoint()]
  const unchangedLengthOf = createForkDetector()

  function rewind(unchangedLength: number): void {
    checkpoints.length = checkpoints.findLastIndex((candidate) => candidate.index <= unchangedLength) + 1
    const latest = checkpoints[checkpoints.length - 1] as Checkpoint
    index = latest.index
    state = latest.state
    flights.length = latest.flightCount
    if (latest.lastFlight) flights[latest.flightCount - 1] = latest.lastFlight
    if (latest.lastCaption === captions.at(-1)) return
    captions = latest.lastCaption ? [...captions.slice(0, latest.captionCount - 1), latest.lastCaption] : []
  }

  function advance(trace: Trace, maxEvents: number): boolean {
    const unchangedLength = unchangedLengthOf(trace)
    if (unchangedLength < index) rewind(unchangedLength)
    // After a long seek, the events in between may no longer be in memory. They get no captions.
    index = Math.max(index, trace.start)
    const end = Math.min(trace.length, index + maxEvents)
    // `captions` is replaced only if it changes, because callers use its identity as a cache key.
    const updated = [...captions]
    const emit = (caption: Caption) => {
      const timed = timeCaption(caption, trace, index)
      // Keep only the last caption of an instant.
      if (updated.at(-1)?.t === timed.t) updated.pop()
      updated.push(timed)
      captions = updated
    }
    const checkLatest = (event: TraceEvent) => {
      const latest = updated.at(-1)
      if (!latest || latest.outdatedAt !== undefined || latest.t === event.t) return
      const isFalse = latest.staysTrue?.(state, event) === false
      if (!isFalse && (latest.repeatedAt !== undefined || !latest.isRepeated?.(state))) return
      updated[updated.length - 1] = { ...latest, [isFalse ? 'outdatedAt' : 'repeatedAt']: event.t }
      captions = updated
    }
    while (index < end) {
      const event = trace.at(index) as TraceEvent
      state = next(state, event, emit, index)
      checkLatest(event)
      if (event.type === 'message.sent') addFlight(flights, event)
      index += 1
      if (index % CHECKPOINT_INTERVAL === 0) checkpoints.push(checkpoint())
    }
    return index >= trace.length
  }

  return {
    get captions() {
      return captions
    },
    flights,
    get length() {
      return index
    },
    advance,
  }
}

/** `index` is the id of the event that the caption describes. */
export function timeCaption(caption: Caption, events: EventLookup, index: number): TimedCaption {
  const { t } = events.at(index) as TraceEvent
  const transitUs = transitTimeAt(events, index, caption.node)
  return { ...caption, index, t, transitUs, readingS: readingTimeOf(caption.says) }
}

/** In wall-clock seconds: the time to notice a new caption, and to read each of its words. */
const NOTICE_S = 1
const WORD_S = 0.3

/** The pace is the same in both languages, so it allows for the average of the two texts. */
export function readingTimeOf({ en, fr }: LocalizedText): number {
  const words = `${en} ${fr}`.split(' ').length / 2
  return NOTICE_S + words * WORD_S
}

/** Returns the latest caption at or before `t` (µs). */
export function captionAt(captions: readonly TimedCaption[], t: number): TimedCaption | undefined {
  return captions[partitionPoint(captions.length, (index) => (captions[index] as TimedCaption).t > t) - 1]
}

/** How many events to search backwards for a previous message. */
const LOOKBACK_EVENTS = 500
/** The transit time to use when there is no message to measure. */
const DEFAULT_TRANSIT_US = 10 * US_PER_MS

/**
 * Returns the median transit time (µs) of the messages that `node` sends at the instant of event `id`. If it sends
 * none, returns the transit time of the latest message from any node, or a default.
 */
function transitTimeAt(events: EventLookup, id: number, node: string | undefined): number {
  const { t } = events.at(id) as TraceEvent
  const transitTimes: number[] = []
  let first = id
  while (events.at(first - 1)?.t === t) first -= 1
  for (let index = first; events.at(index)?.t === t; index++) {
    const event = events.at(index) as TraceEvent
    if (event.type === 'message.sent' && event.from === node) transitTimes.push(event.due - t)
  }
  if (transitTimes.length > 0)
    return Math.max(MIN_TRANSIT_US, transitTimes.sort((a, b) => a - b)[transitTimes.length >> 1] as number)
  for (let index = id; index > id - LOOKBACK_EVENTS; index--) {
    const event = events.at(index)
    if (event?.type === 'message.sent') return Math.max(MIN_TRANSIT_US, event.due - event.t)
  }
  return DEFAULT_TRANSIT_US
}
