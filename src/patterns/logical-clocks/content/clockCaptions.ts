import type { Caption, Captions } from '../../../pattern-api/caption.ts'
import { captionsFromFold } from '../../../pattern-parts/views/folds.ts'
import {
  breaksClockCondition,
  type ClockEvent,
  eventName,
  findEarlier,
  type History,
  historyFold,
  seemOrdered,
} from '../claims/history.ts'
import { type ClockSettings, nodesOf } from '../parameters.ts'
import { formatTimestamp } from '../protocol/timestamps.ts'

export function clockCaptions(settings: ClockSettings, variant: string): Captions {
  const nodes = nodesOf(settings)
  const mention = ({ lane }: ClockEvent) => `@${nodes[lane]}`
  const stamp = ({ timestamp }: ClockEvent) => formatTimestamp(timestamp, variant)

  function describeReceipt(event: ClockEvent, send: ClockEvent): Caption['says'] {
    const node = mention(event)
    const sent = stamp(send)
    const received = stamp(event)
    if (variant === 'wallClock')
      return {
        en: `${node} receives a message with timestamp ${sent}. Its own clock reads ${received}.`,
        fr: `${node} reçoit un message estampillé ${sent}. Sa propre horloge indique ${received}.`,
      }
    return {
      en: `${node} receives a message with timestamp ${sent}, and advances its clock to ${received}.`,
      fr: `${node} reçoit un message estampillé ${sent}, et avance son horloge à ${received}.`,
    }
  }

  function describeOperation(history: History, event: ClockEvent): Caption {
    const node = mention(event)
    const timestamp = stamp(event)
    const cause = findEarlier(history, event, breaksClockCondition)
    if (cause) {
      const says = {
        en: `Event ${eventName(cause)} happened before ${eventName(event)}, but its timestamp is not smaller: ${eventName(cause)} has ${stamp(cause)}, and ${eventName(event)} has ${timestamp}.`,
        fr: `L’événement ${eventName(cause)} précède causalement ${eventName(event)}, mais son estampille n’est pas plus petite : ${stamp(cause)} contre ${timestamp}.`,
      }
      return { says, explains: ['clock-condition', 'strong-clock-condition'] }
    }
    const concurrent = findEarlier(history, event, seemOrdered)
    if (concurrent) {
      const says = {
        en: `Events ${eventName(concurrent)} and ${eventName(event)} are concurrent, but their timestamps (${stamp(concurrent)} and ${timestamp}) suggest an order.`,
        fr: `Les événements ${eventName(concurrent)} et ${eventName(event)} sont concurrents, mais leurs estampilles (${stamp(concurrent)} et ${timestamp}) suggèrent un ordre.`,
      }
      return { says, once: 'concurrent', explains: ['strong-clock-condition'] }
    }
    const says = {
      en: `${node} gives its first event the timestamp ${timestamp}.`,
      fr: `${node} donne l’estampille ${timestamp} à son premier événement.`,
    }
    return { says, once: 'first' }
  }

  return captionsFromFold(historyFold(settings, variant), (_, before, after) => {
    const event = after.latest
    if (!event || event === before.latest) return null
    const caption = event.send ? { says: describeReceipt(event, event.send) } : describeOperation(after, event)
    return { ...caption, node: nodes[event.lane] as string }
  })
}
