// The metrics of a run: the versions sent, and the tombstones and conflicts that remain on the server.

import type { Metrics } from '../../../pattern-api/metrics.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { replicas, storedOn } from '../claims/replicas.ts'
import type { SyncTrace } from '../protocol/trace.ts'
import { countVersions, isConflicting, isDeleted } from '../protocol/versions.ts'

export function metrics(trace: Iterable<TraceEvent<SyncTrace>>): Metrics {
  let versionsSent = 0
  function* counted() {
    for (const event of trace) {
      if (event.type === 'message.sent') versionsSent += countVersions(event.message.entries)
      yield event
    }
  }
  const all = Object.values(storedOn(foldTrace(replicas, counted()), 'server'))
  return {
    versionsSent,
    notesKept: all.filter(isDeleted).length,
    openConflicts: all.filter(isConflicting).length,
  }
}
