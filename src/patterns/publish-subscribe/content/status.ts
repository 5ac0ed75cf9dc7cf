// The status: whether messages reach the broker, and whether each subscriber's session and QoS keep its copy.

import { counting, explain, say } from '../../../pattern-api/say.ts'
import type { Present, Ruling, StatusRules } from '../../../pattern-api/status.ts'
import { ONLY_TIMEOUTS } from '../../../pattern-parts/status/absorbed.ts'
import { absorbingWithDisks } from '../../../pattern-parts/status/fullDisk.ts'
import { describeWaiting, describeWithCuts, fallingBehind, isBacklog } from '../../../pattern-parts/status/messaging.ts'
import { describeMissing, findNoReply } from '../../../pattern-parts/status/obstacles.ts'
import { trafficOf } from '../../../pattern-parts/status/routes.ts'
import { findStrain, type Hop, STRAINS } from '../../../pattern-parts/status/strain.ts'
import { findMostFailing } from '../../../pattern-parts/status/strongest.ts'
import { ROUTE_FAULTS } from '../../../pattern-parts/status/trouble.ts'
import { frenchPercent } from '../../../sim/interventions/wording/kindPhrases.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted, toSentence } from '../../../text/sentences.ts'
import { receiverOf } from '../claims/deliveries.ts'
import type { PubSubSettings } from '../parameters.ts'
import { fatesOf, type History, historyFold, hubOf } from '../picture/fates.ts'
import { sessionFields } from '../protocol/broker.ts'
import { isClean, publisherFields } from '../protocol/clientHandlers.ts'
import type { PubSubTrace } from '../protocol/trace.ts'
import { directCallStatus } from './directCallStatus.ts'
import { publisherOf, receiversOf } from './topology.ts'

function survey(present: Present<History, PubSubTrace>, settings: PubSubSettings, variant: string) {
  const [publisher, broker] = [publisherOf(variant), hubOf(variant)]
  const subscribers = receiversOf(variant).filter(
    (id) => present.nodes[id]?.status !== 'away' || receiverOf(present.folded.deliveries, id).isSubscribed,
  )
  const strain = findStrain(present, [publisher, broker, ...subscribers])
  return { ...present, settings, publisher, broker, subscribers, strain }
}

type Now = ReturnType<typeof survey>

const NO_WAIT = {
  en: 'messages are sent without waiting for earlier acknowledgements',
  fr: 'les messages partent sans attendre les acquittements précédents',
}
const ABSORBED = {
  slow: NO_WAIT,
  delay: NO_WAIT,
  drift: ONLY_TIMEOUTS,
  traffic: { en: 'every subscriber keeps up', fr: 'tous les abonnés tiennent le rythme' },
  duplicate: {
    en: 'each connection numbers its packets, like TCP, and discards the copies',
    fr: 'chaque connexion numérote ses paquets, comme TCP, et écarte les copies',
  },
}

export function statusRules(settings: PubSubSettings, variant: string): StatusRules<History, PubSubTrace> {
  if (variant === 'inTurn')
    return { examines: [...ROUTE_FAULTS, 'duplicate'], status: (present) => directCallStatus(present, settings) }
  return {
    fold: historyFold(variant),
    examines: [...STRAINS, 'fail', 'traffic', 'duplicate', 'skew'],
    // Below QoS 2, a subscriber stores only its subscription.
    absorbs: absorbingWithDisks(
      ABSORBED,
      settings.qos === '2' && settings.subscribedQos === '2' ? [] : receiversOf(variant),
    ),
    findLoss: (present) => findLoss(present, settings, variant),
    status(present) {
      const now = survey(present, settings, variant)
      return (
        findStop(now) ??
        findHinderedPublisher(now) ??
        findAbsence(now) ??
        findReconnection(now) ??
        findForgotten(now) ??
        findDelay(now) ??
        say(
          'working',
          `@${now.broker} copies each message to its ${now.subscribers.length} subscribers.`,
          `@${now.broker} transmet chaque message à ses ${now.subscribers.length} abonnés.`,
        )
      )
    },
  }
}

const messages = (count: number) => counted(count, ['# message', '# messages'], ['# message', '# messages'])
const backlogOf = ({ folded }: Now, id: string) => receiverOf(folded.deliveries, id).backlog
const hasSession = ({ nodes, broker }: Now, id: string) => sessionFields.of(nodes[broker])[id] !== null
const isConnected = ({ nodes }: Now, id: string) => nodes[id]?.state === 'connected'

