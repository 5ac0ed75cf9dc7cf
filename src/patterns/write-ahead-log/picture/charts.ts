// Charts of the acknowledged writes that are not on disk yet, and of the fsync calls.

import type { Chart } from '../../../pattern-api/chart.ts'
import { chartFromFold } from '../../../pattern-parts/views/folds.ts'
import { historyFold } from '../claims/history.ts'
import type { WalTrace } from '../protocol/trace.ts'
import { isAcknowledgement, isFsync } from './metrics.ts'

const atRisk = chartFromFold(historyFold, {
  id: 'atRisk',
  title: { en: 'Acknowledged writes not yet on disk', fr: 'Écritures acquittées mais pas encore sur disque' },
  kind: 'level',
  series: [{ id: 'changes', title: { en: 'writes', fr: 'écritures' }, tone: 'bad' }],
  measure: (_, record, before, now) => {
    if (now.entries !== before.entries || now.atRisk !== before.atRisk) record('changes', now.atRisk.size)
  },
})

const fsyncs: Chart<null, WalTrace> = {
  id: 'forced',
  title: { en: 'Acknowledged writes and fsync calls', fr: 'Écritures acquittées et appels à fsync' },
  kind: 'count',
  series: [
    { id: 'saved', title: { en: 'acknowledged writes', fr: 'écritures acquittées' }, tone: 'good' },
    { id: 'writes', title: { en: 'fsync calls', fr: 'appels à fsync' }, tone: 'waiting' },
  ],
  start: null,
  next: (_, event, record) => {
    if (isFsync(event)) record('writes')
    if (isAcknowledgement(event)) record('saved')
    return null
  },
}

export const charts = (): readonly Chart[] => [atRisk, fsyncs]
