import { statePathOfBox } from '../../../../view/statechart/chartLayout.ts'
import type { StatechartProps } from '../../../../view/statechart/Statechart.tsx'
import { useTexts } from '../../../ui/i18n/messages.ts'
import { detailTexts } from '../detailTexts.ts'
import { CoveragePanel } from './CoveragePanel.tsx'
import css from './Statechart.module.css'
import { TransitionTable } from './TransitionTable.tsx'
import type { CoverageView } from './useCoverage.ts'

interface Props extends Pick<StatechartProps, 'chart' | 'labeller' | 'highlighted' | 'selected'> {
  readonly coverage: CoverageView | undefined
}

/** What a statechart's drawing leaves out: the coverage, the selected state's transitions and all transitions. */
export function TransitionDetails({ selected, ...tableProps }: Props) {
  const { chart, coverage } = tableProps
  const details = useTexts(detailTexts)
  return (
    <>
      {coverage && <CoveragePanel chart={chart} coverage={coverage} />}
      {selected !== null && (
        <div className={css.selectedState}>
          <TransitionTable {...tableProps} from={statePathOfBox(selected)} />
        </div>
      )}
      <details className={css.disclosure}>
        <summary>{details.transitions(chart.transitions.length)}</summary>
        <TransitionTable {...tableProps} />
      </details>
    </>
  )
}
