// Tells the last transition of a node's own statechart. The projector leaves out the code: its timers and guards.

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
import { TransitionLines } from './TransitionLines.tsx'
import type { LastTransitionInfo } from './useLastTransition.ts'

interface Props extends Pick<InspectorProps, 'pattern'> {
  readonly spec: NodeSpec
  readonly role: Role
  readonly chart: Statechart
  readonly labeller: Labeller
  readonly last: LastTransitionInfo
}

export function LastTransition({ pattern, spec, role, chart, labeller, last }: Props) {
  const m = useMessages()
  const details = useTexts(detailTexts)
  const wording = useWording()
  const showsCode = !useScreenHas('slides')
  const { stateChange, cause } = last
  if (!stateChange) return null
  const stateTitle = (path: string) => {
    const state = chart.states.find((candidate) => candidate.path === path)
    if (state) return labeller.title(state)
    return path === 'crashed' ? m.inspector.status.crashed : stateStyleOf(pattern, spec.role, path).title[m.language]
  }
  const target = stateTitle(stateChange.state ?? 'crashed')
  const change = stateChange.previous === null ? target : details.change(stateTitle(stateChange.previous), target)
  const explanation = [
    cause?.type === 'timer.fired' && !showsCode
      ? ''
      : describeTrigger(cause, actionsOf(spec, role), pattern.messages, wording),
    ...(showsCode ? describeGuards(last, chart, labeller, details) : []),
  ]
    .filter((part) => part !== '')
    .join(' ')
  return (
    <TransitionLines
      captionOf={spec.id}
      t={stateChange.t}
      cause={cause}
      change={change}
      words={last.arrows.map(labeller.words)}
      explanation={stateChange.reason ?? explanation}
    />
  )
}

/**
 * Returns the text of the guards that must have been true: the guard of the triggered transition, if only one
 * transition matches the trigger, and the guards of the eventless transitions that followed.
 */
function describeGuards(
  { inferred }: LastTransitionInfo,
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
