// What the stories measure at an instant. The picture shows the same numbers.
import type { Instant } from '../../../../pattern-api/walkthrough.ts'
import { foldTrace } from '../../../../pattern-parts/views/folds.ts'
import { activityFold, rateOf } from '../../picture/activity.ts'
import { brokerFields, type LeaderLog } from '../../protocol/broker/fields.ts'
import { committedOffsetIn, groupFields } from '../../protocol/controller/fields.ts'
import type { LogTrace } from '../../protocol/trace.ts'

/** The start offset, the end offset or the high watermark of partition 0 on a broker. */
export function logOffset({ nodes }: Instant, broker: string, bound: 'start' | 'end' | 'hw'): number {
  const log: Partial<LeaderLog> | undefined = brokerFields.of(nodes[broker]).log0
  return log?.[bound] ?? 0
}

/** In partition 0. */
export const committedOffset = ({ nodes }: Instant, group: string) =>
  committedOffsetIn(groupFields.of(nodes.controller), group, 0)

export const activityAt = ({ trace }: Instant) => foldTrace(activityFold, trace)

/** Records per second, for a group or for `PRODUCERS`. */
export const rateAt = (now: Instant, series: string) => rateOf(activityAt(now), series, now.t) ?? 0

/** The offsets in the producer's acknowledgements, in order of arrival. */
export function acknowledgedOffsets({ trace }: Instant<LogTrace>): number[] {
  const offsets: number[] = []
  for (const event of trace) {
    if (event.type !== 'operation.completed' || event.outcome !== 'ok') continue
    if (event.value?.offset !== undefined) offsets.push(event.value.offset)
  }
  return offsets
}
