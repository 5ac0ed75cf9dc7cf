// The times at which interventions start and end, which is when the kernel acts on them.
import { type Intervention, startTime } from '../intervention.ts'
import { endTime, rampOf } from './activeFaults.ts'

export interface Boundary {
  readonly at: number
  readonly edge: 'start' | 'end'
  readonly intervention: Intervention
}

/**
 * Returns the boundaries in time order. Among boundaries with the same time, ends come before starts, and the remaining
 * ties follow the order of `interventions`.
 */
export function boundariesOf(interventions: readonly Intervention[]): Boundary[] {
  const boundaries: Boundary[] = []
  for (const intervention of interventions) {
    // `drop message N` without a time has no boundary. The network looks it up when the message is sent.
    if (intervention.kind === 'dropMessage' && intervention.at === undefined) continue
    boundaries.push({ at: startTime(intervention), edge: 'start', intervention })
    const until = 'from' in intervention ? endTime(intervention, interventions) : Number.POSITIVE_INFINITY
    // A span of zero length is never active, so its end is not reported.
    const hasEnd = until > startTime(intervention) && until < Number.POSITIVE_INFINITY
    if (hasEnd) boundaries.push({ at: until, edge: 'end', intervention })
  }
  const rank = { end: 0, start: 1 }
  return boundaries.sort((a, b) => a.at - b.at || rank[a.edge] - rank[b.edge])
}

/**
 * Returns the earliest time (µs) at which two lists of interventions can lead to different traces, or Infinity if they
 * cannot. `sentAt` gives the time at which a message was sent, for messages that are dropped by id.
 */
export function firstDifference(
  before: readonly Intervention[],
  after: readonly Intervention[],
  sentAt: (message: number) => number,
): number {
  return firstDifferenceBy(before, after, sentAt, (boundary) => JSON.stringify(boundary))
}

/**
 * Like `firstDifference`, but ignores differences that the user cannot see. If only the end of a fault has changed, the
 * runs look the same until the earlier end, although the fault's text in the trace differs as soon as it starts. A
 * message dropped by id without a time counts as a difference at time 0.
 */
export function firstVisibleDifference(before: readonly Intervention[], after: readonly Intervention[]): number {
  const keyIgnoringEnd = ({ at, edge, intervention }: Boundary) => {
    // A traffic ramp that is cut short has another last factor, but the same slope.
    const ramp = intervention.kind === 'traffic' ? rampOf(intervention) : null
    const slope = ramp && { factor: ((ramp.factor - ramp.first) / (ramp.to - ramp.from)).toPrecision(6) }
    return JSON.stringify([at, edge, { ...intervention, ...slope, to: null }])
  }
  return firstDifferenceBy(before, after, () => 0, keyIgnoringEnd)
}

function firstDifferenceBy(
  before: readonly Intervention[],
  after: readonly Intervention[],
  sentAt: (message: number) => number,
  keyOf: (boundary: Boundary) => string,
): number {
  const old = boundariesOf(before)
  const next = boundariesOf(after)
  const isSame = (a: Boundary, b: Boundary) => keyOf(a) === keyOf(b)
  let index = 0
  while (index < old.length && index < next.length && isSame(old[index] as Boundary, next[index] as Boundary))
    index += 1
  const byTime = Math.min(old[index]?.at ?? Number.POSITIVE_INFINITY, next[index]?.at ?? Number.POSITIVE_INFINITY)
  const droppedBefore = alwaysDroppedMessages(before)
  const droppedAfter = alwaysDroppedMessages(after)
  const changed = [
    ...droppedBefore.filter((id) => !droppedAfter.includes(id)),
    ...droppedAfter.filter((id) => !droppedBefore.includes(id)),
  ]
  return Math.min(byTime, ...changed.map(sentAt))
}

/** Returns the ids of the messages that are dropped whenever they are sent. */
export function alwaysDroppedMessages(interventions: readonly Intervention[]): number[] {
  return interventions.flatMap((intervention) =>
    intervention.kind === 'dropMessage' && intervention.at === undefined ? [intervention.message] : [],
  )
}
