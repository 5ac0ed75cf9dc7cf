// The charts: divergent keys, stale reads, repairs and request outcomes.

import type { Chart } from '../../../pattern-api/chart.ts'
import { countChart, outcomeOf } from '../../../pattern-api/defaultCharts.ts'
import { chartFromFold } from '../../../pattern-parts/views/folds.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { replicasFold } from '../claims/convergence.ts'
import { readCounts } from '../claims/history.ts'
import { copyCount, type QuorumSettings, staleProbability } from '../parameters.ts'
import type { QuorumTrace } from '../protocol/trace.ts'

export function charts(settings: QuorumSettings): readonly Chart[] {
  const predicted = Math.round(staleProbability(copyCount(settings), settings.R, settings.W) * 1000) / 10
  return [
    chartFromFold(replicasFold(settings), {
      id: 'divergence',
      title: { en: 'Keys whose replicas differ', fr: 'Clés dont les réplicas divergent' },
      kind: 'level',
      series: [{ id: 'keys', title: { en: 'keys', fr: 'clés' }, tone: 'warning' }],
      measure: (_, record, before, { divergent }) => {
        if (divergent !== before.divergent) record('keys', divergent.length)
      },
    }),
    chartFromFold(readCounts, {
      id: 'staleReadRate',
      title: { en: 'Stale reads so far', fr: 'Lectures obsolètes depuis le début' },
      kind: 'level',
      unit: '%',
      series: [{ id: 'stale', title: { en: 'measured', fr: 'taux mesuré' }, tone: 'bad' }],
      bounds: [
        { title: { en: 'predicted for random quorums', fr: 'taux prévu (quorums aléatoires)' }, value: predicted },
      ],
      measure: (_, record, before, { history, checked }) => {
        if (checked > before.checked) record('stale', (100 * history.missed) / checked)
      },
    }),
    repairs,
    outcomes,
  ]
}

const REPAIR_MESSAGES: readonly QuorumTrace['message']['type'][] = ['HINT_ACK', 'REPAIR', 'SYNC']

const repairs = countChart({
  id: 'mending',
  title: { en: 'Repairs by mechanism', fr: 'Réparations par mécanisme' },
  series: [
    { id: 'HINT_ACK', title: { en: 'hinted handoff', fr: 'remise de hints' }, tone: 'waiting' },
    { id: 'REPAIR', title: { en: 'read repair', fr: 'réparation à la lecture' }, tone: 'good' },
    { id: 'SYNC', title: { en: 'anti-entropy', fr: 'anti-entropie' }, tone: 'calm' },
  ],
  seriesOf: (event: TraceEvent<QuorumTrace>) =>
    event.type === 'message.sent' && REPAIR_MESSAGES.includes(event.message.type) && event.message.type,
})

const outcomes = countChart({
  id: 'outcomes',
  title: { en: 'Requests by outcome', fr: 'Requêtes par résultat' },
  series: [
    { id: 'ok', title: { en: 'succeeded', fr: 'réussies' }, tone: 'good' },
    { id: 'unknown', title: { en: 'unacknowledged writes', fr: 'écritures non acquittées' }, tone: 'warning' },
    { id: 'fail', title: { en: 'failed reads', fr: 'lectures en échec' }, tone: 'bad' },
  ],
  seriesOf: outcomeOf,
})
