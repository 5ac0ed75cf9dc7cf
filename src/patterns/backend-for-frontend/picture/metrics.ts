// The cost of loading a screen, in bytes, round trips and time.

import type { Metrics } from '../../../pattern-api/metrics.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { DEVICES } from '../protocol/screens.ts'
import type { BffTrace } from '../protocol/trace.ts'

interface LoadCost {
  readonly device: string
  readonly openedAt: number
  responses: number
  bytes: number
  /** Null until the screen has loaded. */
  ms: number | null
}

/** The mean payload, number of round trips and load time of a screen, for each device. */
export function metrics(trace: Iterable<TraceEvent<BffTrace>>): Metrics {
  const screens = new Map<number, LoadCost>()
  for (const event of trace) {
    if (event.type === 'operation.invoked')
      screens.set(event.id, { device: event.client, openedAt: event.t, responses: 0, bytes: 0, ms: null })
    else if (event.type === 'message.delivered' && event.message.type === 'response') {
      const screen = screens.get(event.message.call)
      // A duplicated response is not another round trip.
      if (!screen || event.message.answer !== screen.responses + 1) continue
      screen.responses += 1
      screen.bytes += event.message.bytes
    } else if (event.type === 'operation.completed' && event.outcome === 'ok') {
      const screen = screens.get(event.id)
      if (screen) screen.ms = (event.t - screen.openedAt) / US_PER_MS
    }
  }
  const means = DEVICES.flatMap((id) => {
    const loaded = [...screens.values()].filter(({ device, ms }) => device === id && ms !== null)
    const mean = (value: 'responses' | 'bytes' | 'ms') =>
      loaded.length === 0 ? null : loaded.reduce((sum, screen) => sum + Number(screen[value]), 0) / loaded.length
    return [
      [`${id}Bytes`, mean('bytes')] as const,
      [`${id}RoundTrips`, mean('responses')],
      [`${id}Ms`, mean('ms')],
    ] as const
  })
  return Object.fromEntries(means)
}
