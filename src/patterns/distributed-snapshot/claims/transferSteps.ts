// The steps and the diagram that show how a snapshot miscounted one transfer.

import { arrowOf } from '../../../pattern-parts/accounts/diagrams.ts'
import { required } from '../../../pattern-parts/accounts/events.ts'
import { lostMessageStep } from '../../../pattern-parts/accounts/lostMessage.ts'
import type { AccountStep, Diagram, Violation } from '../../../sim/violation.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { formatAmount } from '../../../text/numbers.ts'
import type { SnapshotSettings } from '../parameters.ts'
import type { SnapshotTrace } from '../protocol/trace.ts'
import { recordsChannels } from './history.ts'
import type { CountedTransfer, Cut } from './transferCounts.ts'

type Run = Violation<SnapshotSettings, SnapshotTrace>

const recordStep = ({ event, node, balance }: Cut, detail: LocalizedText): AccountStep => ({
  event,
  says: {
    en: `@${node} records its balance of ${formatAmount(balance).en}, ${detail.en}.`,
    fr: `@${node} enregistre son solde de ${formatAmount(balance).fr}, ${detail.fr}.`,
  },
})

/** The sending of a transfer, and how its two banks came to count it twice, or not at all. */
export function stepsOf(violation: Run, transfer: CountedTransfer): AccountStep[] {
  const { sent, sender, receiver, credits, isSentAfterCut, count } = transfer
  const { from, to } = sent
  const { en, fr } = formatAmount(transfer.amount)
  const sending = sendingStep(violation, transfer)
  const [credit, secondCredit] = credits
  if (isSentAfterCut && credit) {
    const kept = recordStep(sender, {
      en: `which still includes the ${en} that it will send`,
      fr: `qui comprend encore les ${fr} qui vont partir`,
    })
    if (transfer.isCreditedBeforeCut)
      return [
        kept,
        sending,
        recordStep(receiver, { en: `which already includes those ${en}`, fr: `qui comprend déjà ces ${fr}` }),
      ]
    const says = {
      en: `The transfer arrives ahead of the marker, so @${to} records it as in transit.`,
      fr: `Le virement arrive avant le marqueur, et @${to} note donc qu’il était en transit.`,
    }
    return [kept, sending, { event: credit, says }]
  }
  if (count > 1)
    return [
      sending,
      {
        event: required(secondCredit),
        says: {
          en: `@${to} credits a second copy of that transfer.`,
          fr: `@${to} crédite un second exemplaire de ce virement.`,
        },
      },
    ]
  const lost = violation.all('message.dropped').find(({ id }) => id === sent.id)
  const debited = recordStep(sender, { en: `without the ${en} sent to @${to}`, fr: `sans les ${fr} envoyés à @${to}` })
  if (lost && !credit) return [sending, debited, lostMessageStep(lost, { en: 'The transfer', fr: 'Le virement' })]
  const channel = recordsChannels(violation.settings, violation.variant)
    ? {
        en: `and closes the channel before the ${en} from @${from} has been credited`,
        fr: `puis ferme le canal avant d’avoir crédité les ${fr} de @${from}`,
      }
    : {
        en: `before the ${en} from @${from} arrives, and does not record the channel`,
        fr: `avant l’arrivée des ${fr} de @${from}, et n’enregistre pas le canal`,
      }
  return [sending, debited, recordStep(receiver, channel)]
}

/** Says so if the transfer and the marker on its channel are in the wrong order. */
function sendingStep({ all, trace }: Run, { sent, amount, isSentAfterCut, snapshot }: CountedTransfer): AccountStep {
  const { from, to } = sent
  const { en, fr } = formatAmount(amount)
  const marker = all('message.sent').find(
    (event) =>
      event.from === from && event.to === to && event.message.type === 'Marker' && event.message.snapshot === snapshot,
  )
  const [firstIn] = all('message.delivered').filter(({ id }) => id === sent.id || id === marker?.id)
  const step = (detail: LocalizedText) => ({
    event: sent,
    says: { en: `@${from} sends ${en} to @${to}${detail.en}.`, fr: `@${from} envoie ${fr} à @${to}${detail.fr}.` },
  })
  if (!marker || !isSentAfterCut || firstIn?.id !== sent.id) return step({ en: '', fr: '' })
  return trace.indexOf(sent) < trace.indexOf(marker)
    ? step({ en: ' before it has sent its marker', fr: ' avant d’avoir envoyé son marqueur' })
    : step({
        en: ', and the transfer arrives before the marker that it follows',
        fr: ', et le virement arrive avant le marqueur parti plus tôt',
      })
}

export function diagramOf(violation: Run, { sent, amount, sender, receiver }: CountedTransfer): Diagram {
  const pointOf = ({ event, node, balance }: Cut) => ({
    node,
    t: event.t,
    label: { en: `records ${formatAmount(balance).en}`, fr: `enregistre ${formatAmount(balance).fr}` },
  })
  const arrow = arrowOf(violation, sent, { label: formatAmount(amount), isWrong: true })
  return { kind: 'lanes', arrows: [arrow], points: [pointOf(sender), pointOf(receiver)] }
}
