import type { Metrics } from '../../../pattern-api/metrics.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { deliveriesFold } from '../claims/deliveries.ts'
import { historyFold } from '../claims/history.ts'
import { type ClockSettings, isBroadcast } from '../parameters.ts'
import type { ClockTrace } from '../protocol/trace.ts'

/** `concurrentPairs` counts the pairs of events in which neither happened before the other. */
function clockMetrics(trace: Iterable<TraceEvent<ClockTrace>>, settings: ClockSettings, variant: string) {
  const events = foldTrace(historyFold(settings, variant), trace).lanes.flatMap((lane) => lane.values())
  const orderedPairs = events.flatMap(({ past }) => past).reduce((total, count) => total + count, -events.length)
  const pairs = events.reduce((total, { position }) => total + position, 0)
  return { events: events.length, concurrentPairs: pairs - orderedPairs }
}

/** `undelivered` counts the broadcasts that at least one node has not delivered. */
function broadcastMetrics(trace: Iterable<TraceEvent<ClockTrace>>, settings: ClockSettings) {
  const { broadcasts, undelivered } = foldTrace(deliveriesFold(settings), trace)
  const deliveries = broadcasts.values().flatMap((message) => Object.keys(message.deliveries)).length
  return { broadcasts: broadcasts.size, deliveries, undelivered: undelivered.size }
}

export function metrics(
  trace: Iterable<TraceEvent<ClockTrace>>,
  _untilUs: number,
  settings: ClockSettings,
  variant: string,
): Metrics {
  return isBroadcast(variant) ? broadcastMetrics(trace, settings) : clockMetrics(trace, settings, variant)
}
