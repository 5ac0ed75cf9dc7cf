// The backlog of each stage over time, which reveals the bottleneck.
import type { Chart } from '../../../pattern-api/chart.ts'
import { STAGE_NAMES } from '../content/names.ts'
import { queueFields } from '../protocol/queue.ts'
import { queueBefore, STAGES } from '../protocol/stages.ts'

const TONES = { address: 'trying', price: 'waiting', invoice: 'good' } as const

export const backlogChart: Chart<null> = {
  id: 'waiting',
  title: { en: 'Backlog per stage', fr: 'Backlog par étape' },
  kind: 'level',
  series: STAGES.map((stage) => ({ id: queueBefore(stage), title: STAGE_NAMES[stage], tone: TONES[stage] })),
  start: null,
  next: (_, event, record) => {
    const { waiting } = queueFields.changedBy(event)
    if (event.type === 'node.context' && waiting !== undefined) record(event.node, waiting)
    return null
  },
}
