// Tells the last transitions of a node's own statechart. The projector leaves out the code: its timers and guards.

import type { Role } from '../../../../pattern-api/role.ts'
import type { ChartTransition, Statechart } from '../../../../sim/machine/statechart.ts'
import type { NodeSpec } from '../../../../sim/model.ts'
import { actionsOf } from '../../../../sim/operatorActions.ts'
import { stateStyleOf } from '../../../../view/patternStyles.ts'
import type { Labeller } from '../../../../view/statechart/labeller.ts'
import { useWording } from '../../../display/narration/useWording.ts'
import { useMessages, useTexts } from '../../../ui/i18n/messages.ts'
import { useScreenHas } from '../../../ui/state/screenMode.ts'
import { type DetailTexts, detailTexts } from '../detailTexts.ts'
import type { InspectorProps } from '../props.ts'
import { describeTrigger } from './describeTrigger.ts'
import type { InferredStep } from './inferPath.ts'
import { type ToldStep, TransitionLines } from './TransitionLines.tsx'

interface Props extends Pick<InspectorProps, 'pattern'> {
  readonly spec: NodeSpec
  readonly role: Role
  readonly chart: Statechart
  readonly labeller: Labeller
  readonly path: readonly InferredStep[]
}

export function LastTransition({ pattern, spec, role, chart, labeller, path }: Props) {
  const m = useMessages()
  const details = useTexts(detailTexts)
  const wording = useWording()
  const showsCode = !useScreenHas('slides')
  if (path.length === 0) return null
  const stateTitle = (name: string) => {
    const state = chart.states.find((candidate) => candidate.path === name)
    if (state) return labeller.title(state)
    return name === 'crashed' ? m.inspector.status.crashed : stateStyleOf(pattern, spec.role, name).title[m.language]
  }
  const steps = path.map((step): ToldStep => {
    const { t, previous, state, trigger, reason, arrows } = step
    const explanation = [
      trigger?.type === 'timer.fired' && !showsCode
        ? ''
        : describeTrigger(trigger, actionsOf(spec, role), pattern.messages, wording),
      ...(showsCode ? describeGuards(step, chart, labeller, details) : []),
    ]
    return {
      t,
      cause: trigger,
      kind: 'enters',
      source: previous === null ? null : stateTitle(previous),
      target: stateTitle(state ?? 'crashed'),
      words: arrows.map(labeller.words),
      explanation: reason ?? explanation.filter((part) => part !== '').join(' '),
    }
  })
  return <TransitionLines captionOf={spec.id} path={steps} />
}

/**
 * Returns the text of the guards that must have been true: the guard of the triggered transition, if only one
 * transition matches the trigger, and the guards of the eventless transitions that followed.
 */
function describeGuards(
  { inferred }: InferredStep,
  { transitions }: Statechart,
  labeller: Labeller,
  details: DetailTexts,
): string[] {
  if (!inferred) return []
  const guardTextOf = (id: number) => labeller.guard(transitions[id] as ChartTransition)
  // Of the eventless transitions, only a derived one can have words of its own, which then say it all.
  const lacksWords = (id: number) => !transitions[id]?.ownArrow
  const [triggered, ...others] = inferred.triggered
  const triggeredGuard = triggered === undefined || others.length > 0 ? '' : guardTextOf(triggered)
  return [
    triggeredGuard,
    ...inferred.eventless
      .filter(lacksWords)
      .map(guardTextOf)
      .map((text) => (text === '' ? '' : details.thenGuard(text))),
  ]
}
