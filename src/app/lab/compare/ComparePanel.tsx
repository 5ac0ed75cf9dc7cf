// The comparison's tables, at the playhead: the selected node in both runs, their verdicts and their requests.
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { useMessages } from '../../ui/i18n/messages.ts'
import { ClaimsComparison } from './ClaimsComparison.tsx'
import css from './Compare.module.css'
import { ComparisonTable } from './ComparisonTable.tsx'
import { countOperations, operationsChart } from './differences.ts'
import { NodeComparison } from './NodeComparison.tsx'
import { useSides } from './useComparison.ts'

export function ComparePanel({ pattern }: { readonly pattern: Pattern }) {
  return (
    <div className={css.panel}>
      <NodeComparison pattern={pattern} />
      <ClaimsComparison pattern={pattern} />
      <OperationsComparison />
    </div>
  )
}

function OperationsComparison() {
  const m = useMessages()
  const sides = useSides()
  if (!sides) return null
  const { open, twin, t } = sides
  const openCounts = countOperations(open, t)
  const twinCounts = countOperations(twin, t)
  if (openCounts.asked === 0 && twinCounts.asked === 0) return null
  return (
    <ComparisonTable caption={m.compare.operationsTable} firstHeading={m.compare.operations}>
      {operationsChart.series.map(({ id, title }) => (
        <tr key={id} data-differs={openCounts[id] !== twinCounts[id]}>
          <th scope="row">{title[m.language]}</th>
          <td>{m.format.number(openCounts[id] ?? 0)}</td>
          <td>{m.format.number(twinCounts[id] ?? 0)}</td>
        </tr>
      ))}
    </ComparisonTable>
  )
}