function findLoss(present: Present<History, PubSubTrace>, settings: PubSubSettings, variant: string) {
  const losses = receiversOf(variant)
    .filter((id) => findLeak({ settings }, id) || !settings.persistence)
    .map((id) => ({ id, count: fatesOf({ snapshot: present, variant, folded: present.folded }, id).lost.length }))
  const [worst] = losses.sort((a, b) => b.count - a.count)
  if (!worst?.count) return undefined
  const { en, fr } = messages(worst.count)
  return { en: `@${worst.id} has lost ${en}`, fr: `@${worst.id} a perdu ${fr}` }
}

function findStop(now: Now): Ruling | undefined {
  const { settings, nodes, publisher, broker } = now
  const cause = findNoReply(now, publisher, broker)
  if (!cause) return undefined
  const effect = now.canSend(publisher, broker)
    ? { en: 'the connection fails', fr: 'la connexion échoue' }
    : { en: 'no new message reaches any subscriber', fr: 'aucun nouveau message ne parvient aux abonnés' }
  if (settings.qos === '0') {
    // Until it notices, the publisher counts each message as published.
    const level = isConnected(now, publisher) ? null : 'stopped'
    return explain(
      { level, cause, effect },
      { en: 'With QoS 0, nothing is resent.', fr: 'En QoS 0, rien n’est renvoyé.' },
    )
  }
  if (!settings.persistence && nodes[broker]?.status === 'crashed') {
    const lost = {
      en: 'Without persistence, sessions and queues are lost.',
      fr: 'Faute de persistance, ses sessions et ses files sont perdues.',
    }
    return explain({ level: 'stopped', cause, effect }, lost)
  }
  const { waiting = 0 } = publisherFields.of(nodes[publisher])
  const { en, fr } = messages(waiting)
  const kept = { en: `@${publisher} keeps ${en} to resend.`, fr: `@${publisher} garde ${fr} à renvoyer.` }
  return explain({ level: 'stopped', cause, effect }, waiting > 0 ? kept : undefined)
}

const BREAKS = { en: 'any lost packet forces a reconnection', fr: 'tout paquet perdu oblige à se reconnecter' }

function findHinderedPublisher(now: Now): Ruling | undefined {
  const strain = findStrain(now, [now.publisher, now.broker])
  // With QoS 0, the publisher waits for nothing.
  if (!strain || (now.settings.qos === '0' && strain.lossPercent === 0)) return undefined
  return counting(describeWithCuts(now, strain), strain.lossPercent > 0 ? toSentence(BREAKS) : undefined)
}

/** Why the broker keeps nothing for this subscriber, if it does not. */
function findLeak({ settings }: Pick<Now, 'settings'>, id: string): LocalizedText | undefined {
  if (isClean(id, settings)) return { en: 'With a clean session', fr: 'Avec une session temporaire' }
  return settings.qos === '0' || settings.subscribedQos === '0' ? { en: 'With QoS 0', fr: 'En QoS 0' } : undefined
}

const NO_SUBSCRIPTION = { en: 'Without a subscription', fr: 'Faute d’abonnement' }

/** Why the broker keeps no copy for one of these subscribers, if it does not. */
function findLostCopies(now: Now, ids: readonly string[]): LocalizedText | undefined {
  const isSubscribed = (id: string) => receiverOf(now.folded.deliveries, id).isSubscribed && hasSession(now, id)
  return ids.map((id) => findLeak(now, id)).find(Boolean) ?? (ids.every(isSubscribed) ? undefined : NO_SUBSCRIPTION)
}

/** The status when `cause` keeps these subscribers from getting their messages. */
function explainCopies(now: Now, ids: readonly string[], cause: LocalizedText): Ruling {
  const { broker } = now
  const leak = findLostCopies(now, ids)
  if (leak)
    return say(
      'partly-down',
      `${cause.en}. ${leak.en}, @${broker} keeps no copy.`,
      `${cause.fr}. ${leak.fr}, @${broker} ne garde aucune copie.`,
    )
  const waiting = toSentence(describeWaiting(ids.reduce((sum, id) => sum + backlogOf(now, id), 0)))
  return say(
    'behind',
    `${cause.en}, but @${broker} keeps each unacknowledged copy. ${waiting.en}`,
    `${cause.fr}, mais @${broker} garde chaque copie jusqu’à son acquittement. ${waiting.fr}`,
  )
}

