// Measurements that the story quotes and checks.

import type { RunInstant } from '../../../../pattern-api/walkthrough.ts'
import { serverFields } from '../../../../pattern-parts/roles/server.ts'
import { US_PER_S } from '../../../../sim/time.ts'
import { RATE_WINDOW_S } from '../../picture/attempts.ts'

/** Counts the requests that succeeded in the last `seconds`. */
export function successesIn({ trace, t }: RunInstant, seconds: number): number {
  let count = 0
  for (const event of trace) {
    if (event.type === 'operation.completed' && event.outcome === 'ok' && event.t > t - seconds * US_PER_S) count += 1
  }
  return count
}

/** Attempts per second, averaged over the same window as in the picture. */
export function attemptsPerSecond({ trace, t }: RunInstant): number {
  let count = 0
  for (const event of trace) {
    if (event.type === 'message.sent' && event.from === 'client' && event.t > t - RATE_WINDOW_S * US_PER_S) count += 1
  }
  return Math.round(count / RATE_WINDOW_S)
}

/** Time of the last failed request, rounded up to whole seconds; 0 if none failed. */
export function recoveredAtS({ trace }: RunInstant): number {
  let last = 0
  for (const event of trace) if (event.type === 'operation.completed' && event.outcome !== 'ok') last = event.t
  return Math.ceil(last / US_PER_S)
}

export const queueLength = ({ nodes }: RunInstant) => serverFields.of(nodes.service).queue ?? 0

/** How long a new attempt would wait in the queue, in seconds. */
export const backlogS = (now: RunInstant) => Math.round(queueLength(now) / 20)

export const isDown = (now: RunInstant) => successesIn(now, 10) === 0
