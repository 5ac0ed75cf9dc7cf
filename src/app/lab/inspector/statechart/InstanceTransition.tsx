// Tells the last change of a statechart's instance.
import type { Role } from '../../../../pattern-api/role.ts'
import { recording } from '../../../../session/store.ts'
import { stimulusOf } from '../../../../sim/machine/inferTransitions.ts'
import type { NodeSpec } from '../../../../sim/model.ts'
import { actionsOf } from '../../../../sim/operatorActions.ts'
import { eventAt } from '../../../../sim/replay/traceBuffer.ts'
import type { TraceEvent } from '../../../../sim/trace.ts'
import type { Arrow } from '../../../../view/statechart/arrows.ts'
import type { Labeller } from '../../../../view/statechart/labeller.ts'
import { useWording } from '../../../display/narration/useWording.ts'
import { useTexts } from '../../../ui/i18n/messages.ts'
import { detailTexts } from '../detailTexts.ts'
import type { InstanceChange } from '../indexes/instances.ts'
import type { InspectorProps } from '../props.ts'
import { describeTrigger } from './describeTrigger.ts'
import { TransitionLines } from './TransitionLines.tsx'

interface Props extends Pick<InspectorProps, 'pattern'> {
  readonly spec: NodeSpec
  readonly role: Role
  readonly change: InstanceChange
  /** The moves that led to it within its instant. */
  readonly earlier: readonly InstanceChange[]
  /** The arrows that they all took. */
  readonly arrows: readonly Arrow[]
  /** False if the node's caption at that instant may be about something else. */
  readonly hasCaption: boolean
  readonly labeller: Labeller
  readonly titleOf: (state: string) => string
}

export function InstanceTransition(props: Props) {
  const { pattern, spec, role, change, earlier, arrows, labeller, titleOf } = props
  const details = useTexts(detailTexts)
  const wording = useWording()
  const { t, kind, previous, state } = change
  const cause = eventAt(recording().events, change.cause)
  const target = state === null ? details.noState[kind === 'forgotten' ? 'forgotten' : 'crashed'] : titleOf(state)
  const stays = previous === state && arrows.every(({ transitions }) => transitions.every(({ reenters }) => !reenters))
  const sources = [...earlier.map((move) => move.previous), stays ? null : previous].filter((source) => source !== null)
  // A state's name alone would read as something that has just happened, such as "accepted" on a Prepare.
  function describeChange(): string {
    if (kind === 'started') return details.startsIn(target)
    if (kind === 'moved' && sources.length === 0) return details.staysIn(target)
    return sources.map(titleOf).reduceRight((rest, source) => details.change(source, rest), target)
  }
  const trigger = isOwnCause(props, cause)
    ? describeTrigger(cause, actionsOf(spec, role), pattern.messages, wording)
    : ''
  return (
    <TransitionLines
      captionOf={props.hasCaption ? spec.id : undefined}
      t={t}
      cause={cause}
      change={describeChange()}
      words={arrows.map(labeller.words)}
      explanation={kind === 'recovered' ? details.recovered : trigger}
    />
  )
}

/**
 * True if the instance itself received the message or the operator's action that its node was handling. Often that
 * concerned another instance, and only made room for this one. A timer is told by the arrow's words.
 */
function isOwnCause({ role, change, arrows }: Props, cause: TraceEvent | undefined): boolean {
  const stimulus = stimulusOf(cause)
  if (stimulus?.kind !== 'event') return false
  const causes = arrows
    .flatMap(({ transitions }) => transitions.filter(({ id }) => change.transitions.includes(id)))
    .flatMap(({ trigger }) =>
      trigger.kind === 'event' ? (role.instances?.causes?.[trigger.name] ?? trigger.name) : [],
    )
  return change.kind === 'started' || causes.includes(stimulus.name)
}
