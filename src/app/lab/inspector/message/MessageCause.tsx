// Shows what caused a message to be sent: another message, a timer, an operation or an intervention.
// For a duplicate, it also shows the original message.

import type { Pattern } from '../../../../pattern-api/definePattern.ts'
import { recording } from '../../../../session/store.ts'
import type { Topology } from '../../../../sim/model.ts'
import { eventAt } from '../../../../sim/replay/traceBuffer.ts'
import { isSending, type MessageDuplicated, type MessageSent } from '../../../../sim/trace.ts'
import { TimeButton } from '../../../display/playback/TimeButton.tsx'
import { useMessages, useTexts } from '../../../ui/i18n/messages.ts'
import { detailTexts } from '../detailTexts.ts'
import css from '../Inspector.module.css'
import { describeCause } from './describeCause.ts'
import { MessageButton } from './MessageButton.tsx'

interface Props {
  readonly sendEvent: MessageSent | MessageDuplicated
  readonly pattern: Pattern
  readonly topology: Topology
}

export function MessageCause({ sendEvent, pattern, topology }: Props) {
  const m = useMessages()
  const details = useTexts(detailTexts)
  const { events } = recording()
  const cause = eventAt(events, sendEvent.cause)
  const description = describeCause(sendEvent, events, { m, pattern, topology })
  const original =
    sendEvent.type === 'message.duplicated' ? eventAt(events, recording().sendEventId(sendEvent.of)) : undefined
  return (
    <>
      {original && isSending(original) && (
        <section className={css.section}>
          <h4>{details.duplicateOf}</h4>
          <MessageButton flight={original} pattern={pattern} />
        </section>
      )}
      <section className={css.section}>
        <h4>{details.cause}</h4>
        {cause?.type === 'message.delivered' ? (
          <MessageButton flight={cause} pattern={pattern} />
        ) : (
          <p className={css.eventLine}>
            <span>{description}</span>
            {cause && <TimeButton t={cause.t} description={description} />}
          </p>
        )}
      </section>
    </>
  )
}
