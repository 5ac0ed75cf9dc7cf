// The chart of each variant: the clocks, or the lengths of the hold-back queues.
import type { Chart } from '../../../pattern-api/chart.ts'
import { fieldPerNodeChart } from '../../../pattern-api/defaultCharts.ts'
import type { Json } from '../../../sim/json.ts'
import { type ClockSettings, isBroadcast, nodesOf } from '../parameters.ts'
import { memberFields } from '../protocol/member.ts'
import { processFields } from '../protocol/process.ts'

function clockChart(settings: ClockSettings, variant: string): Chart {
  const title =
    variant === 'vector'
      ? { en: 'Sum of each node’s vector', fr: 'Somme du vecteur de chaque nœud' }
      : { en: 'Latest timestamp of each node', fr: 'Dernière estampille de chaque nœud' }
  const description = { id: 'clocks', title, ...(variant === 'wallClock' && { unit: 'ms' as const }) }
  const sum = (clock: Json) => [clock].flat().reduce((total: number, count) => total + Number(count), 0)
  return fieldPerNodeChart(nodesOf(settings), processFields.name('clock'), description, sum)
}

function queueChart(settings: ClockSettings): Chart {
  const title = { en: 'Messages held back', fr: 'Messages retenus' }
  return fieldPerNodeChart(nodesOf(settings), memberFields.name('queueLength'), { id: 'queues', title })
}

export function charts(settings: ClockSettings, variant: string): readonly Chart[] {
  return [isBroadcast(variant) ? queueChart(settings) : clockChart(settings, variant)]
}
