// Charts of the useful and the wasted work, and of the service's queue.
import type { Chart } from '../../../pattern-api/chart.ts'
import { nodeFieldsChart } from '../../../pattern-api/defaultCharts.ts'
import { serverFields } from '../../../pattern-parts/roles/server.ts'
import { chartFromFold } from '../../../pattern-parts/views/folds.ts'
import { attemptsWithoutQueue } from './attempts.ts'

export const charts = (): readonly Chart[] => [
  chartFromFold(attemptsWithoutQueue, {
    id: 'work',
    title: { en: 'Useful and wasted work', fr: 'Travail utile et inutile' },
    kind: 'count',
    series: [
      { id: 'useful', title: { en: 'responses in time', fr: 'réponses à temps' }, tone: 'good' },
      { id: 'wasted', title: { en: 'late or lost responses', fr: 'réponses tardives ou perdues' }, tone: 'neutral' },
    ],
    measure: (_, record, before, after) => {
      if (after.useful > before.useful) record('useful')
      if (after.wasted > before.wasted) record('wasted')
    },
  }),
  nodeFieldsChart('service', {
    id: 'queue',
    title: { en: 'Queue length', fr: 'Longueur de la file' },
    series: [
      {
        id: serverFields.name('queue'),
        title: { en: 'queued attempts', fr: 'tentatives en attente' },
        tone: 'warning',
      },
    ],
  }),
]
