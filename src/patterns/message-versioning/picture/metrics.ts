// The numbers of messages that consumers understood, rejected or misread.

import type { Metrics } from '../../../pattern-api/metrics.ts'
import type { TraceEvent, TraceTypes } from '../../../sim/trace.ts'
import { readingIn, seriesOf } from '../claims/readings.ts'
import type { VersioningSettings } from '../parameters.ts'

export function metrics(trace: Iterable<TraceEvent<TraceTypes>>, settings: VersioningSettings): Metrics {
  const counts = { read: 0, refused: 0, wrong: 0 }
  for (const event of trace) {
    const reading = readingIn(event)
    if (reading) counts[seriesOf(reading, settings)] += 1
  }
  return { messagesUnderstood: counts.read, messagesRefused: counts.refused, messagesMisunderstood: counts.wrong }
}
