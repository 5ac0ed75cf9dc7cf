import type { Chart } from '../../../pattern-api/chart.ts'
import { countChart } from '../../../pattern-api/defaultCharts.ts'
import type { Metrics } from '../../../pattern-api/metrics.ts'
import { chartFromFold } from '../../../pattern-parts/views/folds.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { historyFold, isAlgorithmMessage } from '../claims/history.ts'
import type { MutexTrace } from '../protocol/trace.ts'
import { costsFold, meanOf } from './costs.ts'

const inMs = (us: number | null) => (us === null ? null : us / US_PER_MS)

export function metrics(trace: Iterable<TraceEvent<MutexTrace>>): Metrics {
  let costs = costsFold.start
  let id = 0
  for (const event of trace) costs = costsFold.next(costs, event, id++)
  return {
    entries: costs.history.entries,
    messages: costs.messages,
    messagesPerEntry: meanOf(costs.turns),
    waitToEnterMs: inMs(meanOf(costs.waits)),
    synchronizationDelayMs: inMs(meanOf(costs.handovers)),
  }
}

export const charts = (): readonly Chart[] => [
  chartFromFold(historyFold, {
    id: 'criticalSection',
    title: { en: 'Critical section', fr: 'Section critique' },
    kind: 'level',
    series: [
      { id: 'inside', title: { en: 'peers inside', fr: 'pairs dedans' }, tone: 'good' },
      { id: 'waiting', title: { en: 'peers waiting', fr: 'pairs demandeurs' }, tone: 'waiting' },
    ],
    measure: (_, record, before, after) => {
      if (after === before) return
      record('inside', after.inside.length)
      record('waiting', after.waiting.length)
    },
  }),
  countChart<MutexTrace>({
    id: 'cost',
    title: { en: 'Messages and entries', fr: 'Messages et entrées' },
    series: [
      { id: 'messages', title: { en: 'messages', fr: 'messages' }, tone: 'request' },
      { id: 'entries', title: { en: 'entries', fr: 'entrées' }, tone: 'good' },
    ],
    seriesOf: (event) =>
      isAlgorithmMessage(event) ? 'messages' : event.type === 'node.state' && event.state === 'held' && 'entries',
  }),
]
