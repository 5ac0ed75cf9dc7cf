import type { Caption, Captions } from '../../../pattern-api/caption.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { type Deliveries, type Delivery, deliveriesFold, findMissingCause, newDelivery } from '../claims/deliveries.ts'
import type { ClockSettings } from '../parameters.ts'
import type { ClockTrace } from '../protocol/trace.ts'

interface CaptionState {
  readonly deliveries: Deliveries
  /** The instant of the last delivery that was out of order (µs). Nothing else may replace its caption. */
  readonly anomalyAt: number
}

export function broadcastCaptions(settings: ClockSettings, variant: string): Captions<CaptionState, ClockTrace> {
  const fold = deliveriesFold(settings)
  const isTotal = variant === 'totalOrderBroadcast'
  return {
    start: { deliveries: fold.start, anomalyAt: -1 },
    next: (state, event, emit, id) => {
      const deliveries = fold.next(state.deliveries, event, id)
      const delivery = newDelivery(state.deliveries, deliveries)
      const anomaly = delivery && describeAnomaly(delivery)
      if (anomaly) {
        emit(anomaly)
        return { deliveries, anomalyAt: event.t }
      }
      const caption = delivery
        ? settings.holdBack && describeDelivery(delivery, isTotal)
        : describeMessage(event, deliveries, settings.holdBack && !isTotal)
      if (caption && event.t !== state.anomalyAt) emit(caption)
      return deliveries === state.deliveries ? state : { ...state, deliveries }
    },
  }
}

function describeAnomaly({ node, message: { label }, missingCause, disagreement }: Delivery): Caption | undefined {
  if (missingCause) {
    const says = {
      en: `@${node} delivers ${label} before ${missingCause.label}, although ${label} depends on ${missingCause.label}.`,
      fr: `@${node} livre ${label} avant ${missingCause.label}, alors que ${label} dépend de ${missingCause.label}.`,
    }
    return { node, says, explains: ['causal-order'] }
  }
  if (!disagreement) return undefined
  const other = disagreement.node
  const earlier = disagreement.earlier.label
  const says = {
    en: `@${node} delivers ${earlier} and then ${label}, but @${other} delivered them in the opposite order.`,
    fr: `@${node} livre ${earlier} puis ${label}, alors que @${other} les a livrés dans l’ordre inverse.`,
  }
  return { node, says, explains: ['total-order'] }
}

function describeDelivery({ node, message }: Delivery, isTotal: boolean): Caption | false {
  const { label, origin, causes } = message
  if (isTotal) {
    const says = {
      en: `@${node} delivers ${label}, because it is first in the queue and all the acknowledgements have arrived.`,
      fr: `@${node} livre ${label}, car ce message est en tête de file et tous les acquittements sont arrivés.`,
    }
    return { node, says }
  }
  const says = {
    en: `@${node} delivers ${label}, because it has delivered every message that ${label} depends on.`,
    fr: `@${node} livre ${label}, car il a déjà livré tous les messages dont ${label} dépend.`,
  }
  return node !== origin && causes.length > 0 && { node, says }
}

function describeMessage(
  event: TraceEvent<ClockTrace>,
  deliveries: Deliveries,
  waitsForCauses: boolean,
): Caption | undefined {
  if (!('message' in event) || event.message.type !== 'Broadcast') return undefined
  const message = deliveries.broadcasts.get(event.message.id)
  if (!message) return undefined
  const { label } = message
  const { from, to } = event
  if (event.type === 'message.sent')
    return { node: from, says: { en: `@${from} broadcasts ${label}.`, fr: `@${from} diffuse ${label}.` } }
  if (event.type === 'message.dropped') {
    const says = {
      en: `${label} never reaches @${to}, and @${from} will not send it again.`,
      fr: `${label} n’arrive pas jusqu’à @${to}, et @${from} ne le renverra pas.`,
    }
    return { says, explains: ['eventual-delivery'] }
  }
  if (event.type !== 'message.delivered' || !waitsForCauses) return undefined
  const cause = findMissingCause(deliveries, message, to)?.label
  if (cause === undefined) return undefined
  const says = {
    en: `@${to} holds ${label} back, because it has not delivered ${cause} yet.`,
    fr: `@${to} retient ${label}, car il n’a pas encore livré ${cause}.`,
  }
  return { node: to, says }
}
