// The delivery guarantees of each QoS, and the isolation between handlers.

import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import { ALL_BUT_DISK_LOSS, type Claim } from '../../../sim/claim.ts'
import { SUBSCRIBERS } from '../content/topology.ts'
import { MQTT, type PubSubSettings } from '../parameters.ts'
import { lowerQos, QOS_LEVELS } from '../protocol/session.ts'
import { type Deliveries, receiverOf } from './deliveries.ts'
import { explainDuplicate } from './duplicateAccount.ts'
import { explainDuplicateOrGap, explainOverdueMessage } from './missedAccounts.ts'
import {
  checkEachDelivery,
  everyReceiverGetsAll,
  healthyHandlersGetAll,
  persistentSubscribers,
  recoversInTime,
} from './monitors.ts'

/** The QoS from the publisher to the broker, and from the broker to the subscribers. */
function qosPerHop({ qos, subscribedQos }: PubSubSettings): readonly [number, number] {
  return [QOS_LEVELS[qos], lowerQos(QOS_LEVELS[qos], QOS_LEVELS[subscribedQos])]
}

/** QoS 2 only prevents duplicates with both of these safeguards. */
const supportsQos2 = ({ releaseOnly, persistence }: PubSubSettings) => releaseOnly && persistence

const isRepeated = (before: Deliveries, after: Deliveries, node: string) =>
  receiverOf(after, node).repeated > receiverOf(before, node).repeated

/** True if an older message was skipped. Messages stay in order, so it can no longer arrive. */
const hasGap = (after: Deliveries, node: string) => {
  const { owed, newest } = receiverOf(after, node)
  return (owed.first()?.key ?? newest) < newest
}

/** True if pings are answered in time on a healthy connection. */
const answersPingsInTime = (settings: PubSubSettings) => settings.keepAlive >= 4 * maxLatencyMs(settings)

/** True if receivers are busy at most two thirds of the time. Beyond that, their backlog may keep growing. */
const receiversKeepUp = ({ requestRate, handleTime }: PubSubSettings) => requestRate * handleTime <= (1000 * 2) / 3

export const claims: readonly Claim<PubSubSettings>[] = [
  {
    id: 'at-most-once',
    kind: 'safety',
    title: { en: 'At-most-once delivery', fr: 'Livraison au plus une fois' },
    sentence: {
      en: 'No subscriber processes the same message twice, even if packets are lost or nodes crash.',
      fr: 'Aucun abonné ne traite deux fois le même message, même en cas de perte de paquets ou de crash.',
    },
    assumes: {
      en: 'Messages are published and delivered with QoS 0 or 2, never with QoS 1. A client that subscribes again may receive the retained message again, but this doesn’t count as a duplicate.',
      fr: 'Les messages sont publiés et livrés en QoS 0 ou 2, jamais en QoS 1. Un client qui se réabonne peut recevoir de nouveau le message retenu, sans que cela compte comme un doublon.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    variants: MQTT,
    counterexample: 'acknowledgement-lost',
    explain: explainDuplicate,
    promised: (settings) => {
      const hops = qosPerHop(settings)
      return !hops.includes(1) && (!hops.includes(2) || supportsQos2(settings))
    },
    monitor: () => checkEachDelivery(SUBSCRIBERS, isRepeated),
  },
  {
    id: 'exactly-once',
    kind: 'safety',
    title: { en: 'Exactly-once delivery', fr: 'Livraison exactement une fois' },
    sentence: {
      en: 'A subscriber with a persistent session never skips a message, and never processes one twice.',
      fr: 'Un abonné qui a une session persistante ne saute aucun message et n’en traite aucun deux fois.',
    },
    assumes: {
      en: 'The publisher and the subscribers all use QoS 2. The broker stores its sessions on disk, and no message is resent after its PUBREL packet.',
      fr: 'L’éditeur et les abonnés utilisent tous la QoS 2. Le broker enregistre ses sessions sur disque, et aucun message n’est renvoyé après son paquet PUBREL.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    variants: MQTT,
    counterexample: 'sent-after-release',
    explain: explainDuplicateOrGap,
    promised: (settings) =>
      qosPerHop(settings).every((qos) => qos === 2) && supportsQos2(settings) && settings.durable !== 'none',
    monitor: (settings) =>
      checkEachDelivery(
        persistentSubscribers(settings),
        (before, after, node) => isRepeated(before, after, node) || hasGap(after, node),
      ),
  },
  {
    id: 'durable-gets-all',
    kind: 'liveness',
    title: { en: 'At-least-once delivery', fr: 'Livraison au moins une fois' },
    sentence: {
      en: 'A subscriber with a persistent session receives every published message. Faults can delay a message, but it arrives soon after they end.',
      fr: 'Un abonné qui a une session persistante reçoit tous les messages publiés. Une panne peut retarder un message, mais il arrive peu après le retour à la normale.',
    },
    assumes: {
      en: 'The publisher and the subscribers use QoS 1 or 2, and the broker stores messages on disk. Subscribers are fast enough to catch up within a minute after a fault.',
      fr: 'L’éditeur et les abonnés utilisent la QoS 1 ou 2, et le broker enregistre les messages sur disque. Les abonnés sont assez rapides pour rattraper leur retard en une minute après une panne.',
    },
    suspension: {
      en: 'A subscriber has left, and cannot receive its messages until it returns.',
      fr: 'Un abonné est parti, et ne peut pas recevoir ses messages avant son retour.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    variants: MQTT,
    counterexample: 'qos-0-waits-for-nobody',
    explain: explainOverdueMessage,
    promised: (settings, _, interventions) =>
      !qosPerHop(settings).includes(0) &&
      settings.persistence &&
      settings.durable !== 'none' &&
      answersPingsInTime(settings) &&
      receiversKeepUp(settings) &&
      recoversInTime(settings, interventions),
    monitor: (settings, variant) => everyReceiverGetsAll(persistentSubscribers(settings), settings, variant),
  },
  {
    id: 'handlers-isolated',
    kind: 'liveness',
    title: { en: 'Fault isolation between handlers', fr: 'Isolation des pannes entre abonnés' },
    sentence: {
      en: 'Every healthy handler receives each event within seconds, even if another handler fails.',
      fr: 'Tout gestionnaire opérationnel reçoit chaque événement en quelques secondes, même si un autre gestionnaire tombe en panne.',
    },
    assumes: {
      en: 'Events go through a bus that stores them on disk. Handlers are fast enough to catch up within a minute after a fault.',
      fr: 'Les événements passent par un bus qui les enregistre sur disque. Les gestionnaires sont assez rapides pour rattraper leur retard en une minute après une panne.',
    },
    suspension: {
      en: 'A handler has left, and cannot receive its events until it returns.',
      fr: 'Un gestionnaire est parti, et ne peut pas recevoir ses événements avant son retour.',
    },
    tolerates: ALL_BUT_DISK_LOSS,
    variants: ['bus', 'inTurn'],
    counterexample: 'called-in-turn',
    explain: explainOverdueMessage,
    promised: (settings, variant, interventions) =>
      variant === 'bus' &&
      settings.persistence &&
      answersPingsInTime(settings) &&
      receiversKeepUp(settings) &&
      recoversInTime(settings, interventions),
    monitor: healthyHandlersGetAll,
  },
]
