// The status: whether messages reach the broker, and whether each subscriber's session and QoS keep its copy.
import type { Present, Status, StatusRules } from '../../../pattern-api/status.ts'
import { allowingFor, describeWaiting, strainedDelivery } from '../../../pattern-parts/status/messaging.ts'
import { describeMissing, findObstacle } from '../../../pattern-parts/status/obstacles.ts'
import { trafficOf } from '../../../pattern-parts/status/routes.ts'
import { explain, explainWith, say } from '../../../pattern-parts/status/say.ts'
import { findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'
import { ROUTE_FAULTS } from '../../../pattern-parts/status/trouble.ts'
import { frenchPercent } from '../../../sim/interventions/wording/kindPhrases.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted, joinPhrases, toSentence } from '../../../text/sentences.ts'
import { receiverOf } from '../claims/deliveries.ts'
import type { PubSubSettings } from '../parameters.ts'
import { fatesOf, type History, historyFold, hubOf } from '../picture/fates.ts'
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
  return { ...present, settings, variant, publisher, broker, subscribers, strain }
}

type Now = ReturnType<typeof survey>

export function statusRules(settings: PubSubSettings, variant: string): StatusRules<History, PubSubTrace> {
  if (variant === 'inTurn')
    return { examines: [...ROUTE_FAULTS, 'duplicate'], status: (present) => directCallStatus(present, settings) }
  return {
    fold: historyFold(variant),
    examines: [...STRAINS, 'fail', 'traffic', 'duplicate', 'skew'],
    status(present) {
      const now = survey(present, settings, variant)
      const status =
        findStop(now) ??
        findAbsence(now) ??
        findReconnection(now) ??
        findForgotten(now) ??
        findDelay(now) ??
        copyingAll(now)
      return allowingFor(now.strain, status)
    },
  }
}

const messages = (count: number) => counted(count, ['# message', '# messages'], ['# message', '# messages'])
const backlogOf = ({ folded }: Now, id: string) => receiverOf(folded.deliveries, id).backlog
const isConnected = ({ nodes }: Now, id: string) => nodes[id]?.state === 'connected'

function findStop(now: Now): Status | undefined {
  const { settings, nodes, publisher, broker } = now
  const cause = findObstacle(now, publisher, broker)
  if (!cause) return undefined
  const effect = now.canSend(publisher, broker)
    ? { en: 'the connection fails', fr: 'la connexion échoue' }
    : { en: 'no new message reaches any subscriber', fr: 'aucun nouveau message ne parvient aux abonnés' }
  if (settings.qos === '0') {
    // Until it notices, the publisher counts each message as published.
    const status = isConnected(now, publisher) ? null : 'stopped'
    return explain(
      { level: status, cause, effect },
      { en: 'With QoS 0, nothing is resent.', fr: 'En QoS 0, rien n’est renvoyé.' },
    )
  }
  if (!settings.persistence && nodes[broker]?.status === 'crashed') {
    const lost = {
      en: 'Without persistence, its sessions and queues are lost.',
      fr: 'Faute de persistance, ses sessions et ses files sont perdues.',
    }
    return explain({ level: 'stopped', cause, effect }, lost)
  }
  const { waiting = 0 } = publisherFields.of(nodes[publisher])
  const { en, fr } = messages(waiting)
  const kept = { en: `@${publisher} keeps ${en} to resend.`, fr: `@${publisher} garde ${fr} à renvoyer.` }
  return explain({ level: 'stopped', cause, effect }, waiting > 0 ? kept : undefined)
}

/** Why the broker keeps nothing for this subscriber, if it does not. */
function findLeak({ settings }: Pick<Now, 'settings'>, id: string): LocalizedText | undefined {
  if (isClean(id, settings)) return { en: 'With a clean session', fr: 'Avec une session temporaire' }
  return settings.qos === '0' || settings.subscribedQos === '0' ? { en: 'With QoS 0', fr: 'En QoS 0' } : undefined
}

