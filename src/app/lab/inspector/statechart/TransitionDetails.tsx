import { statePathOfBox } from '../../../../view/statechart/chartLayout.ts'
import type { StatechartProps } from '../../../../view/statechart/Statechart.tsx'
import { useTexts } from '../../../ui/i18n/messages.ts'
import { detailTexts } from '../detailTexts.ts'
import { CoveragePanel } from './CoveragePanel.tsx'
import { coverageTexts } from './coverageTexts.ts'
import css from './Statechart.module.css'
import { TransitionTable } from './TransitionTable.tsx'
import type { CoverageView } from './useCoverage.ts'

interface Props extends Pick<StatechartProps, 'chart' | 'labeller' | 'highlighted' | 'selected'> {
  readonly wholeChart: StatechartProps['chart']
  readonly coverage: CoverageView | undefined
}

/** What a statechart's drawing leaves out: the coverage, the selected state's transitions and all transitions. */
export function TransitionDetails({ chart, wholeChart, selected, ...props }: Props) {
  const { coverage } = props
  const details = useTexts(detailTexts)
  const texts = useTexts(coverageTexts)
  // The table has every state, and the same labels as the drawing.
  const tableProps = { ...props, chart: { ...wholeChart, transitions: chart.transitions } }
  const hasRuledOut = chart.transitions.some(({ ruledOut }) => ruledOut)
  return (
    <>
      {chart.transitions.some(({ derived }) => derived) && <p className={css.note}>{texts.derivedExplanation}</p>}
      {coverage && <CoveragePanel chart={wholeChart} coverage={coverage} hasRuledOut={hasRuledOut} />}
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
