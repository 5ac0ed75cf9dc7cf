// Computes the positions of all messages in a frame: those in flight, and lost ones, which stop and fade.
// `flights`, `paths`, `fraction`, the coordinates and `tone` are parallel arrays. They and `losses` are reused between frames to avoid
// allocation, so only the first `count` (or `lossCount`) entries are valid.
import { snapToSteps } from '../../../drawing/links/drawMessages.ts'
import { type Flight, flightProgress } from '../../../sim/replay/runSnapshot.ts'
import type { DropReason } from '../../../sim/trace.ts'
import { MESSAGE_TONES } from '../../colours.ts'
import type { Frame } from '../../frame.ts'
import { isInside, type Point, pad } from '../../geometry/boxes.ts'
import { findNodes } from '../../geometry/targets.ts'
import { messageTone, type PatternStyles } from '../../patternStyles.ts'
import { outerNameBoxOf } from '../layout/footprint.ts'
import type { Layout, PlacedNode } from '../layout/geometry.ts'
import { cutOf } from '../nodes/labelTexts.ts'
import { crossingFraction } from '../partition/boundary.ts'
import {
  dropFraction,
  type FlightPath,
  fadeProgress,
  fractionBeforeDrop,
  type MutablePoint,
  pathBetween,
  writePointAt,
} from './flightPath.ts'
import { trailsAt } from './trails.ts'

export interface MessagePositions {
  count: number
  /** True if there are too many messages to draw tails. */
  isCrowded: boolean
  readonly flights: Flight[]
  readonly x: number[]
  readonly y: number[]
  readonly paths: FlightPath[]
  /** How much of its path each message has covered. */
  readonly fraction: number[]
  /** Index into MESSAGE_TONES. */
  readonly tone: number[]
  lossCount: number
  /** Paths of recent messages that were too fast to see. `age` goes from 0 to 1 as a trail fades. */
  trails: readonly { readonly id: number; readonly path: FlightPath; readonly tone: number; readonly age: number }[]
  readonly losses: { x: number; y: number; progress: number; reason: DropReason }[]
}

/** With more messages than this, they are drawn smaller and without tails. */
const MAX_UNCROWDED_MESSAGES = 150

/** Health checks and heartbeats are sent constantly, so their trails would clutter the stage. */
const PROBE_TONE = MESSAGE_TONES.indexOf('probe')

/** A loss at the receiver is marked this many px before it, so that the cross does not cover the node. */
const CROSS_CLEARANCE = 10

function createEmptyPositions(): MessagePositions {
  const lists = { flights: [], x: [], y: [], paths: [], fraction: [], tone: [] }
  return { count: 0, isCrowded: false, ...lists, lossCount: 0, trails: [], losses: [] }
}