/** The status when `cause` keeps these subscribers from getting their messages. */
function explainCopies(now: Now, ids: readonly string[], cause: LocalizedText): Status {
  const { broker, folded } = now
  for (const id of ids) {
    const leak = findLeak(now, id)
    if (!leak) continue
    const { size } = receiverOf(folded.deliveries, id).owed
    const { en, fr } = messages(size)
    const [lacks, manque] = size > 0 ? [`, so @${id} lacks ${en}`, `, donc il manque ${fr} à @${id}`] : ['', '']
    return say(
      'partly-down',
      `${cause.en}. ${leak.en}, @${broker} keeps no copy${lacks}.`,
      `${cause.fr}. ${leak.fr}, @${broker} ne garde aucune copie${manque}.`,
    )
  }
  const waiting = toSentence(describeWaiting(ids.reduce((sum, id) => sum + backlogOf(now, id), 0)))
  return say(
    'behind',
    `${cause.en}, but @${broker} keeps each unacknowledged copy. ${waiting.en}`,
    `${cause.fr}, mais @${broker} garde chaque copie jusqu’à son acquittement. ${waiting.fr}`,
  )
}

function findAbsence(now: Now): Status | undefined {
  const { subscribers, broker, faults } = now
  const absent = subscribers.filter((id) => !now.canTalk(id, broker))
  const noun = { en: 'subscribers', fr: 'abonnés' }
  if (absent.length > 0) return explainCopies(now, absent, describeMissing(now, absent, subscribers.length, noun))
  const failing = subscribers.find((id) => faults.fail[id])
  if (!failing) return undefined
  const percent = faults.fail[failing] ?? 0
  return explainCopies(now, [failing], {
    en: `@${failing} fails on ${percent}% of messages`,
    fr: `@${failing} échoue sur ${frenchPercent(percent)} des messages`,
  })
}

function findReconnection(now: Now): Status | undefined {
  const { publisher, broker, subscribers, strain } = now
  if (strain?.lossPercent) {
    const effect = {
      en: 'connections break, and clients must reconnect',
      fr: 'des connexions se rompent, et les clients doivent se reconnecter',
    }
    return explain({ level: 'degraded', cause: strain.clause, effect })
  }
  const client = [publisher, ...subscribers].find((id) => !isConnected(now, id))
  if (!client) return undefined
  return say(
    'degraded',
    `@${client} has no connection to @${broker} yet, and tries to open one every second.`,
    `@${client} n’a pas encore de connexion avec @${broker}, et tente d’en ouvrir une chaque seconde.`,
  )
}

/** A subscriber that never heard of the loss of its session does not subscribe again. */
function findForgotten({ settings, broker, subscribers, nodes, folded }: Now): Status | undefined {
  const forgotten = subscribers.find((id) => {
    const { owed, backlog, newest } = receiverOf(folded.deliveries, id)
    const latest = owed.get(folded.handedOver - 1)
    return latest && latest.t > (nodes[id]?.since ?? 0) && backlog === 0 && newest < folded.handedOver - 1
  })
  if (!forgotten || settings.persistence || findLeak({ settings }, forgotten)) return undefined
  return say(
    'partly-down',
    `@${forgotten} is connected, but gets nothing. Without persistence, @${broker} has forgotten its subscription.`,
    `@${forgotten} a une connexion, mais ne reçoit rien. Faute de persistance, @${broker} a oublié son abonnement.`,
  )
}

function findDelay(now: Now): Status | undefined {
  const { settings, subscribers, strain } = now
  const [slowest = ''] = subscribers.toSorted((a, b) => backlogOf(now, b) - backlogOf(now, a))
  const perMs = (settings.requestRate * trafficOf(now)) / 1000
  // A message counts in the backlog until it is acknowledged, which takes two round trips with QoS 2.
  const usual = 3 + 4 * settings.latency * perMs
  if (backlogOf(now, slowest) <= usual) return strain && strainedDelivery(strain)
  const waiting = describeWaiting(backlogOf(now, slowest))
  const cause = joinPhrases([
    strain?.clause,
    { en: `${waiting.en} for @${slowest}`, fr: `${waiting.fr} pour @${slowest}` },
  ])
  return explainWith(
    { level: 'behind', cause },
    { en: 'Each subscriber has its own queue.', fr: 'Chaque abonné a sa propre file.' },
  )
}

function copyingAll(now: Now): Status {
  const { variant, broker, subscribers, folded } = now
  const en = `@${broker} copies each message to its ${subscribers.length} subscribers.`
  const fr = `@${broker} transmet chaque message à ses ${subscribers.length} abonnés.`
  for (const id of subscribers) {
    const { lost } = fatesOf({ snapshot: now, variant, folded }, id)
    if (lost.length === 0) continue
    const count = messages(lost.length)
    return say('working', `${en} @${id} has lost ${count.en}.`, `${fr} @${id} a perdu ${count.fr}.`)
  }
  return say('working', en, fr)
}
