// Captions that follow the latest snapshot, from its first record to its total, and that say why a transfer is refused.

import type { Caption, Captions } from '../../../pattern-api/caption.ts'
import { failureCaptions } from '../../../pattern-parts/views/failureCaptions.ts'
import { captionsFromFold, combineCaptions, eventCaptions } from '../../../pattern-parts/views/folds.ts'
import type { MessageDropped, OperationInvoked, TraceEvent } from '../../../sim/trace.ts'
import { formatAmount } from '../../../text/numbers.ts'
import { historyFold, recordsChannels, type Snapshot, statusOf, type Transfer } from '../claims/history.ts'
import { expectedTotal, MARKER_DELAY_MS, type SnapshotSettings } from '../parameters.ts'
import { type GlobalState, sum } from '../protocol/messages.ts'
import { accountIn, recordIn, resultIn, type SnapshotTrace } from '../protocol/trace.ts'

export function captions(settings: SnapshotSettings, variant: string): Captions {
  return combineCaptions(
    eventCaptions((event: TraceEvent<SnapshotTrace>) => outcomeCaption(event, settings)),
    recordCaptions(settings, variant),
    failureCaptions(describeRefusal),
  )
}

function describeRefusal({ client, operation }: OperationInvoked<SnapshotTrace>): Caption {
  const says =
    operation.type === 'transfer' && operation.to === client
      ? {
          en: `@${client} cannot transfer money to itself.`,
          fr: `@${client} ne peut pas se faire un virement à elle-même.`,
        }
      : {
          en: `@${client} refuses the transfer, because its balance is too low.`,
          fr: `@${client} refuse le virement, car son solde est insuffisant.`,
        }
  return { says }
}

function outcomeCaption(event: TraceEvent<SnapshotTrace>, settings: SnapshotSettings): Caption | null {
  if (event.type === 'message.dropped') return describeLoss(event)
  const result = resultIn(event)
  return result && describeResult(result, expectedTotal(settings))
}

/** Captions for what the banks record: their balances, and the transfers in their channels. */
function recordCaptions(settings: SnapshotSettings, variant: string): Captions {
  const hasChannels = recordsChannels(settings, variant)
  return captionsFromFold(historyFold(settings), (event, _, { snapshot, activity }) => {
    if (!snapshot) return null
    const record = recordIn(event)
    if (record?.snapshot === snapshot.id) {
      const { node, balance } = record
      const doubled = activity.transfers.find(
        (transfer) => transfer.to === node && statusOf(transfer, snapshot, hasChannels) === 'countedTwice',
      )
      if (doubled) return describeDoubleCount(doubled)
      if (variant === 'naive') return describePoll(node, balance, snapshot)
      return describeRecord(node, balance, snapshot, settings.markerFirst)
    }
    const account = accountIn(event)
    const credited = account && activity.transfers.find((t) => t.transfer === account.transfer && t.to === account.node)
    return credited && statusOf(credited, snapshot, hasChannels) === 'inTransit' && describeInTransit(credited)
  })
}

function describeRecord(node: string, balance: number, { initiator }: Snapshot, markerFirst: boolean): Caption {
  const amount = formatAmount(balance)
  const cause =
    node === initiator
      ? { en: 'starts a snapshot', fr: 'lance un snapshot' }
      : { en: 'receives its first marker', fr: 'reçoit son premier marqueur' }
  const markers = markerFirst
    ? { en: ' and sends its markers', fr: ' et envoie ses marqueurs' }
    : {
        en: `, but waits ${MARKER_DELAY_MS} ms before sending its markers`,
        fr: `, mais attend ${MARKER_DELAY_MS} ms avant d’envoyer ses marqueurs`,
      }
  const says = {
    en: `@${node} ${cause.en}. It records its balance of ${amount.en}${markers.en}.`,
    fr: `@${node} ${cause.fr}. Elle enregistre son solde de ${amount.fr}${markers.fr}.`,
  }
  return { node, says }
}

function describePoll(node: string, balance: number, { initiator }: Snapshot): Caption {
  const { en, fr } = formatAmount(balance)
  const says =
    node === initiator
      ? {
          en: `@${node} records its balance of ${en}, and asks the other banks for theirs.`,
          fr: `@${node} enregistre son solde de ${fr}, et demande le leur aux autres banques.`,
        }
      : { en: `@${node} reports a balance of ${en}.`, fr: `@${node} annonce un solde de ${fr}.` }
  return { node, says }
}

function describeInTransit({ from, to, amount }: Transfer): Caption {
  const { en, fr } = formatAmount(amount)
  const says = {
    en: `The ${en} from @${from} arrives ahead of the marker, so @${to} records it as in transit.`,
    fr: `Le virement de ${fr} de @${from} arrive avant le marqueur : @${to} note qu’il était en transit.`,
  }
  return { node: to, says }
}

function describeDoubleCount({ from, to, amount }: Transfer): Caption {
  const { en, fr } = formatAmount(amount)
  const says = {
    en: `@${to} records a balance that includes ${en} from @${from}. That money is counted twice, because @${from} recorded its own balance before sending it.`,
    fr: `@${to} enregistre un solde qui comprend ${fr} reçus de @${from}. Cet argent est compté deux fois, car @${from} avait enregistré son solde avant de l’envoyer.`,
  }
  return { node: to, says, explains: ['consistent-cut'] }
}

function describeLoss({ from, to, message }: MessageDropped<SnapshotTrace>): Caption | null {
  if (message.type === 'Transfer') {
    const { en, fr } = formatAmount(message.amount)
    const says = {
      en: `A transfer of ${en} from @${from} to @${to} is lost.`,
      fr: `Un virement de ${fr} de @${from} vers @${to} est perdu.`,
    }
    return { says }
  }
  if (message.type !== 'Marker') return null
  const says = {
    en: `The marker from @${from} to @${to} is lost. It is never resent, so the snapshot cannot finish.`,
    fr: `Le marqueur de @${from} vers @${to} est perdu. Comme il n’est jamais retransmis, le snapshot ne peut pas se terminer.`,
  }
  return { says, explains: ['termination'] }
}

function describeResult({ balances, total }: GlobalState, expected: number): Caption {
  const found = formatAmount(total)
  const wanted = formatAmount(expected)
  if (total !== expected) {
    const says = {
      en: `The snapshot adds up to ${found.en}, but the banks started with ${wanted.en}.`,
      fr: `Le snapshot totalise ${found.fr}, alors que les banques possédaient ${wanted.fr} au départ.`,
    }
    return { says, explains: ['conservation'] }
  }
  const held = formatAmount(sum(balances))
  const moving = formatAmount(total - sum(balances))
  const says = {
    en: `The snapshot is complete: ${held.en} in the banks and ${moving.en} in transit make ${found.en}, as expected.`,
    fr: `Le snapshot est terminé : ${held.fr} dans les banques et ${moving.fr} en transit font bien ${found.fr}.`,
  }
  return { says }
}
