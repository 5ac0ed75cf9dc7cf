// Decides how each message appears at one instant. How much can be seen depends on the speed of playback:
// - A flight that is long enough to follow is a token with a short tail.
// - A flight that is too short to follow leaves a trail, which runs along the link after it during playback.
// - Where such flights crowd together, each is a small dot in a stream, so the stream's density is the real rate.
// - A lost message stops where it was lost, and fades.
// All of this is computed from the trace, so a frame is the same whether the user played or jumped to it.
import { partitionPoint } from '../../sim/replay/partitionPoint.ts'
import { type Flight, flightProgress } from '../../sim/replay/runSnapshot.ts'
import { US_PER_S } from '../../sim/time.ts'
import { isSending, type TransitEvent } from '../../sim/trace.ts'
import type { Moment } from '../moment.ts'
import { isSampled, sampleTransits, strideFor } from './sampling.ts'

/** Durations in wall-clock seconds. */
const FOLLOWABLE_S = 0.15
const READABLE_S = 0.8
const TRAIL_S = 0.4
const STREAM_S = 0.8
const SPARSE_STREAM_S = 1.5
const BEAT_S = 0.25
const LOSS_S = 1.1

/** A short flight is part of a stream if this many others left on the same link in the `STREAM_S` before it. */
const STREAM_NEIGHBOURS = 4
/** With more dots than this in its streams, a picture is rushing. */
const RUSHING_DOTS = 50
const MAX_LOOKBACK_EVENTS = 30_000
/** With more recent events than this, every link shows the same fraction of its short flights. */
const MAX_UNSAMPLED_EVENTS = 3000
/** The largest sample of a link that carries a scene's `usualRate`. So small a sample is cheap, and can reach further back. */
const USUAL_SAMPLE = 10
const MAX_SPARSE_LOOKBACK_EVENTS = 200_000

export interface Sighting {
  readonly flight: Flight
  readonly kind: 'flying' | 'trail' | 'stream' | 'lost'
  /** How far along its link it is, from 0 to 1. */
  readonly progress: number
  /** From 0 to 1, as a loss fades. */
  readonly age?: number
  /** True for a flying message that is on screen long enough for a label to be read. */
  readonly isReadable?: boolean
  /** For a short flight: how many messages it stands for. That is more than one if only a sample is shown. */
  readonly weight?: number
  /** True for a message of the user's request, which is never left out of a sample. */
  readonly isOwn?: boolean
}

type Playback = Pick<Moment, 't' | 'snapshot' | 'events' | 'pace' | 'isPlaying' | 'ownMessages'>

/** `isHidden` says whether the picture leaves a message out, in which case its reply does not wait for it. */
export function sightMessages(
  playback: Playback,
  isHidden: (flight: Flight) => boolean = () => false,
  usualRate?: number,
): Sighting[] {
  const { t, snapshot, pace, isPlaying } = playback
  const sightings =
    usualRate === undefined ? sightShortFlights(playback, isHidden) : sightSparseStreams(playback, usualRate)
  for (const flight of snapshot.flights.values()) {
    const durationS = pace.seconds(flight.sent, flight.due)
    // At its true position, a short flight would only flicker. A paused frame does show it there.
    if (isPlaying && durationS < FOLLOWABLE_S) continue
    const isReadable = !isPlaying || durationS >= READABLE_S
    sightings.push({ flight, kind: 'flying', progress: flightProgress(flight, t), isReadable })
  }
  for (const { flight, t: lostAt } of snapshot.lostMessages) {
    const age = pace.seconds(lostAt, t) / LOSS_S
    if (age < 1) sightings.push({ flight, kind: 'lost', progress: flightProgress(flight, lostAt), age })
  }
  return sightings
}

/** Says whether so many messages flow that the picture's parts change faster than the eye can follow. */
export function isRush(sightings: readonly Sighting[]): boolean {
  const isSample = sightings.some(({ weight = 1 }) => weight > 1)
  return isSample || sightings.filter(({ kind }) => kind === 'stream').length > RUSHING_DOTS
}

interface ShortFlight {
  readonly flight: Flight
  /** Wall-clock seconds since it was sent. */
  readonly ageS: number
  /** How far it gets: 1, unless it is lost on the way. */
  readonly reach: number
  /** For an immediate reply, the id of its request. Its trail waits for that one's, so that the request is seen to bounce. */
  readonly requestId: number | undefined
}

