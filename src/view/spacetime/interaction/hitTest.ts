// Finds what is under the pointer in the diagram: a message, an event on a lane, or just a lane.

import { clamp } from '../../../sim/clamp.ts'
import { partitionPoint } from '../../../sim/replay/partitionPoint.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { type TimeScale, xOf } from '../../timeline/timeScale.ts'
import type { MessageList } from '../data/messageList.ts'
import { type TraceIndex, timeOf } from '../data/traceIndex.ts'
import { type DiagramLayout, type Line, laneAt, laneCentreY, writeMessageLine } from '../layout.ts'

export type Hit =
  | { readonly kind: 'message'; readonly row: number }
  /** `eventId` is the nearest trace event within the tolerance, if any. */
  | { readonly kind: 'lane'; readonly lane: number; readonly eventId: number | null }

/** Points this close to a lane's centre line hit the lane rather than a message. */
const LANE_HIT_RADIUS_PX = 9

export interface HitQuery {
  /** In px from the left edge of the plot. Negative over the lane names. */
  readonly x: number
  /** In px from the top of the first lane. */
  readonly y: number
  /** How far the pointer may be from a line or an event, in px. */
  readonly tolerance: number
}

/**
 * Returns the message or lane at a point, or null if there is none. `visible` lists the messages that are drawn
 * individually.
 */
export function hitTest(
  index: TraceIndex,
  visible: MessageList,
  layout: DiagramLayout,
  scale: TimeScale,
  query: HitQuery,
): Hit | null {
  const { x, y, tolerance } = query
  const lane = laneAt(layout, y)
  const isOverName = lane >= 0 && x < 0
  if (isOverName) return { kind: 'lane', lane, eventId: null }
  const isOverLane = lane >= 0 && Math.abs(y - laneCentreY(layout, lane)) <= LANE_HIT_RADIUS_PX
  if (isOverLane) return { kind: 'lane', lane, eventId: findNearestEvent(index, lane, scale, x, tolerance) }
  const row = findNearestMessage(index, visible, layout, scale, query)
  if (row !== null) return { kind: 'message', row }
  // Only a touch has a tolerance this large. Fingers are imprecise, so a touch that misses selects the lane it is in.
  return lane >= 0 && tolerance > 2 * LANE_HIT_RADIUS_PX ? { kind: 'lane', lane, eventId: null } : null
}

function findNearestMessage(
  index: TraceIndex,
  visible: MessageList,
  layout: DiagramLayout,
  scale: TimeScale,
  { x, y, tolerance }: HitQuery,
): number | null {
  const line: Line = { x1: 0, y1: 0, x2: 0, y2: 0 }
  let best: number | null = null
  let bestDistance = tolerance
  for (let k = 0; k < visible.count; k++) {
    const row = visible.rows[k] as number
    writeMessageLine(index, row, layout, scale, line)
    if (x < line.x1 - tolerance || x > line.x2 + tolerance) continue
    const distance = distanceTo(line, x, y)
    if (distance > bestDistance) continue
    bestDistance = distance
    best = row
  }
  return best
}

function distanceTo({ x1, y1, x2, y2 }: Line, x: number, y: number): number {
  const dx = x2 - x1
  const dy = y2 - y1
  const fraction = clamp(((x - x1) * dx + (y - y1) * dy) / (dx * dx + dy * dy || 1), 0, 1)
  return Math.hypot(x1 + fraction * dx - x, y1 + fraction * dy - y)
}

/**
 * Returns the id of the navigable event on `lane` nearest to `x`, within the tolerance. If several events have the same
 * time, returns the first.
 */
function findNearestEvent(
  index: TraceIndex,
  lane: number,
  scale: TimeScale,
  x: number,
  tolerance: number,
): number | null {
  const laneEvents = index.lanes[lane]
  if (!laneEvents) return null
  const timeAtPosition = (i: number) => timeOf(index, laneEvents.eventIds[i] as number)
  const from = scale.from + ((x - tolerance) / scale.width) * scale.span
  const first = partitionPoint(laneEvents.count, (i) => timeAtPosition(i) >= from)
  let best: number | null = null
  let bestDistance = tolerance
  for (let i = first; i < laneEvents.count; i++) {
    const eventId = laneEvents.eventIds[i] as number
    const event = index.events.at(eventId)
    if (!event) continue
    const offset = xOf(scale, event.t) - x
    if (offset > tolerance) break
    if (!isNavigable(event) || Math.abs(offset) >= bestDistance) continue
    bestDistance = Math.abs(offset)
    best = eventId
  }
  return best
}

/** Returns false for a node's internal bookkeeping events, which the pointer and the keyboard skip. */
export function isNavigable(event: TraceEvent | undefined): boolean {
  // An event that is no longer in memory is skipped too.
  const type = event?.type ?? 'node.context'
  return type !== 'node.context' && type !== 'timer.set' && type !== 'timer.cancelled'
}
