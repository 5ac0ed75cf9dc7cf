import type { Metrics } from '../../../pattern-api/metrics.ts'
import { countIn } from '../../../sim/persistentMap.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import type { ReplicationTrace } from '../protocol/trace.ts'
import { historyFold } from './history.ts'

/** `lagMs` is the maximum replication lag. `saved` counts the acknowledged writes, and `savedLost` those that were lost. */
export function metrics(trace: Iterable<TraceEvent<ReplicationTrace>>, untilUs: number): Metrics {
  let history = historyFold.start
  let id = 0
  let failovers = 0
  for (const event of trace) {
    const before = history
    history = historyFold.next(history, event, id++)
    if (history.leader !== before.leader) failovers += 1
  }
  const { servers, leader, acknowledged, lost, appendedAt, maxLagUs } = history
  const finalLagsUs = Object.entries(servers).map(([server, { maxApplied }]) =>
    server === leader ? 0 : untilUs - (appendedAt.get(maxApplied + 1) ?? untilUs),
  )
  const lagMs = Math.round(Math.max(maxLagUs, ...finalLagsUs) / US_PER_MS)
  return { lagMs, failovers, saved: countIn(acknowledged), savedLost: lost.size }
}