function findAbsence(now: Now): Ruling | undefined {
  const { subscribers, broker, faults } = now
  const absent = subscribers.filter((id) => !now.canTalk(id, broker))
  const noun = { en: 'subscribers', fr: 'abonnés' }
  if (absent.length > 0) return explainCopies(now, absent, describeMissing(now, absent, subscribers.length, noun))
  const failing = findMostFailing(faults, subscribers)
  if (!failing) return undefined
  const percent = faults.fail[failing] ?? 0
  const cause = {
    en: `@${failing} fails on ${percent}% of messages`,
    fr: `@${failing} échoue sur ${frenchPercent(percent)} des messages`,
  }
  // The copies that are kept for it must not hide that another failing subscriber loses its own.
  const losing = [failing, ...subscribers].find((id) => faults.fail[id] && findLostCopies(now, [id]))
  if (!losing || losing === failing) return explainCopies(now, [failing], cause)
  return say(
    'partly-down',
    `${cause.en}. @${losing} fails too, and @${broker} keeps no copy for it.`,
    `${cause.fr}. @${losing} échoue aussi, et @${broker} ne lui garde aucune copie.`,
  )
}

function findReconnection(now: Now): Ruling | undefined {
  const { publisher, broker, subscribers, strain } = now
  const client = [publisher, ...subscribers].find((id) => !isConnected(now, id))
  if (strain && client)
    return fallingBehind(strain.clause, {
      en: `@${client} has no connection, and is trying to reconnect`,
      fr: `@${client} n’a plus de connexion, et tente de se reconnecter`,
    })
  if (!client) return undefined
  return say(
    'degraded',
    `@${client} has no connection to @${broker} yet, and tries to open one every second.`,
    `@${client} n’a pas encore de connexion avec @${broker}, et tente d’en ouvrir une chaque seconde.`,
  )
}

/** The ruling if the broker has lost subscriptions. A subscriber that still trusts its connection does not subscribe again. */
function findForgotten(now: Now): Ruling | undefined {
  const { settings, broker, subscribers } = now
  const [first, ...others] = subscribers.filter((id) => isForgotten(now, id))
  if (!first) return undefined
  const { en, fr } = describeForgotten(first, others.length + 1, subscribers.length)
  const status = say('partly-down', `@${broker} has forgotten ${en}.`, `@${broker} a oublié ${fr}.`)
  if (isClean(first, settings)) return { ...status, mechanism: CLEAN_SESSION }
  return settings.persistence ? status : { ...status, mechanism: NO_PERSISTENCE }
}

function describeForgotten(first: string, count: number, total: number): LocalizedText {
  if (count === 1)
    return {
      en: `the subscription of @${first}, which gets nothing`,
      fr: `l’abonnement de @${first}, qui ne reçoit rien`,
    }
  if (count < total)
    return {
      en: `${count} subscriptions, so those subscribers get nothing`,
      fr: `${count} abonnements, donc ces abonnés ne reçoivent rien`,
    }
  return {
    en: `${count === 2 ? 'both' : `all ${count}`} subscriptions, so no subscriber gets anything`,
    fr: `les ${count} abonnements, donc aucun abonné ne reçoit rien`,
  }
}

const CLEAN_SESSION = { en: 'A clean session is not kept.', fr: 'Une session temporaire n’est pas conservée.' }
const NO_PERSISTENCE = { en: 'Persistence is off.', fr: 'La persistance est désactivée.' }

function isForgotten(now: Now, id: string): boolean {
  const { settings, nodes, folded } = now
  if (!hasSession(now, id)) return true
  // If the CONNACK that reported the loss never arrived, there is a new session, without a subscription.
  if (settings.persistence || findLeak({ settings }, id)) return false
  const { owed, backlog, newest } = receiverOf(folded.deliveries, id)
  const latest = owed.get(folded.handedOver - 1)
  return latest !== undefined && latest.t > (nodes[id]?.since ?? 0) && backlog === 0 && newest < folded.handedOver - 1
}

function findDelay(now: Now): Ruling | undefined {
  const { settings, publisher, broker, subscribers, strain } = now
  const [slowest = ''] = subscribers.toSorted((a, b) => backlogOf(now, b) - backlogOf(now, a))
  const perMs = (settings.requestRate * trafficOf(now)) / 1000
  // A message counts in the backlog until it is acknowledged, which takes two round trips with QoS 2.
  if (isBacklog(now, backlogOf(now, slowest), 3 + 4 * settings.latency * perMs)) {
    const { en, fr } = describeWaiting(backlogOf(now, slowest))
    return fallingBehind(strain?.clause, {
      en: `${en} for @${slowest}, which has its own queue`,
      fr: `${fr} pour @${slowest}, qui a sa propre file`,
    })
  }
  if (strain?.lossPercent) return fallingBehind(strain.clause, BREAKS)
  const onTheWay = findStrain(now, [[publisher, broker], ...subscribers.map((id): Hop => [broker, id])])
  if (!onTheWay?.delayMs) return undefined
  const effect = { en: 'messages arrive late', fr: 'des messages arrivent en retard' }
  return explain({ level: 'behind', cause: onTheWay.clause, effect })
}
