// Tells the last changes of a statechart's instance.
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
import { type ToldStep, TransitionLines } from './TransitionLines.tsx'

type Move = InstanceChange & { readonly arrows: readonly Arrow[] }

interface Props extends Pick<InspectorProps, 'pattern'> {
  readonly spec: NodeSpec
  readonly role: Role
  /** The changes of one instant, with the arrows that they took. */
  readonly path: readonly Move[]
  /** False if the node's caption at that instant may be about something else. */
  readonly hasCaption: boolean
  readonly labeller: Labeller
  readonly titleOf: (state: string) => string
}

export function InstanceTransition({ pattern, spec, role, path, hasCaption, labeller, titleOf }: Props) {
  const details = useTexts(detailTexts)
  const wording = useWording()
  const steps = path.map((move): ToldStep => {
    const { t, kind, previous, state, arrows } = move
    const cause = eventAt(recording().events, move.cause)
    const reenters = arrows.some(({ transitions }) => transitions.some((transition) => transition.reenters))
    const trigger = isOwnCause(role, move, cause)
      ? describeTrigger(cause, actionsOf(spec, role), pattern.messages, wording)
      : ''
    return {
      t,
      cause,
      kind: kind === 'started' ? 'starts' : previous === state && !reenters ? 'stays' : 'enters',
      source: previous === null ? null : titleOf(previous),
      target: state === null ? details.noState[kind === 'forgotten' ? 'forgotten' : 'crashed'] : titleOf(state),
      words: arrows.map(labeller.words),
      explanation: kind === 'recovered' ? details.recovered : trigger,
    }
  })
  return <TransitionLines captionOf={hasCaption ? spec.id : undefined} path={steps} />
}

/**
 * True if the instance itself received the message or the operator's action that its node was handling. Often that
 * concerned another instance, and only made room for this one. A timer is told by the arrow's words.
 */
function isOwnCause(role: Role, move: Move, cause: TraceEvent | undefined): boolean {
  const stimulus = stimulusOf(cause)
  if (stimulus?.kind !== 'event') return false
  const causes = move.arrows
    .flatMap(({ transitions }) => transitions.filter(({ id }) => move.transitions.includes(id)))
    .flatMap(({ trigger }) =>
      trigger.kind === 'event' ? (role.instances?.causes?.[trigger.name] ?? trigger.name) : [],
    )
  return move.kind === 'started' || causes.includes(stimulus.name)
}
