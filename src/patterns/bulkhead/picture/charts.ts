// Charts of each service's concurrent calls and rejected requests.

import type { Chart } from '../../../pattern-api/chart.ts'
import { nodeFieldsChart } from '../../../pattern-api/defaultCharts.ts'
import { chartFromFold } from '../../../pattern-parts/views/folds.ts'
import type { BulkheadSettings } from '../parameters.ts'
import { appFields, hasBulkheads, poolLimits } from '../protocol/app.ts'
import { isRejection, poolUsageFold } from './poolUsage.ts'

const CHECKOUT = { title: { en: 'Checkout', fr: 'Paiement' }, tone: 'request' } as const
const SEARCH = { title: { en: 'Search', fr: 'Recherche' }, tone: 'vote' } as const

export function charts(settings: BulkheadSettings, variant: string): readonly Chart[] {
  const concurrentCalls = nodeFieldsChart('app', {
    id: 'places',
    title: { en: 'Concurrent calls per service', fr: 'Appels simultanés par service' },
    series: [
      { id: appFields.name('toA'), ...CHECKOUT },
      { id: appFields.name('toB'), ...SEARCH },
    ],
    bounds: [
      {
        title: hasBulkheads(settings, variant)
          ? { en: 'limit per service', fr: 'limite par service' }
          : { en: 'shared limit', fr: 'limite commune' },
        value: poolLimits(settings, variant).maxSize,
      },
    ],
  })
  return [concurrentCalls, rejectionsChart]
}

const rejectionsChart = chartFromFold(poolUsageFold, {
  id: 'refused',
  title: { en: 'Rejected requests per service', fr: 'Requêtes rejetées par service' },
  kind: 'count',
  series: [
    { id: 'a', ...CHECKOUT },
    { id: 'b', ...SEARCH },
  ],
  measure: (event, record, { open }) => {
    const service = event.type === 'operation.completed' && isRejection(event) && open.get(event.id)
    if (service) record(service)
  },
})
