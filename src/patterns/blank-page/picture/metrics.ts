// What a protocol costs in messages. Every pattern already measures the latency of its operations.
import type { Chart } from '../../../pattern-api/chart.ts'
import type { Metrics } from '../../../pattern-api/metrics.ts'
import { observeTrace } from '../../../sim/replay/observeTrace.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import type { BlankSettings } from '../parameters.ts'
import { isNode } from '../protocol/cluster.ts'
import { workloadOf } from '../workloads/workloads.ts'

/** The messages that nodes have sent each other, including lost ones, and the operations that clients have started. */
interface Totals {
  readonly messages: number
  readonly operations: number
}

const NOTHING: Totals = { messages: 0, operations: 0 }

function count(totals: Totals, event: TraceEvent): Totals {
  if (event.type === 'operation.invoked') return { ...totals, operations: totals.operations + 1 }
  const isBetweenNodes = event.type === 'message.sent' && isNode(event.from) && isNode(event.to)
  return isBetweenNodes ? { ...totals, messages: totals.messages + 1 } : totals
}

const perOperation = ({ messages, operations }: Totals) => (operations === 0 ? null : messages / operations)

export function metrics(trace: Iterable<TraceEvent>, _: number, settings: BlankSettings, variant: string): Metrics {
  let totals = NOTHING
  const observe = (event: TraceEvent) => {
    totals = count(totals, event)
  }
  const workloadMetrics = observeTrace(trace, observe, (events) => workloadOf(variant).metrics?.(events, settings))
  return { messagesPerOperation: perOperation(totals), ...workloadMetrics }
}

export const costChart: Chart<Totals> = {
  id: 'messagesPerOperation',
  title: { en: 'Messages per operation', fr: 'Messages par opération' },
  kind: 'level',
  series: [{ id: 'average', title: { en: 'between nodes', fr: 'entre nœuds' }, tone: 'command' }],
  start: NOTHING,
  next: (before, event, record) => {
    const after = count(before, event)
    if (after !== before) record('average', perOperation(after))
    return after
  },
}
