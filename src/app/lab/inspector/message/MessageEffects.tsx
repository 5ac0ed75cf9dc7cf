// Shows how the receiver reacted to a message: the messages it sent, its new state and the operations it completed.
import { useState } from 'react'
import type { Pattern } from '../../../../pattern-api/definePattern.ts'
import { recording } from '../../../../session/store.ts'
import type { Topology } from '../../../../sim/model.ts'
import { isSending, type MessageDuplicated, type MessageSent, type TraceEvent } from '../../../../sim/trace.ts'
import { describeEvent } from '../../../display/narration/describeEvent.ts'
import { TimeButton } from '../../../display/playback/TimeButton.tsx'
import { useMessages, useTexts } from '../../../ui/i18n/messages.ts'
import { detailTexts } from '../detailTexts.ts'
import css from '../Inspector.module.css'
import { effectsOf, indexEffects } from '../indexes/effects.ts'
import { useTraceIndex } from '../indexes/useTraceIndex.ts'
import { MessageList } from './MessageList.tsx'

interface Props {
  /** The id of the message. */
  readonly id: number
  /** The playhead (µs). Later effects are hidden. */
  readonly t: number
  readonly pattern: Pattern
  readonly topology: Topology
}

export function MessageEffects({ id, t, pattern, topology }: Props) {
  const m = useMessages()
  const details = useTexts(detailTexts)
  const [updateIndex] = useState(indexEffects)
  const effects = useTraceIndex(updateIndex)
  const { events, endEventId } = recording()
  const deliveryId = endEventId(id)
  if (deliveryId === undefined || events.at(deliveryId)?.type !== 'message.delivered') return null
  const effectsSoFar = effectsOf(effects, deliveryId).flatMap((eventId): TraceEvent[] => {
    const event = events.at(eventId)
    return event && event.t <= t ? [event] : []
  })
  const sentMessages = effectsSoFar.filter((event): event is MessageSent | MessageDuplicated => isSending(event))
  const others = effectsSoFar.flatMap((event) => {
    const text = isSending(event) ? null : describeEvent(event, { m, pattern, topology })
    return text === null ? [] : [{ t: event.t, text }]
  })
  if (sentMessages.length === 0 && others.length === 0) return null
  return (
    <section className={css.section}>
      <h4>{details.effects}</h4>
      <MessageList flights={sentMessages} pattern={pattern} />
      {others.map(({ t: timeUs, text }) => (
        <p key={text} className={css.eventLine}>
          <span>{text}</span>
          <TimeButton t={timeUs} description={text} />
        </p>
      ))}
    </section>
  )
}