/** Returns a function that locates the messages of a frame. It caches paths, so each layout needs its own. */
export function createMessageLocator(layout: Layout, patternStyles: PatternStyles, reducedMotion: boolean) {
  const positions = createEmptyPositions()
  const trajectories = new Map<string, Map<string, Trajectory>>()
  const tones = new Map<string, number>()
  const point: MutablePoint = { x: 0, y: 0 }
  let partition: Frame['faults']['partition'] = null

  function trajectoryOf(from: string, to: string, frame: Frame): Trajectory | undefined {
    const cached = trajectories.get(from)?.get(to)
    if (cached) return cached
    const a = layout.nodes.get(from)
    const b = layout.nodes.get(to)
    if (!a || !b) return undefined
    const path = pathBetween(a, b, bendOf(layout, from, to))
    const trajectory = { path, barrier: barrierFraction(frame, layout, from, to), lastLoss: lastLossFraction(path, b) }
    if (!trajectories.has(from)) trajectories.set(from, new Map())
    trajectories.get(from)?.set(to, trajectory)
    return trajectory
  }

  function toneIndexOf(type: string): number {
    let tone = tones.get(type)
    if (tone === undefined) {
      tone = MESSAGE_TONES.indexOf(messageTone(patternStyles, type))
      tones.set(type, tone)
    }
    return tone
  }

  function addFlight(flight: Flight, frame: Frame): void {
    const trajectory = trajectoryOf(flight.from, flight.to, frame)
    if (!trajectory) return
    const outcome = frame.outcomeOf(flight.id)
    const isBlocked = outcome?.reason === 'partition' || outcome?.reason === 'cut'
    const fraction = isBlocked
      ? fractionBeforeDrop(dropFraction(flight, outcome.t, trajectory.barrier), flight, outcome.t, frame.t)
      : flightProgress(flight, frame.t)
    const k = positions.count++
    positions.flights[k] = flight
    positions.tone[k] = toneIndexOf(flight.message.type)
    const shown = reducedMotion ? snapToSteps(fraction) : fraction
    positions.paths[k] = trajectory.path
    positions.fraction[k] = shown
    writePointAt(trajectory.path, shown, point)
    positions.x[k] = point.x
    positions.y[k] = point.y
  }

  function addLosses(frame: Frame): void {
    for (const { flight, t, reason } of frame.snapshot.lostMessages) {
      const progress = fadeProgress(frame.pace.seconds(t, frame.t))
      const trajectory = progress < 1 ? trajectoryOf(flight.from, flight.to, frame) : undefined
      if (!trajectory) continue
      const fraction = Math.min(trajectory.lastLoss, dropFraction(flight, t, trajectory.barrier))
      writePointAt(trajectory.path, fraction, point)
      const loss = { x: point.x, y: point.y, progress, reason }
      positions.losses[positions.lossCount++] = loss
    }
  }

  function trailsOf(frame: Frame): MessagePositions['trails'] {
    return trailsAt(frame, (type) => toneIndexOf(type) !== PROBE_TONE).flatMap(({ sent, age }) => {
      const trajectory = trajectoryOf(sent.from, sent.to, frame)
      return trajectory ? [{ id: sent.id, path: trajectory.path, tone: toneIndexOf(sent.message.type), age }] : []
    })
  }

  /** Returns the same object on every call, updated in place. */
  return (frame: Frame): MessagePositions => {
    // The cached barriers depend on the partition.
    if (frame.faults.partition !== partition) trajectories.clear()
    partition = frame.faults.partition
    positions.count = 0
    positions.lossCount = 0
    positions.isCrowded = frame.snapshot.flights.size > MAX_UNCROWDED_MESSAGES
    for (const flight of frame.snapshot.flights.values()) addFlight(flight, frame)
    addLosses(frame)
    positions.trails = reducedMotion || positions.isCrowded ? [] : trailsOf(frame)
    return positions
  }
}

interface Trajectory {
  readonly path: FlightPath
  /** The fraction of the path at which a blocked message stops. */
  readonly barrier: number
  /** The last fraction of the path at which a loss can be marked without covering the receiver or its name. */
  readonly lastLoss: number
}

function lastLossFraction(path: FlightPath, receiver: PlacedNode): number {
  const name = outerNameBoxOf(receiver)
  const point = { x: 0, y: 0, width: 0, height: 0 }
  let fraction = 1 - CROSS_CLEARANCE / (path.length || 1)
  for (; name && fraction > 0.5; fraction -= 0.02) {
    writePointAt(path, fraction, point)
    if (!isInside(point, pad(name, CROSS_CLEARANCE))) break
  }
  return Math.max(0.5, fraction)
}

/** Returns how far the link between two nodes bends to the left, seen from the sender. */
function bendOf({ links }: Layout, from: string, to: string): number {
  const link = links.find(({ a, b }) => (a === from && b === to) || (a === to && b === from))
  return (link?.bend ?? 0) * (link?.a === from ? 1 : -1)
}

// Returns the fraction of the path at which a blocked message stops: at the partition boundary, or halfway along a cut
// link, where the cut's tear is.
function barrierFraction({ faults }: Frame, layout: Layout, from: string, to: string): number {
  if (!faults.partition || cutOf(faults, from, to)) return 0.5
  const groups = faults.partition.map((group) => findNodes(layout.nodes, group))
  return crossingFraction(groups, layout.nodes.get(from) as Point, layout.nodes.get(to) as Point)
}

/** Returns the id of the nearest message within `maxDistance` px of (x, y), or null. */
export function findNearestMessage(
  positions: MessagePositions,
  x: number,
  y: number,
  maxDistance: number,
): number | null {
  let nearest: number | null = null
  let nearestDistance = maxDistance
  for (let k = 0; k < positions.count; k++) {
    const distance = Math.hypot((positions.x[k] as number) - x, (positions.y[k] as number) - y)
    if (distance > nearestDistance) continue
    nearestDistance = distance
    nearest = (positions.flights[k] as Flight).id
  }
  return nearest
}

/** Returns the position of a message, or null if it is not in flight. */
export function positionOfMessage({ count, flights, x, y }: MessagePositions, message: number): Point | null {
  for (let k = 0; k < count; k++) {
    if (flights[k]?.id === message) return { x: x[k] as number, y: y[k] as number }
  }
  return null
}
