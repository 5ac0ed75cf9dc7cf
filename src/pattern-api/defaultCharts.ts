// The charts that every pattern gets, and builders for common kinds of chart.
import type { Json } from '../sim/json.ts'
import type { NodeSpec } from '../sim/model.ts'
import { SortedMap } from '../sim/sortedMap.ts'
import { US_PER_MS } from '../sim/time.ts'
import type { Outcome, TraceEvent, TraceTypes } from '../sim/trace.ts'
import { nodeNamer } from '../text/nodeNames.ts'
import type { Chart } from './chart.ts'

type ChartDescription = Omit<Chart, 'kind' | 'start' | 'next'>

/**
 * Plots numeric fields of a node's displayed state. Each series id is a field name. The lines have a gap while the node
 * is down.
 */
export function nodeFieldsChart(node: string, description: ChartDescription): Chart<null> {
  return {
    ...description,
    kind: 'level',
    start: null,
    next: (_, event, record) => {
      if (event.type === 'node.context' && event.node === node) {
        for (const { id } of description.series) {
          const value = event.changes[id]
          if (value !== undefined) record(id, typeof value === 'number' ? value : null)
        }
      }
      if (event.type === 'node.crashed' && event.node === node)
        for (const { id } of description.series) record(id, null)
      return null
    },
  }
}

interface CountDescription<T extends TraceTypes> extends ChartDescription {
  /** Returns the id of the series in which an event counts, or false if it does not count. */
  seriesOf(event: TraceEvent<T>): string | false
}

export function countChart<T extends TraceTypes = TraceTypes>({
  seriesOf,
  ...description
}: CountDescription<T>): Chart<null, T> {
  return {
    ...description,
    kind: 'count',
    start: null,
    next: (_, event, record) => {
      const series = seriesOf(event)
      if (series) record(series)
      return null
    },
  }
}

/** The `seriesOf` of a chart that has one series for each outcome of an operation. */
export const outcomeOf = (event: TraceEvent) => event.type === 'operation.completed' && event.outcome

/** The invocation time (µs) of each operation in progress, by id. */
type OpenOperations = SortedMap<number>

/** Plots the latency percentiles, in ms, of the operations that end with one of these outcomes. */
export function latencyChart(
  description: ChartDescription,
  includedOutcomes: readonly Outcome[] = ['ok', 'fail'],
): Chart<OpenOperations> {
  const [series] = description.series
  return {
    ...description,
    kind: 'spread',
    unit: 'ms',
    start: SortedMap.EMPTY,
    next: (open, event, record) => {
      if (event.type === 'operation.invoked') return open.set(event.id, event.t)
      if (event.type !== 'operation.completed') return open
      const since = open.get(event.id)
      if (series && since !== undefined && includedOutcomes.includes(event.outcome))
        record(series.id, (event.t - since) / US_PER_MS)
      return open.delete(event.id)
    },
  }
}

/** A default chart with fewer values shows no trend, only a few lone bars. */
const MIN_VALUES = 20

const outcomesChart = countChart({
  id: 'outcomes',
  title: { en: 'Requests by outcome', fr: 'Requêtes par résultat' },
  series: [
    { id: 'ok', title: { en: 'succeeded', fr: 'réussies' }, tone: 'good' },
    { id: 'fail', title: { en: 'failed', fr: 'en échec' }, tone: 'bad' },
    { id: 'unknown', title: { en: 'no response', fr: 'sans réponse' }, tone: 'warning' },
  ],
  seriesOf: outcomeOf,
})

// The latency of successful operations. Errors are left out, because they can return faster than any response, which
// would make a broken service look fast.
const successLatencyChart = latencyChart(
  {
    id: 'duration',
    title: { en: 'Latency', fr: 'Latence' },
    series: [{ id: 'requests', title: { en: 'successful requests', fr: 'requêtes réussies' }, tone: 'calm' }],
  },
  ['ok'],
)

/** The colours of the series, one per node. With more nodes than tones, the last nodes share one series. */
const TONES = ['calm', 'trying', 'good', 'waiting', 'leading', 'vote'] as const
const OTHERS = 'others'

/** Plots one displayed field with a line per node, titled with its id. A line has a gap while its node is down. */
export function fieldPerNodeChart(
  nodes: readonly string[],
  field: string,
  description: Omit<ChartDescription, 'series'>,
  toNumber: (value: Json) => number = Number,
): Chart<null> {
  return {
    ...description,
    kind: 'level',
    series: nodes.map((id, index) => ({ id, title: { en: id, fr: id }, tone: TONES[index] ?? 'neutral' })),
    start: null,
    next: (_, event, record) => {
      if (event.type !== 'node.context' && event.type !== 'node.crashed') return null
      const value = event.type === 'node.context' ? event.changes[field] : null
      if (value !== undefined && nodes.includes(event.node)) record(event.node, value === null ? null : toNumber(value))
      return null
    },
  }
}

/** The comparison summary skips this chart, because it differs between almost any two runs. */
export const MESSAGES_RECEIVED_CHART = 'received'

function messagesReceivedChart(specs: readonly NodeSpec[]): Chart<null> {
  const nodes = specs.map(({ id }) => id)
  const english = nodeNamer({ nodes: specs }, 'en')
  const french = nodeNamer({ nodes: specs }, 'fr')
  const nodesWithOwnSeries = nodes.slice(0, nodes.length > TONES.length ? TONES.length - 1 : TONES.length)
  const others = { id: OTHERS, title: { en: 'others', fr: 'autres' }, tone: 'neutral' } as const
  return {
    id: MESSAGES_RECEIVED_CHART,
    title: { en: 'Messages received', fr: 'Messages reçus' },
    kind: 'count',
    series: [
      ...nodesWithOwnSeries.map((id, index) => ({
        id,
        title: { en: english(id), fr: french(id) },
        tone: TONES[index] ?? ('neutral' as const),
      })),
      ...(nodesWithOwnSeries.length < nodes.length ? [others] : []),
    ],
    start: null,
    next: (_, event, record) => {
      if (event.type !== 'message.delivered' || !nodes.includes(event.to)) return null
      record(nodesWithOwnSeries.includes(event.to) ? event.to : OTHERS)
      return null
    },
  }
}

/** Messages received per server and, if the pattern has clients, request outcomes and latency. */
export function defaultCharts(servers: readonly NodeSpec[], hasClients: boolean): readonly Chart[] {
  const charts: readonly Chart[] = [
    ...(hasClients ? [outcomesChart, successLatencyChart] : []),
    messagesReceivedChart(servers),
  ]
  return charts.map((chart) => ({ ...chart, minValues: MIN_VALUES }))
}
