// A chart of the heartbeats that Eureka counts, against its self-preservation threshold. Consul counts none.

import type { Chart } from '../../../pattern-api/chart.ts'
import { nodeFieldsChart } from '../../../pattern-api/defaultCharts.ts'
import type { RegistrySettings } from '../parameters.ts'
import { isConsul } from '../protocol/leases.ts'
import { registryFields } from '../protocol/registry.ts'

const renewals = nodeFieldsChart('registry', {
  id: 'renewals',
  title: { en: 'Heartbeats per 6 s window', fr: 'Heartbeats par fenêtre de 6 s' },
  series: [
    { id: registryFields.name('renewals'), title: { en: 'received', fr: 'reçus' }, tone: 'good' },
    {
      id: registryFields.name('threshold'),
      title: { en: 'self-preservation threshold', fr: 'seuil d’autopréservation' },
      tone: 'warning',
    },
  ],
})

export function charts(settings: RegistrySettings): readonly Chart[] {
  return isConsul(settings) ? [] : [renewals]
}
