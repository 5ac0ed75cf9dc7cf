// Captions that say whether a new leader has every acknowledged record.

import type { Caption, Captions } from '../../../pattern-api/caption.ts'
import { captionsFromFold } from '../../../pattern-parts/views/folds.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { NodeContext } from '../../../sim/trace.ts'
import type { LogSettings } from '../parameters.ts'
import { brokerFields, leadershipsIn } from '../protocol/broker/fields.ts'
import type { ProduceAck } from '../protocol/messages.ts'
import type { LogTrace } from '../protocol/trace.ts'

/** By partition, the last acknowledged offset and the leader epoch. */
interface Partitions {
  readonly acked: Readonly<Record<string, number>>
  readonly epochs: Readonly<Record<string, number>>
}

const partitionsFold: TraceFold<Partitions, LogTrace> = {
  start: { acked: {}, epochs: {} },
  next(state, event) {
    if (event.type === 'node.context') return recordLeaders(state, event)
    return event.type === 'message.delivered' && event.message.type === 'PRODUCE_ACK'
      ? recordAck(state, event.message)
      : state
  },
}

function recordAck(state: Partitions, { partition, offset, count, error }: ProduceAck): Partitions {
  if (error || offset < 0) return state
  return {
    ...state,
    acked: { ...state.acked, [partition]: Math.max(offset + count - 1, state.acked[partition] ?? -1) },
  }
}

function recordLeaders(state: Partitions, event: NodeContext): Partitions {
  const leaderships = leadershipsIn(brokerFields.changedBy(event))
  if (leaderships.length === 0) return state
  const acked = { ...state.acked }
  const epochs = { ...state.epochs }
  // A new leader reuses the offsets that it lacks, so the records that had them must not be reported as lost again.
  for (const [partition, { from }] of electionsIn(event, state))
    acked[partition] = Math.min(acked[partition] ?? -1, from - 1)
  for (const [partition, { epoch }] of leaderships) epochs[partition] = epoch
  return { acked, epochs }
}

/** The partitions that the broker takes over from an earlier leader. */
function electionsIn(event: NodeContext, { epochs }: Partitions) {
  return leadershipsIn(brokerFields.changedBy(event)).filter(
    ([partition, { epoch }]) => epoch > (epochs[partition] ?? epoch),
  )
}

export function leaderCaptions({ acks }: LogSettings): Captions {
  return captionsFromFold(partitionsFold, (event, before) => {
    if (event.type !== 'node.context') return null
    const elections = electionsIn(event, before)
    for (const [partition, { from }] of elections) {
      const lastAcked = before.acked[partition] ?? -1
      if (from <= lastAcked) return recordsLost(event.node, partition, from, lastAcked)
    }
    const [first] = elections
    // With acks=0 there are no acknowledgements to compare with.
    return first && acks !== '0' ? nothingLost(event.node, first[0]) : null
  })
}

function recordsLost(node: string, partition: string, from: number, last: number): Caption {
  const [en, fr] =
    from === last
      ? [`the record at offset ${from}`, `le message à l’offset ${from}`]
      : [`the records at offsets ${from} to ${last}`, `les messages aux offsets ${from} à ${last}`]
  const says = {
    en: `@${node} now leads partition ${partition}, but it never received ${en}. Acknowledged data is lost.`,
    fr: `@${node} devient leader de la partition ${partition} sans avoir reçu ${fr}. Des données acquittées sont perdues.`,
  }
  return { node, says }
}

function nothingLost(node: string, partition: string): Caption {
  const says = {
    en: `@${node} now leads partition ${partition}. It has every acknowledged record, so nothing is lost.`,
    fr: `@${node} devient leader de la partition ${partition}. Il a tous les messages acquittés : rien n’est perdu.`,
  }
  return { node, once: 'nothing lost', says }
}
