// Charts of call outcomes, the trip condition, latency, and the load on the service and the client.

import type { Chart, ReferenceLine } from '../../../pattern-api/chart.ts'
import { latencyChart, nodeFieldsChart } from '../../../pattern-api/defaultCharts.ts'
import { outcomeOf } from '../claims/history.ts'
import type { BreakerSettings } from '../parameters.ts'
import { breakerFields } from '../protocol/breaker.ts'
import { poolFields } from '../protocol/client.ts'
import type { BreakerVariant } from '../protocol/rules.ts'
import { serviceFields } from '../protocol/service.ts'
import type { BreakerTrace } from '../protocol/trace.ts'

export function charts(settings: BreakerSettings, variant: string): readonly Chart[] {
  const tripCondition = settings.breaker ? [tripConditionChart(settings, variant as BreakerVariant)] : []
  return [outcomes, ...tripCondition, latency, load(settings), threads(settings)]
}

const outcomes: Chart<null, BreakerTrace> = {
  id: 'outcomes',
  title: { en: 'Calls by outcome', fr: 'Appels par résultat' },
  kind: 'count',
  series: [
    { id: 'ok', title: { en: 'succeeded', fr: 'réussis' }, tone: 'good' },
    { id: 'open', title: { en: 'rejected by the breaker', fr: 'rejetés par le disjoncteur' }, tone: 'waiting' },
    { id: 'error', title: { en: 'error', fr: 'en erreur' }, tone: 'bad' },
    { id: 'timeout', title: { en: 'timed out', fr: 'expirés' }, tone: 'warning' },
    { id: 'pool', title: { en: 'pool exhausted', fr: 'pool épuisé' }, tone: 'neutral' },
    { id: 'unknown', title: { en: 'client crashed', fr: 'crash du client' }, tone: 'calm' },
  ],
  start: null,
  next: (_, event, record) => {
    if (event.type === 'operation.completed') record(outcomeOf(event))
    return null
  },
}

const threshold = { en: 'threshold', fr: 'seuil' }

/** Plots the value that this variant compares with its threshold. */
function tripConditionChart(settings: BreakerSettings, variant: BreakerVariant): Chart {
  if (variant === 'consecutive' || variant === 'timed' || variant === 'count') {
    return nodeFieldsChart('breaker', {
      id: 'failures',
      title: { en: 'Failure count', fr: 'Nombre d’échecs' },
      series: [{ id: breakerFields.name('failures'), title: { en: 'failures', fr: 'échecs' }, tone: 'bad' }],
      bounds: [{ title: threshold, value: settings.failureThreshold }],
    })
  }
  return nodeFieldsChart('breaker', {
    id: 'failureRate',
    title: { en: 'Failure rate', fr: 'Taux d’échec' },
    unit: '%',
    series: [
      { id: breakerFields.name('failureRate'), title: { en: 'failed', fr: 'échoués' }, tone: 'bad' },
      { id: breakerFields.name('slowCallRate'), title: { en: 'slow', fr: 'lents' }, tone: 'warning' },
      // An adaptive threshold changes over time, so it is a series rather than a fixed line.
      ...(variant === 'adaptive'
        ? [{ id: breakerFields.name('threshold'), title: threshold, tone: 'calm' as const }]
        : []),
    ],
    bounds: variant === 'rate' ? rateBounds(settings) : [],
  })
}

function rateBounds(settings: BreakerSettings): readonly ReferenceLine[] {
  const failed = settings.failureRateThreshold
  const slow = settings.slowCallRateThreshold
  if (failed === slow) return [{ title: threshold, value: failed }]
  return [
    { title: threshold, value: failed },
    { title: { en: 'slow call threshold', fr: 'seuil d’appels lents' }, value: slow },
  ]
}

const latency = latencyChart({
  id: 'duration',
  title: { en: 'Call latency', fr: 'Latence des appels' },
  series: [{ id: 'calls', title: { en: 'calls', fr: 'appels' }, tone: 'calm' }],
})

function load(settings: BreakerSettings): Chart {
  return nodeFieldsChart('service', {
    id: 'load',
    title: { en: 'Service load', fr: 'Charge du service' },
    series: [
      { id: serviceFields.name('working'), title: { en: 'in progress', fr: 'en traitement' }, tone: 'request' },
      { id: serviceFields.name('queue'), title: { en: 'queued', fr: 'en file' }, tone: 'warning' },
    ],
    bounds: [{ title: { en: 'workers', fr: 'workers' }, value: settings.serviceWorkers }],
  })
}

function threads(settings: BreakerSettings): Chart {
  return nodeFieldsChart('client', {
    id: 'threads',
    title: { en: 'Client threads', fr: 'Threads du client' },
    series: [{ id: poolFields.name('threadsInUse'), title: { en: 'in use', fr: 'occupés' }, tone: 'command' }],
    bounds: [{ title: { en: 'pool size', fr: 'taille du pool' }, value: settings.threadPool }],
  })
}
