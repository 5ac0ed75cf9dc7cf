import { useMemo } from 'react'
import type { AnyStateMachine } from 'xstate'
import type { ChartDisplay } from '../../../../pattern-api/role.ts'
import { resolveSettings } from '../../../../pattern-api/settings.ts'
import { statechartOf } from '../../../../sim/machine/statechart.ts'
import { chartOfRun } from '../../../../view/statechart/chartOfRun.ts'
import { createLabeller } from '../../../../view/statechart/labeller.ts'
import { useMessages } from '../../../ui/i18n/messages.ts'
import type { InspectorProps } from '../props.ts'
import type { LiveChart } from './liveChart.ts'

/** Returns the parts of a live chart that do not depend on the playhead. */
export function useChartOfRun(
  machine: AnyStateMachine,
  display: ChartDisplay,
  { pattern, run }: Pick<InspectorProps, 'pattern' | 'run'>,
): Pick<LiveChart, 'chart' | 'wholeChart' | 'labeller' | 'tone'> {
  const { language } = useMessages()
  const { chart, content } = useMemo(
    () => chartOfRun(statechartOf(machine), display, resolveSettings(pattern, run.variant, run.parameters), run),
    [machine, display, pattern, run],
  )
  // Most edits of a run leave its chart as it is, which then needs no new layout or index.
  const drawn = useMemo(() => JSON.stringify([chart, content.arrows]), [chart, content])
  return useMemo(
    () => ({
      chart,
      wholeChart: statechartOf(machine),
      labeller: createLabeller(content, language),
      tone: (state) => display.states[state]?.tone ?? 'neutral',
    }),
    [machine, display, drawn, language],
  )
}
