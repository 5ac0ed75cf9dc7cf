// Charts of consumer lag, throughput, partition skew and acknowledgement latency.

import type { Chart, Series } from '../../../pattern-api/chart.ts'
import { latencyChart } from '../../../pattern-api/defaultCharts.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import { groupName } from '../content/names.ts'
import type { LogSettings } from '../parameters.ts'
import { brokerFields, leaderLogsIn } from '../protocol/broker/fields.ts'
import { groupsOf } from '../protocol/config.ts'
import type { LogTrace } from '../protocol/trace.ts'
import { type Lags, lagOf, NO_LAGS, nextLags } from './lags.ts'

/** A typical alert threshold is 2 minutes. The simulation runs on a tenth of real-world times. */
const ALERT_MS = 12_000

const TONES = ['calm', 'trying', 'leading'] as const

export function charts(settings: LogSettings): readonly Chart[] {
  const groups = groupsOf(settings)
  const series = groups.map((id, at): Series => ({ id, title: groupName(id), tone: TONES[at] ?? 'neutral' }))
  return [
    lagRecords(groups, series),
    lagTime(groups, series),
    worst(groups, series),
    throughput(series),
    imbalance,
    acks,
  ]
}

/** A chart with one series per group, updated whenever the lag changes. */
function byGroup(
  groups: readonly string[],
  chart: Pick<Chart, 'id' | 'title' | 'unit' | 'series' | 'bounds'>,
  value: (lag: ReturnType<typeof lagOf>, t: number) => readonly [value: number, perSecond?: number],
): Chart<Lags> {
  return {
    ...chart,
    kind: 'level',
    start: NO_LAGS,
    next: (lags, event, record) => {
      const next = nextLags(lags, event, groups)
      if (next !== lags) for (const group of groups) record(group, ...value(lagOf(next, group), event.t))
      return next
    },
  }
}

const lagRecords = (groups: readonly string[], series: readonly Series[]) =>
  byGroup(
    groups,
    { id: 'lag', title: { en: 'Consumer lag (records)', fr: 'Lag (en messages)' }, series },
    ({ total }) => [total],
  )

const worst = (groups: readonly string[], series: readonly Series[]) =>
  byGroup(
    groups,
    {
      id: 'worstLag',
      title: { en: 'Lag of the worst partition', fr: 'Lag de la partition la plus en retard' },
      series,
    },
    ({ worst: records }) => [records],
  )

/** The age of the oldest uncommitted record. */
const lagTime = (groups: readonly string[], series: readonly Series[]) =>
  byGroup(
    groups,
    {
      id: 'lagTime',
      title: { en: 'Consumer lag (time)', fr: 'Lag (en durée)' },
      unit: 'ms',
      series,
      bounds: [{ title: { en: 'alert threshold', fr: 'seuil d’alerte' }, value: ALERT_MS }],
    },
    ({ since }, t) => (since === null ? [0, 0] : [(t - since) / US_PER_MS, 1000]),
  )

const throughput = (series: readonly Series[]): Chart<null, LogTrace> => ({
  id: 'throughput',
  title: { en: 'Throughput', fr: 'Débit' },
  kind: 'count',
  series: [
    { id: 'acknowledged', title: { en: 'acknowledged', fr: 'acquittés' }, tone: 'good' },
    ...series.map((one) => ({
      ...one,
      title: { en: `processed by ${one.title.en}`, fr: `traités par ${one.title.fr}` },
    })),
    { id: 'failed', title: { en: 'failed', fr: 'en échec' }, tone: 'bad' },
  ],
  start: null,
  next: (_, event, record) => {
    if (event.type === 'operation.completed') record(event.outcome === 'ok' ? 'acknowledged' : 'failed')
    if (event.type === 'message.delivered' && event.message.type === 'WRITE')
      record(event.message.group, event.message.records.length)
    return null
  },
})

interface Balance {
  readonly ends: Readonly<Record<string, number>>
  /** Records appended, by partition. The counts are halved regularly, so that old records count less. */
  readonly recent: Readonly<Record<string, number>>
}

const DECAY_THRESHOLD = 100

const imbalance: Chart<Balance> = {
  id: 'imbalance',
  title: { en: 'Partition load, relative to the average', fr: 'Charge des partitions, par rapport à la moyenne' },
  kind: 'level',
  unit: '%',
  series: [{ id: 'busiest', title: { en: 'busiest partition', fr: 'partition la plus chargée' }, tone: 'warning' }],
  bounds: [{ title: { en: 'even load', fr: 'charge équilibrée' }, value: 100 }],
  start: { ends: {}, recent: {} },
  next: (state, event, record) => {
    const logs = leaderLogsIn(brokerFields.changedBy(event))
    if (logs.length === 0) return state
    const ends = { ...state.ends }
    const recent = { ...state.recent }
    for (const [partition, { end }] of logs) {
      recent[partition] = (recent[partition] ?? 0) + Math.max(0, end - (ends[partition] ?? 0))
      ends[partition] = end
    }
    const counts = Object.values(recent)
    const sum = counts.reduce((all, one) => all + one, 0)
    if (sum > 0) record('busiest', Math.round((Math.max(...counts) * counts.length * 100) / sum))
    if (sum <= DECAY_THRESHOLD) return { ends, recent }
    return { ends, recent: Object.fromEntries(Object.entries(recent).map(([id, one]) => [id, Math.floor(one / 2)])) }
  },
}

const acks = latencyChart({
  id: 'acks',
  title: { en: 'Acknowledgement latency', fr: 'Latence d’acquittement' },
  series: [{ id: 'acks', title: { en: 'acknowledged records', fr: 'messages acquittés' }, tone: 'answer' }],
})
