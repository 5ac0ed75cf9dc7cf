// The chart of the money: the sum of the balances, and the total of each snapshot.
import type { Chart } from '../../../pattern-api/chart.ts'
import { chartFromFold } from '../../../pattern-parts/views/folds.ts'
import { type Activity, historyFold } from '../claims/history.ts'
import { expectedTotal, type SnapshotSettings } from '../parameters.ts'
import { sum } from '../protocol/messages.ts'
import { resultIn } from '../protocol/trace.ts'

const sumOfBalances = ({ balances }: Activity) =>
  sum(Object.values(balances).map((points) => points.at(-1)?.balance ?? 0))

export function moneyChart(settings: SnapshotSettings): Chart {
  return chartFromFold(historyFold(settings), {
    id: 'money',
    title: { en: 'Money (€)', fr: 'Argent (€)' },
    kind: 'level',
    series: [
      { id: 'balances', title: { en: 'sum of balances', fr: 'somme des soldes' }, tone: 'request' },
      { id: 'snapshot', title: { en: 'last snapshot', fr: 'dernier snapshot' }, tone: 'leading' },
    ],
    bounds: [{ title: { en: 'expected', fr: 'attendu' }, value: expectedTotal(settings) }],
    measure: (event, record, before, { activity }) => {
      const isStart = event.type === 'node.state' && event.previous === null
      if (isStart || activity.balances !== before.activity.balances) record('balances', sumOfBalances(activity))
      const result = resultIn(event)
      if (result) record('snapshot', result.total)
    },
  })
}
