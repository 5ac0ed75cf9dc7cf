// The measurements that the stories quote and check. Each covers the last seconds before the end of a step.
import type { RunInstant } from '../../../pattern-api/walkthrough.ts'
import { US_PER_S } from '../../../sim/time.ts'
import type { Design } from '../../design.ts'
import { measureDesign } from '../../measurements/measureDesign.ts'
import { asDesignEvents } from '../../messages.ts'

const WINDOW_S = 3

export function loadOf(design: Design, id: string, { trace, t }: RunInstant) {
  const measured = measureDesign(design, asDesignEvents(trace), { fromUs: t - WINDOW_S * US_PER_S, untilUs: t })
    .components[id]
  if (!measured) throw new Error(`The design has no server ${id}.`)
  return {
    perSecond: Math.round(measured.received / WINDOW_S),
    busyPercent: Math.round(measured.busyPercent),
    hitPercent: Math.round(measured.hitPercent ?? 0),
    wastedPercent: Math.round(measured.abandonedWorkPercent ?? 0),
    longestQueue: measured.queueLength.max,
  }
}

/** The share of failures among the requests that have just ended, on one route or on all. */
export function failurePercent({ trace, t }: RunInstant, route?: string): number {
  const included = new Set<number>()
  const ended = { all: 0, failed: 0 }
  for (const event of asDesignEvents(trace)) {
    if (event.type === 'operation.invoked' && (!route || event.operation.route === route)) included.add(event.id)
    if (event.type !== 'operation.completed' || !included.has(event.id) || event.t <= t - WINDOW_S * US_PER_S) continue
    ended.all += 1
    if (event.outcome !== 'ok') ended.failed += 1
  }
  return ended.all === 0 ? 0 : Math.round((100 * ended.failed) / ended.all)
}

/** Counts the requests that have started and not ended. */
export function waitingRequests({ trace }: RunInstant): number {
  let count = 0
  for (const { type } of trace) {
    if (type === 'operation.invoked') count += 1
    else if (type === 'operation.completed') count -= 1
  }
  return count
}
