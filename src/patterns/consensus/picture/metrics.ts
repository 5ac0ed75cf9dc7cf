// Metrics on elections and lost entries.

import type { Metrics } from '../../../pattern-api/metrics.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { entryAt, firstDifference, logLength, type ServerLog } from '../claims/serverLogs.ts'
import type { ConsensusTrace } from '../protocol/trace.ts'
import { historyFold } from './history.ts'

/** `deleted` counts the copies of entries that servers have discarded, `lost` the committed entries that a later leader lacked. */
export function metrics(trace: Iterable<TraceEvent<ConsensusTrace>>): Metrics {
  let history = historyFold.start
  let id = 0
  let leaders = 0
  let term = 0
  let deleted = 0
  let commitTerm = 0
  const lost = new Set<number>()
  for (const event of trace) {
    const before = history
    history = historyFold.next(history, event, id++)
    if (event.type === 'node.state' && event.state === 'leader') {
      leaders += 1
      const leader = history.logs[event.node] as ServerLog
      // Late votes can elect the leader of an old term, which may lack entries that were committed in later terms.
      if (leader.term >= commitTerm) for (const position of missingFrom(leader, history.committed)) lost.add(position)
    }
    if (event.type !== 'node.context') continue
    const previous = before.logs[event.node]
    const current = history.logs[event.node]
    if (!current || previous === current) continue
    term = Math.max(term, current.term)
    if (history.committed !== before.committed) commitTerm = current.term
    if (previous && previous.log !== current.log)
      deleted += logLength(previous) - (firstDifference(previous, current) ?? logLength(previous))
  }
  return { committed: history.committed.length, leaders, highestTerm: term, deleted, lost: lost.size }
}

function missingFrom(server: ServerLog, committed: readonly string[]): number[] {
  return committed.flatMap((entry, position) =>
    position >= server.compacted && entryAt(server, position) !== entry ? position : [],
  )
}