function sightShortFlights(playback: Playback, isHidden: (flight: Flight) => boolean): Sighting[] {
  const sightings: Sighting[] = []
  const first = firstRecentIndex(playback, 3 * STREAM_S, MAX_LOOKBACK_EVENTS)
  const stride = strideFor(playback.snapshot.index - first, MAX_UNSAMPLED_EVENTS)
  const directions = [...findShortFlights(playback, first, stride).values()]
  const flightsById = new Map(directions.flat().map(({ flight }) => [flight.id, flight]))
  for (const flights of directions)
    for (const [index, { flight, ageS, reach, requestId }] of flights.entries()) {
      const neighbour = flights[index + STREAM_NEIGHBOURS]
      const isStream = neighbour !== undefined && neighbour.ageS - ageS < STREAM_S
      const request = isStream || requestId === undefined ? undefined : flightsById.get(requestId)
      const waits = requestId !== undefined && !(request && isHidden(request))
      const progress = ageS / (isStream ? STREAM_S : TRAIL_S) - (waits ? 1 : 0)
      if (progress < 0 || progress >= reach) continue
      sightings.push({ flight, kind: isStream ? 'stream' : 'trail', progress, weight: stride })
    }
  return sightings
}

/**
 * The sample depends on the speed but not on the traffic, so a busier link has more dots. A random sample would clump,
 * so each dot waits for the next beat before it sets off.
 */
function sightSparseStreams(playback: Playback, usualRate: number): Sighting[] {
  const { t, pace } = playback
  const weight = strideFor((usualRate * (pace.after(t, SPARSE_STREAM_S) - t)) / US_PER_S, USUAL_SAMPLE)
  const first = firstRecentIndex(playback, SPARSE_STREAM_S + BEAT_S, MAX_SPARSE_LOOKBACK_EVENTS)
  const nowS = pace.seconds(0, t)
  return [...findShortFlights(playback, first, weight).values()].flat().flatMap(({ flight, reach }) => {
    const progress = (nowS - BEAT_S * Math.ceil(pace.seconds(0, flight.sent) / BEAT_S)) / SPARSE_STREAM_S
    return progress >= 0 && progress < reach ? { flight, kind: 'stream' as const, progress, weight } : []
  })
}

/** Of the dots or the losses that are at the same point of a link, keeps only the latest. */
export function withoutOverlaps<T extends Sighting>(sightings: readonly T[]): T[] {
  const spotOf = ({ kind, flight, progress, isOwn }: T) =>
    kind === 'flying' || isOwn ? flight.id : `${kind} ${progress}`
  const oldestFirst = sightings.toSorted((a, b) => a.flight.id - b.flight.id)
  return [...new Map(oldestFirst.map((sighting) => [spotOf(sighting), sighting])).values()]
}

/** Returns the index of the oldest event of the last wall-clock `seconds`, looking back at most `maxEvents`. */
function firstRecentIndex({ t, snapshot, events, pace }: Playback, seconds: number, maxEvents: number): number {
  const since = pace.after(t, -seconds)
  const oldest = Math.max(0, snapshot.index - maxEvents)
  return oldest + partitionPoint(snapshot.index - oldest, (offset) => (events.at(oldest + offset)?.t ?? -1) >= since)
}

/** Returns the sample of the transits since event `first`, and those of the user's request. */
function withOwnTransits({ snapshot, events, ownMessages }: Playback, first: number, stride: number): TransitEvent[] {
  const sample = sampleTransits(events, first, snapshot.index, stride)
  if (stride === 1 || !ownMessages) return sample
  const since = events.at(first)?.t ?? Number.POSITIVE_INFINITY
  const missing = [...ownMessages.values()]
    .flat()
    .filter(({ id, t }) => !isSampled(id, stride) && since <= t && t <= snapshot.t)
  return missing.length > 0 ? [...sample, ...missing].sort((a, b) => a.t - b.t) : sample
}

/** Returns the flights since event `first` that were too short to follow, newest first, grouped by sender and receiver. */
function findShortFlights(playback: Playback, first: number, stride: number): Map<string, ShortFlight[]> {
  const { t, events, pace } = playback
  const byDirection = new Map<string, ShortFlight[]>()
  const lossTimes = new Map<number, number>()
  const delayed = new Set<number>()
  for (const event of withOwnTransits(playback, first, stride).reverse()) {
    if (event.type === 'message.dropped') lossTimes.set(event.id, event.t)
    if (event.type === 'message.delayed') delayed.add(event.id)
    if (!isSending(event)) continue
    const { id, from, to, message, t: sent, due } = event
    if (delayed.has(id) || pace.seconds(sent, due) >= FOLLOWABLE_S) continue
    const flight = { id, from, to, message, sent, due }
    const direction = `${from} ${to}`
    const flights = byDirection.get(direction) ?? []
    if (flights.length === 0) byDirection.set(direction, flights)
    const cause = event.cause === undefined ? undefined : events.at(event.cause)
    flights.push({
      flight,
      ageS: pace.seconds(sent, t),
      reach: flightProgress(flight, lossTimes.get(id) ?? due),
      requestId: cause?.type === 'message.delivered' && cause.from === to ? cause.id : undefined,
    })
  }
  return byDirection
}
