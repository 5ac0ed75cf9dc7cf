// The bars that draw a group of requests. They are plain numbers in px, so that SVG and a canvas can both paint them.
import type { RequestLog } from '../../../impact/status/requestLog.ts'
import type { Mark } from '../../../pattern-api/status.ts'
import type { MarkGroup } from './markGroups.ts'

export interface MarkBar {
  readonly mark: Mark
  /** From the track: upwards if it is positive, and downwards if it is negative. */
  readonly length: number
}

export interface MarkRoom {
  /** The longest bars above and below the track. */
  readonly rise: number
  readonly fall: number
  /** Beyond this time (µs), a request's bar grows ever more slowly. */
  readonly slowUs: number
}

const SHORTEST_PX = 4
const DOT_PX = 2

/** In the order of painting. Whatever went wrong hangs below the track, where no success can hide it. */
export function barsOf(group: MarkGroup, log: RequestLog, t: number, { rise, fall, slowUs }: MarkRoom): MarkBar[] {
  const { succeeded, partial, failed, unknown, waiting } = group.counts
  const heightFor = (us: number) => Math.round(SHORTEST_PX + (rise - SHORTEST_PX) * Math.sqrt(us / (us + slowUs)))
  const bars: MarkBar[] = []
  if (waiting > 0) bars.push({ mark: 'waiting', length: heightFor(t - (log.sentAt[group.waiting[0] ?? 0] as number)) })
  if (succeeded > 0) bars.push({ mark: 'succeeded', length: heightFor(group.successUs / succeeded) })
  else if (partial > 0) bars.push({ mark: 'partial', length: DOT_PX + 1 })
  const failures = failed + unknown
  // A few failures among many successes hang less far.
  const depth = Math.round(DOT_PX + ((fall - DOT_PX) * failures) / Math.max(1, failures + succeeded + partial))
  if (failures > 0) bars.push({ mark: failed > 0 ? 'failed' : 'unknown', length: -Math.max(DOT_PX + 1, depth) })
  else if (partial > 0) bars.push({ mark: 'partial', length: -DOT_PX - 1 })
  return bars.length > 0 ? bars : [{ mark: 'refused', length: DOT_PX }]
}
