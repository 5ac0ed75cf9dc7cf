// The live statechart of one of the instances that a node runs, such as one saga of an orchestrator. It follows the
// instance that changed last, unless the user picks another recent one.
import { type ReactNode, useMemo, useState } from 'react'
import type { Instances, Role } from '../../../../pattern-api/role.ts'
import { activeStates } from '../../../../sim/machine/inferTransitions.ts'
import { statechartOf } from '../../../../sim/machine/statechart.ts'
import type { NodeSpec } from '../../../../sim/model.ts'
import type { NodeSnapshot } from '../../../../sim/replay/nodeSnapshot.ts'
import { createLabeller } from '../../../../view/statechart/labeller.ts'
import { Segmented } from '../../../ui/components/Segmented.tsx'
import { useMessages } from '../../../ui/i18n/messages.ts'
import { indexInstances, listInstanceChanges, recentInstances } from '../indexes/instances.ts'
import { useTraceIndex } from '../indexes/useTraceIndex.ts'
import type { InspectorProps } from '../props.ts'
import { LastTransition } from './LastTransition.tsx'
import type { LiveChart } from './liveChart.ts'
import css from './Statechart.module.css'
import { useLastTransition } from './useLastTransition.ts'
import { useSteps } from './useSteps.ts'

interface Props extends Pick<InspectorProps, 'pattern'> {
  readonly spec: NodeSpec
  readonly role: Role
  readonly instances: Instances
  readonly node: NodeSnapshot
  /** The number of trace events up to the playhead. */
  readonly eventCount: number
  readonly children: (live: LiveChart) => ReactNode
}

export function InstanceSection({ pattern, spec, role, instances, node, eventCount, children }: Props) {
  const { language } = useMessages()
  const [picked, pick] = useState<string | null>(null)
  const chart = statechartOf(instances.machine)
  const labeller = useMemo(() => createLabeller(instances, language), [instances, language])
  const tone = useMemo(() => (state: string) => instances.states[state]?.tone ?? 'neutral', [instances])
  const index = useTraceIndex(useMemo(() => indexInstances(spec.id, instances), [spec.id, instances]))
  const recent = recentInstances(index, eventCount)
  const followed = recent.find(({ instance }) => String(instance) === picked)
  const changes = listInstanceChanges(index, followed?.instance)
  const steps = useSteps(changes.map(({ t }) => t))
  const shown = changes[steps.index] ?? followed ?? recent[0]
  const active = useMemo(() => (shown ? activeStates(chart, shown.state) : new Set<string>()), [chart, shown])
  const last = useLastTransition(chart, shown)
  const title = instances.title[language]
  const name = shown ? `${title} #${shown.instance}` : title
  const choices = recent
    .toSorted((a, b) => a.instance - b.instance)
    .map(({ instance }) => ({ value: String(instance), title: `#${instance}` }))
  function follow(instance: string): void {
    pick(instance)
    steps.setStop(undefined)
  }
  const caption = (
    <>
      {shown && choices.length > 1 && (
        <div className={css.instances}>
          <Segmented label={title} value={String(shown.instance)} choices={choices} onChange={follow} />
        </div>
      )}
      <LastTransition pattern={pattern} spec={spec} role={role} chart={chart} labeller={labeller} last={last} />
    </>
  )
  const { highlighted, taken } = last
  return children({
    heading: name,
    name,
    chart,
    wholeChart: chart,
    labeller,
    tone,
    active,
    highlighted,
    taken,
    steps,
    isCrashed: !shown && node.status === 'crashed',
    caption,
  })
}
