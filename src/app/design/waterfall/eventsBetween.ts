import type { DesignTrace } from '../../../designer/messages.ts'
import type { Recording } from '../../../sim/replay/recording.ts'
import type { TraceEvent } from '../../../sim/trace.ts'

/** Yields the events of a period, including its ends, as far as they are in memory. */
export function* eventsBetween(
  { events, countAt }: Recording,
  fromUs: number,
  untilUs = Number.POSITIVE_INFINITY,
): Generator<TraceEvent<DesignTrace>> {
  const end = countAt(untilUs)
  for (let id = countAt(fromUs - 1); id < end; id++) yield events.at(id) as TraceEvent<DesignTrace>
}
