import type { Metrics } from '../../../pattern-api/metrics.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { expectedTotal, type SnapshotSettings } from '../parameters.ts'
import { resultIn, type SnapshotTrace } from '../protocol/trace.ts'

export function metrics(trace: Iterable<TraceEvent<SnapshotTrace>>, _: number, settings: SnapshotSettings): Metrics {
  const counts = { snapshots: 0, wrongSnapshots: 0, recordedTransfers: 0, markers: 0 }
  for (const event of trace) {
    if (event.type === 'message.sent' && event.message.type === 'Marker') counts.markers += 1
    const result = resultIn(event)
    if (!result) continue
    counts.snapshots += 1
    counts.recordedTransfers += Object.values(result.channels).flat().length
    if (result.total !== expectedTotal(settings)) counts.wrongSnapshots += 1
  }
  return counts
}
