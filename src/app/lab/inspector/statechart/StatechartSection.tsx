// A node's live statechart, with its current state and its last transition.
import { type ReactNode, useMemo } from 'react'
import type { AnyStateMachine } from 'xstate'
import type { Role } from '../../../../pattern-api/role.ts'
import { activeStates } from '../../../../sim/machine/inferTransitions.ts'
import type { NodeSpec } from '../../../../sim/model.ts'
import { useWording } from '../../../display/narration/useWording.ts'
import { useFrame } from '../../../display/playback/useFrame.ts'
import { useText, useTexts } from '../../../ui/i18n/messages.ts'
import { detailTexts } from '../detailTexts.ts'
import { indexStateChanges, lastStateChange } from '../indexes/stateChanges.ts'
import { useTraceIndex } from '../indexes/useTraceIndex.ts'
import type { InspectorProps } from '../props.ts'
import { LastTransition } from './LastTransition.tsx'
import type { LiveChart } from './liveChart.ts'
import { useChartOfRun } from './useChartOfRun.ts'
import { useCoverage } from './useCoverage.ts'
import { useLastTransition } from './useLastTransition.ts'
import { useSteps } from './useSteps.ts'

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
  const { t, snapshot } = useFrame()
  const node = snapshot.nodes[spec.id]
  const drawing = useChartOfRun(machine, role, { pattern, run })
  const { chart, wholeChart, labeller } = drawing
  const index = useTraceIndex(useMemo(() => indexStateChanges(spec.id, wholeChart), [spec.id, wholeChart]))
  const steps = useSteps(index.changes.map((change) => change.t))
  const stepped = index.changes[steps.index]
  const last = useLastTransition(chart, stepped ?? lastStateChange(index, snapshot.index))
  const state = stepped ? (stepped.state ?? '') : (node?.state ?? '')
  const active = useMemo(() => activeStates(chart, state), [chart, state])
  const coverage = useCoverage(pattern.card.id, spec.role, wholeChart, t)
  return children({
    ...drawing,
    heading: text(role.title),
    name: details.statechart(sentenceNameOf(spec.id)),
    active,
    highlighted: last.highlighted,
    taken: last.taken,
    coverage,
    steps,
    isCrashed: stepped ? stepped.state === null : node?.status === 'crashed',
    caption: <LastTransition pattern={pattern} spec={spec} role={role} chart={chart} labeller={labeller} last={last} />,
  })
}
