// Tells a statechart's last transition: the pattern's caption for it, then its source and target, its time, its words
// and its trigger. The projector leaves out the code: the names of timers and guards.

import { useMemo } from 'react'
import type { Role } from '../../../../pattern-api/role.ts'
import { nodeCaptionAt } from '../../../../session/playback/playback.ts'
import { recording } from '../../../../session/store.ts'
import { describeInterventionLine } from '../../../../sim/interventions/wording/describe.ts'
import { describeOperation } from '../../../../sim/interventions/wording/describeOperation.ts'
import type { Wording } from '../../../../sim/interventions/wording/wording.ts'
import { parseOperatorAction } from '../../../../sim/machine/inferTransitions.ts'
import type { ChartTransition, Statechart } from '../../../../sim/machine/statechart.ts'
import type { NodeSpec } from '../../../../sim/model.ts'
import { actionsOf } from '../../../../sim/operatorActions.ts'
import type { TraceEvent } from '../../../../sim/trace.ts'
import type { LocalizedText } from '../../../../text/localizedText.ts'
import { messageInSentence } from '../../../../text/messageNames.ts'
import { stateStyleOf } from '../../../../view/patternStyles.ts'
import type { Labeller } from '../../../../view/statechart/labeller.ts'
import { formatCaption } from '../../../display/narration/formatCaption.ts'
import { useWording } from '../../../display/narration/useWording.ts'
import { TimeButton } from '../../../display/playback/TimeButton.tsx'
import { useAtPlayhead } from '../../../display/playback/useFrame.ts'
import { useMessages, useTexts } from '../../../ui/i18n/messages.ts'
import { useScreenHas } from '../../../ui/state/screenMode.ts'
import { type DetailTexts, detailTexts } from '../detailTexts.ts'
import type { InspectorProps } from '../props.ts'
import css from './Statechart.module.css'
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
  // A write to disk can come between a trigger and the event that reveals its transition.
  const caption = useAtPlayhead(
    () => stateChange && (nodeCaptionAt(spec.id, stateChange.t) ?? (cause && nodeCaptionAt(spec.id, cause.t))),
  )
  const subjects = useMemo(
    () => (stateChange ? findSubjects(role, spec.id, stateChange.t) : []),
    [role, spec, stateChange],
  )
  if (!stateChange) return null
  const stateTitle = (path: string) => {
    const state = chart.states.find((candidate) => candidate.path === path)
    if (state) return labeller.title(state)
    return path === 'crashed' ? m.inspector.status.crashed : stateStyleOf(pattern, spec.role, path).title[m.language]
  }
  const withSubject = (path: string, subject?: string) => stateTitle(path) + (subject ? ` (${subject})` : '')
  const target = withSubject(stateChange.state ?? 'crashed', subjects[1])
  const change =
    stateChange.previous === null ? target : details.change(withSubject(stateChange.previous, subjects[0]), target)
  const words = last.arrows.map(labeller.words).filter((text) => text !== '')
  const explanation = [
    cause?.type === 'timer.fired' && !showsCode
      ? details.afterTimer
      : describeTrigger(cause, actionsOf(spec, role), pattern.messages, wording),
    ...(showsCode ? describeGuards(last, chart, labeller, details) : []),
  ]
    .filter((part) => part !== '')
    .join(' ')
  return (
    <div className={css.caption}>
      {caption && <p className={css.sentence}>{formatCaption(caption.says, m.language)}</p>}
      <p className={css.transition}>
        <span className={css.change}>
          <span className="visually-hidden">{details.lastTransition}</span> <span>{change}</span>
        </span>
        <TimeButton t={stateChange.t} description={change} />
      </p>
      {words.length > 0 && <p>{words.join(' · ')}</p>}
      <p className={css.explanation}>{stateChange.reason ?? explanation}</p>
    </div>
  )
}

/** Returns the tasks that a node's state was about just before `t` (µs) and at `t`, if its role names them. */
function findSubjects({ subjectOf }: Role, node: string, t: number): (string | undefined)[] {
  const { isBuffered, snapshotAt } = recording()
  if (!subjectOf || !isBuffered(t - 1)) return []
  return [t - 1, t].map((at) => subjectOf(snapshotAt(at).nodes[node]))
}

function describeTrigger(
  cause: TraceEvent | undefined,
  actions: Readonly<Record<string, LocalizedText>>,
  messages: Props['pattern']['messages'],
  wording: Wording,
): string {
  const { lang, sentenceNameOf } = wording
  const details = detailTexts[lang]
  switch (cause?.type) {
    case 'message.delivered':
      return details.received(messageInSentence(messages, cause.message.type, lang), sentenceNameOf(cause.from))
    case 'timer.fired':
      return details.after(cause.timer)
    case 'operation.invoked':
      return details.requested(describeOperation(cause.operation, wording))
    case 'intervention': {
      const title = actions[parseOperatorAction(cause.text) ?? '']
      return title ? details.byOperator(title[lang]) : describeInterventionLine(cause.text, wording)
    }
    default:
      return details.started
  }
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
  const [triggered, ...others] = inferred.triggered
  const triggeredGuard = triggered === undefined || others.length > 0 ? '' : guardTextOf(triggered)
  return [
    triggeredGuard,
    ...inferred.eventless.map(guardTextOf).map((text) => (text === '' ? '' : details.thenGuard(text))),
  ]
}
