// The details of a message: its content, whether and when it arrives, its cause and its effects.

import { frames } from '../../../../session/playback/playback.ts'
import { recording } from '../../../../session/store.ts'
import { formatValue } from '../../../../sim/formatValue.ts'
import type { MessageOutcome } from '../../../../sim/replay/messageIndex.ts'
import { eventAt } from '../../../../sim/replay/traceBuffer.ts'
import { isSending, type MessageDuplicated, type MessageSent } from '../../../../sim/trace.ts'
import { capitalize } from '../../../../text/grammar.ts'
import { messageLabel } from '../../../../text/messageNames.ts'
import { Icon } from '../../../../view/icons.tsx'
import { createDelayAction, createDropAction, KEY_DELAY_US } from '../../../../view/input/tools/tools.ts'
import { stageTexts } from '../../../../view/stage/texts.ts'
import { TimeButton } from '../../../display/playback/TimeButton.tsx'
import { useFrame } from '../../../display/playback/useFrame.ts'
import { LoadedRangeNote } from '../../../ui/components/LoadedRangeNote.tsx'
import { TextWithCode } from '../../../ui/components/TextWithCode.tsx'
import tones from '../../../ui/components/tones.module.css'
import { useMessages, useText, useTexts } from '../../../ui/i18n/messages.ts'
import { useNodeNames } from '../../../ui/i18n/useNodeNames.ts'
import { LazyCodeLink } from '../../code/LazyCodeLink.tsx'
import { findRestriction } from '../../faults/restrictions.ts'
import { stageActionTexts } from '../../stage/menu/texts.ts'
import { performAction } from '../../stage/performAction.ts'
import { detailTexts } from '../detailTexts.ts'
import { FaultButton } from '../FaultButton.tsx'
import { Heading } from '../Heading.tsx'
import css from '../Inspector.module.css'
import { useTraceIndex } from '../indexes/useTraceIndex.ts'
import type { InspectorProps } from '../props.ts'
import { MessageCause } from './MessageCause.tsx'
import { MessageEffects } from './MessageEffects.tsx'
import { WaterfallButton } from './WaterfallButton.tsx'

interface Props extends InspectorProps {
  readonly id: number
}

export function MessageInspector({ pattern, topology, id }: Props) {
  const m = useMessages()
  const details = useTexts(detailTexts)
  const text = useText()
  const nameOf = useNodeNames()
  const frame = useFrame()
  const sendEvent = useTraceIndex(() => findSendEvent(id))
  // If only part of the trace is in memory, the message may have been sent outside that part.
  if (!sendEvent && recording().bufferedRange()) return <LoadedRangeNote className={css.muted} />
  if (!sendEvent) return <p className={css.muted}>{m.inspector.unknownMessage}</p>
  const { type, ...fields } = sendEvent.message
  const style = pattern.messages[type]
  const outcome = frame.outcomeOf(id)
  const hasEnded = outcome !== undefined && outcome.t <= frame.t
  // A message can be delayed while in flight, so the snapshot's arrival time takes precedence over the original one.
  const due = frame.snapshot.flights.get(id)?.due ?? sendEvent.due
  return (
    <>
      <Heading title={capitalize(messageLabel(pattern.messages, type, m.language))} kind={m.inspector.message}>
        <p className={css.state}>
          <span className={tones.dot} data-tone={style?.tone ?? 'news'} />
          <span>{m.inspector.route(nameOf(sendEvent.from), nameOf(sendEvent.to))}</span>
        </p>
        {style && (
          <p className={css.muted}>
            <TextWithCode text={text(style.title)} />
          </p>
        )}
        <WaterfallButton event={sendEvent} />
        <LazyCodeLink query={{ message: id }} isExpanded />
      </Heading>
      {!hasEnded && frame.t >= sendEvent.t && (
        <section className={css.section} aria-label={m.inspector.actions}>
          <div className={css.actions}>
            <FaultButton
              restriction={findRestriction({ kind: 'dropMessage' })}
              onClick={() => performAction(createDropAction(id, frames.current()))}
            >
              <Icon name="drop" size={16} />
              {stageActionTexts(m).dropMessage}
            </FaultButton>
            <FaultButton
              restriction={findRestriction({ kind: 'delayMessage' })}
              onClick={() => performAction(createDelayAction(id, KEY_DELAY_US, frames.current()))}
            >
              <Icon name="delay" size={16} />
              <span>{stageActionTexts(m).delayMessage(m.format.duration(KEY_DELAY_US))}</span>
            </FaultButton>
          </div>
        </section>
      )}
      {Object.keys(fields).length > 0 && (
        <section className={css.section}>
          <h4>{details.content}</h4>
          <dl className={css.fields}>
            {Object.entries(fields).map(([field, value]) => (
              <div key={field} className={css.field}>
                <dt>{field}</dt>
                <dd>{formatValue(value)}</dd>
              </div>
            ))}
          </dl>
        </section>
      )}
      <section className={css.section}>
        <h4>{details.progress}</h4>
        <dl className={css.fields}>
          <div className={css.field}>
            <dt>{m.inspector.sent}</dt>
            <dd>
              <TimeButton t={sendEvent.t} description={m.inspector.sent} />
            </dd>
          </div>
          <div className={css.field}>
            <dt>{m.inspector.delivery}</dt>
            <dd>{describeDelivery(outcome, frame.t, due, m)}</dd>
          </div>
        </dl>
      </section>
      <MessageCause sendEvent={sendEvent} pattern={pattern} topology={topology} />
      <MessageEffects id={id} t={frame.t} pattern={pattern} topology={topology} />
    </>
  )
}

function findSendEvent(id: number): MessageSent | MessageDuplicated | null {
  const event = eventAt(recording().events, recording().sendEventId(id))
  return event && isSending(event) ? event : null
}

/**
 * Describes the delivery or loss of a message, as seen from the playhead `t`. `outcome` can be later than `t`, because
 * the simulation runs ahead of playback. If there is no outcome yet, the expected arrival time `due` is shown.
 */
function describeDelivery(
  outcome: MessageOutcome | undefined,
  t: number,
  due: number,
  { inspector, language }: ReturnType<typeof useMessages>,
): string {
  if (!outcome) return inspector.willArrive(due)
  const isPast = outcome.t <= t
  if (outcome.reason === null) return isPast ? inspector.arrived(outcome.t) : inspector.willArrive(outcome.t)
  return isPast
    ? inspector.dropped(outcome.t, stageTexts[language].dropped[outcome.reason])
    : inspector.willDrop(outcome.t, stageTexts[language].dropped[outcome.reason])
}
