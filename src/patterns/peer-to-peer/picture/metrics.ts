// The metrics of how the latest update spreads.

import type { Metrics } from '../../../pattern-api/metrics.ts'
import { foldTrace } from '../../../pattern-parts/views/folds.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import type { GossipSettings } from '../parameters.ts'
import type { GossipTrace } from '../protocol/trace.ts'
import { costOf, spreadFold } from './spread.ts'
import { floodingMessages } from './theory.ts'

/** The counts run until every node has the latest update. `floodingMessages` is what flooding would cost. */
export function metrics(
  trace: Iterable<TraceEvent<GossipTrace>>,
  _: number,
  settings: GossipSettings,
  variant: string,
): Metrics {
  const spread = foldTrace(spreadFold(settings, variant), trace)
  const { completion, knowledge } = spread
  const { calls, messages } = costOf(spread, variant)
  return {
    informed: knowledge.informed,
    roundsUntilAllKnow: variant === 'flooding' ? null : (completion?.round ?? null),
    calls,
    callsInVain: Math.max(0, calls - (completion ? settings.nodes : knowledge.informed) + 1),
    messages,
    floodingMessages: floodingMessages(settings),
    callsInLastRound: spread.roundCalls,
    heardInLastRound: spread.deliveries.length,
  }
}
