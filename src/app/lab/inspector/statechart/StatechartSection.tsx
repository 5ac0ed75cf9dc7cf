// A node's live statechart, with its current state and its last transition.
import { useMemo } from 'react'
import type { AnyStateMachine } from 'xstate'
import type { Role } from '../../../../pattern-api/role.ts'
import { resolveSettings } from '../../../../pattern-api/settings.ts'
import { applySettings } from '../../../../sim/machine/applySettings.ts'
import { activeStates } from '../../../../sim/machine/inferTransitions.ts'
import { statechartOf } from '../../../../sim/machine/statechart.ts'
import type { NodeSpec } from '../../../../sim/model.ts'
import { actionsOf } from '../../../../sim/operatorActions.ts'
import type { NodeSnapshot } from '../../../../sim/replay/nodeSnapshot.ts'
import { createLabeller } from '../../../../view/statechart/labeller.ts'
import { useWording } from '../../../display/narration/useWording.ts'
import { useMessages, useText, useTexts } from '../../../ui/i18n/messages.ts'
import { detailTexts } from '../detailTexts.ts'
import { indexStateChanges, lastStateChange } from '../indexes/stateChanges.ts'
import { useTraceIndex } from '../indexes/useTraceIndex.ts'
import type { InspectorProps } from '../props.ts'
import { LastTransition } from './LastTransition.tsx'
import { StatechartFigure } from './StatechartFigure.tsx'
import { useCoverage } from './useCoverage.ts'
import { useLastTransition } from './useLastTransition.ts'

interface Props extends Pick<InspectorProps, 'pattern' | 'run'> {
  readonly spec: NodeSpec
  readonly role: Role
  readonly machine: AnyStateMachine
  readonly node: NodeSnapshot
  /** The number of trace events up to the playhead. */
  readonly eventCount: number
  /** The playhead (µs). */
  readonly t: number
}

export function StatechartSection({ pattern, run, spec, role, machine, node, eventCount, t }: Props) {
  const m = useMessages()
  const details = useTexts(detailTexts)
  const text = useText()
  const { sentenceNameOf } = useWording()
  const { variant, parameters, program } = run
  const wholeChart = statechartOf(machine)
  const chart = useMemo(() => {
    // A learner's program can send what the settings would rule out.
    if (!role.possible || program !== undefined) return wholeChart
    return applySettings(wholeChart, role.possible(resolveSettings(pattern, variant, parameters), variant))
  }, [wholeChart, role, pattern, variant, parameters, program])
  const labeller = useMemo(
    () =>
      createLabeller(
        { stateStyles: role.states, messages: pattern.messages, actions: actionsOf(spec, role) },
        m.language,
      ),
    [pattern, spec, role, m.language],
  )
  const active = useMemo(() => activeStates(chart, node.state), [chart, node.state])
  const tone = useMemo(() => (state: string) => role.states[state]?.tone ?? 'neutral', [role])
  const index = useTraceIndex(useMemo(() => indexStateChanges(spec.id, wholeChart), [spec.id, wholeChart]))
  const last = useLastTransition(chart, lastStateChange(index, eventCount))
  const coverage = useCoverage(pattern.card.id, spec.role, wholeChart, t)
  const name = details.statechart(sentenceNameOf(spec.id))
  return (
    <StatechartFigure
      heading={text(role.title)}
      highlighted={last.highlighted}
      chart={chart}
      wholeChart={wholeChart}
      labeller={labeller}
      name={name}
      tone={tone}
      active={active}
      coverage={coverage}
      stops={index.changes.map((change) => change.t)}
    >
      <LastTransition pattern={pattern} spec={spec} role={role} chart={chart} labeller={labeller} last={last} />
    </StatechartFigure>
  )
}
