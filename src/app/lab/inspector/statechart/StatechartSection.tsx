// A node's live statechart, with its current state and its last transitions.
import { type ReactNode, useMemo } from 'react'
import type { AnyStateMachine } from 'xstate'
import type { Role } from '../../../../pattern-api/role.ts'
import { useSession } from '../../../../session/store.ts'
import { activeStates } from '../../../../sim/machine/inferTransitions.ts'
import type { NodeSpec } from '../../../../sim/model.ts'
import { createFoldCache } from '../../../../sim/replay/traceFold.ts'
import type { LocalizedText } from '../../../../text/localizedText.ts'
import type { Frame } from '../../../../view/frame.ts'
import { useWording } from '../../../display/narration/useWording.ts'
import { useFrame } from '../../../display/playback/useFrame.ts'
import { useText, useTexts } from '../../../ui/i18n/messages.ts'
import { detailTexts } from '../detailTexts.ts'
import { indexStateChanges, lastStateChange, pathTo } from '../indexes/stateChanges.ts'
import { useTraceIndex } from '../indexes/useTraceIndex.ts'
import type { InspectorProps } from '../props.ts'
import { ChartValues } from './ChartValues.tsx'
import { inferPath } from './inferPath.ts'
import { LastTransition } from './LastTransition.tsx'
import type { LiveChart } from './liveChart.ts'
import { useChartOfRun } from './useChartOfRun.ts'
import { useCoverage } from './useCoverage.ts'

interface Props extends Pick<InspectorProps, 'pattern' | 'run'> {
  readonly spec: NodeSpec
  readonly role: Role
  readonly machine: AnyStateMachine
  readonly children: (live: LiveChart) => ReactNode
}

export function StatechartSection({ pattern, run, spec, role, machine, children }: Props) {
  const details = useTexts(detailTexts)
  const text = useText()
  const { sentenceNameOf } = useWording()
  const frame = useFrame()
  const { t, snapshot } = frame
  const node = snapshot.nodes[spec.id]
  const drawing = useChartOfRun(machine, role, { pattern, run })
  const { chart, wholeChart, labeller } = drawing
  const index = useTraceIndex(useMemo(() => indexStateChanges(spec.id, wholeChart), [spec.id, wholeChart]))
  const last = lastStateChange(index, snapshot.index)
  const { path, highlighted, taken } = useMemo(() => {
    const path = inferPath(chart, last ? pathTo(index, last) : [])
    return {
      path,
      highlighted: new Set(path.flatMap(({ transitions }) => transitions)),
      taken: new Set(path.flatMap(({ arrows }) => arrows.map(({ id }) => id))),
    }
  }, [chart, index, last])
  const state = node?.state ?? ''
  const active = useMemo(() => activeStates(chart, state), [chart, state])
  const coverage = useCoverage(pattern.card.id, spec.role, wholeChart, t)
  const describeValues = useChartValues(role)
  return children({
    ...drawing,
    heading: text(role.title),
    name: details.statechart(sentenceNameOf(spec.id)),
    active,
    highlighted,
    taken,
    coverage,
    times: index.changes.map((change) => change.t),
    isCrashed: node?.status === 'crashed',
    caption: (
      <>
        <ChartValues phrases={describeValues?.(frame, spec.id) ?? []} />
        <LastTransition pattern={pattern} spec={spec} role={role} chart={chart} labeller={labeller} path={path} />
      </>
    ),
  })
}

function useChartValues({ chartValues }: Role): ((frame: Frame, node: string) => readonly LocalizedText[]) | undefined {
  const settings = useSession((session) => session.settings)
  return useMemo(() => {
    if (!chartValues) return undefined
    const foldUpTo = createFoldCache(chartValues.fold(settings))
    return ({ events, snapshot }, node) => chartValues.describe(foldUpTo(events, snapshot.index), node, settings)
  }, [chartValues, settings])
}
