// The status: whether the queue accepts messages, and whether the workers keep up with them.

import { counting, explain, formatMs, say, tolerating } from '../../../pattern-api/say.ts'
import type { Present, Ruling, StatusRules } from '../../../pattern-api/status.ts'
import { meanWorkMs } from '../../../pattern-parts/algorithms/serviceTime.ts'
import { ONLY_TIMEOUTS } from '../../../pattern-parts/status/absorbed.ts'
import { findDuplicates, findRepeats } from '../../../pattern-parts/status/duplicates.ts'
import { absorbingWithDisks } from '../../../pattern-parts/status/fullDisk.ts'
import { describeWaiting, fallingBehind, isBacklog, roundTripMs } from '../../../pattern-parts/status/messaging.ts'
import { describeMissing, findNoReply, membersOf } from '../../../pattern-parts/status/obstacles.ts'
import { trafficOf } from '../../../pattern-parts/status/routes.ts'
import { describeStrain, findStrain, type Hop, roundTrip, STRAINS } from '../../../pattern-parts/status/strain.ts'
import { findMostFailing } from '../../../pattern-parts/status/strongest.ts'
import { NEAR_CAPACITY } from '../../../pattern-parts/status/trouble.ts'
import { frenchPercent } from '../../../sim/interventions/wording/kindPhrases.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted, toSentence } from '../../../text/sentences.ts'
import type { QueueSettings } from '../parameters.ts'
import { type Activity, activityFold, latestReceipt, timesProcessed } from '../picture/activity.ts'
import { consumerFields, pollTimeoutMs } from '../protocol/consumer.ts'
import type { QueueTrace } from '../protocol/trace.ts'

const WORKERS = { en: 'workers', fr: 'workers' }
const ALL_FAIL = { en: 'the workers all fail on every message', fr: 'les workers échouent tous sur chaque message' }
const NOTHING_PROCESSED = { en: 'nothing is processed', fr: 'rien n’est traité' }
const KEEPS_UP = { en: 'the workers have enough capacity to keep up', fr: 'la capacité des workers reste suffisante' }

function survey(present: Present<Activity, QueueTrace>, settings: QueueSettings) {
  const all = membersOf(present, 'consumer')
  const active = all.filter((worker) => present.canTalk(worker, 'queue'))
  const missing = all.filter((worker) => !active.includes(worker))
  const out = missing.length > 0 ? describeMissing(present, missing, all.length, WORKERS) : undefined
  const strain = findStrain(present, ['queue', ...all])
  const { waiting, handedOut } = present.folded.queue
  const hidden = Object.values(handedOut).filter((worker) => missing.includes(worker)).length
  return {
    ...present,
    settings,
    active,
    missing,
    /** The number of messages that the queue hides, because a missing worker has taken them. */
    hidden,
    /** A worker whose polls still arrive takes messages, although it never receives them. */
    deaf: missing.find((worker) => present.canSend(worker, 'queue')),
    out,
    strain,
    cause: strain ? describeStrain(strain, out) : out,
    waiting: describeWaiting(waiting.length + hidden),
  }
}

type Now = ReturnType<typeof survey>

export function statusRules(settings: QueueSettings): StatusRules<Activity, QueueTrace> {
  return {
    fold: activityFold,
    examines: [...STRAINS, 'fail', 'traffic', 'duplicate', 'skew'],
    absorbs: absorbingWithDisks({
      slow: KEEPS_UP,
      delay: KEEPS_UP,
      traffic: KEEPS_UP,
      drift: ONLY_TIMEOUTS,
      duplicate: {
        en: 'a message that is already stored or delivered is ignored',
        fr: 'un message déjà stocké ou déjà livré est ignoré',
      },
    }),
    findLoss: ({ folded }) => findLoss(folded, settings),
    status(present) {
      const now = survey(present, settings)
      return (
        findStop(now) ??
        findHinderedSends(now) ??
        findMissingAck(now) ??
        findRepeatedPolls(now) ??
        findRedelivery(now) ??
        findOverload(now) ??
        findBacklog(now) ??
        findLostAcks(now) ??
        keepingUp(now)
      )
    },
  }
}

function findLoss(
  { undone, queue: { setAside } }: Activity,
  { acknowledge }: QueueSettings,
): LocalizedText | undefined {
  if (!acknowledge && undone.size > 0)
    return counted(
      undone.size,
      ['without acknowledgements, # message was lost', 'without acknowledgements, # messages were lost'],
      ['faute d’acquittement, # message a été perdu', 'faute d’acquittement, # messages ont été perdus'],
    )
  if (setAside.length === 0) return undefined
  return counted(
    setAside.length,
    ['# message is in the dead-letter queue', '# messages are in the dead-letter queue'],
    ['# message est dans la dead-letter queue', '# messages sont dans la dead-letter queue'],
  )
}

function findStop(now: Now): Ruling | undefined {
  const { settings, folded, active, deaf, out, waiting } = now
  const obstacle = findNoReply(now, 'producer', 'queue')
  if (obstacle) {
    const [en, fr] = membersOf(now, 'consumer').some(now.isRunning)
      ? ['', '']
      : [' No worker is running either.', ' De plus, aucun worker ne fonctionne.']
    return say(
      'stopped',
      `${obstacle.en}, so every send times out.${en}`,
      `${obstacle.fr}, donc chaque envoi expire.${fr}`,
    )
  }
  if (!out || active.length > 0) return undefined
  if (folded.queue.waiting.length >= settings.queueSize && !deaf)
    return say(
      'stopped',
      `${out.en}, and @queue is full, so it rejects new messages.`,
      `${out.fr}, et @queue est pleine\u00a0: elle rejette les nouveaux messages.`,
    )
  return explain({ level: 'behind', cause: out, effect: NOTHING_PROCESSED }, toSentence(waiting))
}

function findHinderedSends(now: Now): Ruling | undefined {
  const strain = findStrain(now, ['producer', 'queue'])
  if (!strain) return undefined
  const noRetry = { en: '@producer never retries a send.', fr: '@producer ne retente jamais un envoi.' }
  return counting(describeStrain(strain, now.out), strain.lossPercent > 0 ? noRetry : undefined)
}

const workMsOf = ({ settings, faults }: Now, worker: string) => settings.serviceTime * (faults.slow[worker] ?? 1)
const pollMsOf = (now: Now, worker: string) => roundTripMs(now, now.settings.latency, worker, 'queue')

function findOverload(now: Now): Ruling | undefined {
  const { settings, active, cause, waiting } = now
  const jobMs = (worker: string) => {
    const [workMs, pollMs] = [meanWorkMs(workMsOf(now, worker), settings), pollMsOf(now, worker)]
    return settings.prefetch > 1 ? Math.max(workMs, pollMs) : workMs + pollMs
  }
  const capacity = Math.floor(active.reduce((perMinute, worker) => perMinute + 60_000 / jobMs(worker), 0))
  const arriving = Math.round(60 * settings.requestRate * trafficOf(now))
  // Only bursts build a backlog below the capacity.
  if (arriving <= (settings.arrivals === 'regular' ? 1 : NEAR_CAPACITY) * capacity) return undefined
  const effect = {
    en: `capacity is ${capacity} messages a minute, while ${arriving} arrive`,
    fr: `la capacité est de ${capacity} messages par minute, pour ${arriving} qui arrivent`,
  }
  const isOver = arriving > capacity
  return cause
    ? explain({ level: isOver ? 'behind' : 'degraded', cause, effect }, toSentence(waiting))
    : explain({ level: isOver ? 'behind' : null, cause: effect }, toSentence(waiting))
}

/** The reasons why a delivery is not acknowledged in time. */
function findMissingAck(now: Now): Ruling | undefined {
  const { settings, faults, active, missing, hidden, deaf, out } = now
  const lease = formatMs(settings.visibilityTimeout)
  if (deaf)
    return say(
      'degraded',
      `@${deaf} still polls, but the messages that @queue sends it never arrive. ${settings.acknowledge ? `Each stays hidden for ${lease.en}` : 'They are lost'}.`,
      `@${deaf} interroge toujours @queue, mais les messages qu’elle lui envoie se perdent. ${settings.acknowledge ? `Chacun reste masqué pendant ${lease.fr}` : 'Ils sont perdus'}.`,
    )
  if (out && hidden > 0) {
    const [en, fr] =
      missing.length > 1
        ? ['Any message that they took stays hidden', 'Tout message qu’ils ont pris reste masqué']
        : ['Its message stays hidden from the other workers', 'Son message reste masqué aux autres workers']
    return say(
      'behind',
      `${out.en}. ${en} until the ${lease.en} visibility timeout expires.`,
      `${out.fr}. ${fr} pendant le délai de visibilité de ${lease.fr}.`,
    )
  }
  if (active.length > 1 && active.every((worker) => faults.fail[worker] === 100))
    return explain({ level: 'partly-down', cause: ALL_FAIL, effect: NOTHING_PROCESSED })
  const failing = findMostFailing(faults, active)
  if (failing) {
    const percent = faults.fail[failing] ?? 0
    const [en, fr] = settings.acknowledge ? ['stay in @queue', 'restent dans @queue'] : ['are lost', 'sont perdus']
    return say(
      'degraded',
      `@${failing} fails on ${percent}% of its messages, which ${en}.`,
      `@${failing} échoue sur ${frenchPercent(percent)} de ses messages, qui ${fr}.`,
    )
  }
  if (!settings.acknowledge) {
    const effect = { en: 'some are processed twice', fr: 'certains sont traités deux fois' }
    return findRepeats(
      now,
      ['producer', ...active].flatMap((id) => roundTrip(id, 'queue')),
      effect,
    )
  }
  const late = active.find((id) => workMsOf(now, id) + pollMsOf(now, id) > settings.visibilityTimeout)
  if (!late || settings.extendLease) return undefined
  const { en, fr } = formatMs(workMsOf(now, late))
  const cause = findStrain(now, ['queue', late])?.clause ?? {
    en: `processing takes about ${en}`,
    fr: `un traitement dure environ ${fr}`,
  }
  const effect = {
    en: `the ${lease.en} visibility timeout expires first`,
    fr: `le délai de visibilité de ${lease.fr} expire avant l’acquittement`,
  }
  const again = { en: '@queue then delivers the message again.', fr: '@queue livre alors le message de nouveau.' }
  return explain({ level: 'degraded', cause, effect }, again)
}

/** The leased messages that no worker holds, and that are neither on their way to one nor being acknowledged. */
function listUnattended({ nodes, flights, folded, active }: Now): number[] {
  const travelling = [...flights.values()].flatMap(({ message }) => ('receipt' in message ? message.message : []))
  const inUse = [...travelling, ...active.flatMap((worker) => consumerFields.of(nodes[worker]).holds ?? [])]
  return Object.keys(folded.queue.handedOut)
    .map(Number)
    .filter((message) => !inUse.includes(message))
}

/** The copy of a poll takes a message of its own, which the worker discards as a second response. */
function findRepeatedPolls(now: Now): Ruling | undefined {
  const { nodes, folded, active, out, strain } = now
  const polls = active.map((worker): Hop => [worker, 'queue'])
  const duplicates = findDuplicates(now, polls)
  if (!duplicates) return undefined
  const workers = active.map((worker) => consumerFields.of(nodes[worker]))
  const hasOtherCause = strain || workers.some(({ failed }) => failed) || findOverload(now)
  if (hasOtherCause) return undefined
  const leased = Object.keys(folded.queue.handedOut)
  const isDiscarded = listUnattended(now).length > 0
  // Only a poll that finds a message waiting does this, so it goes on until a worker is left without work.
  const isBusy = folded.queue.waiting.length > 0 || leased.length >= active.length
  if (!isDiscarded && (now.wasWorking || !isBusy)) return undefined
  const effect = {
    en: 'a repeated poll can hide a message that no worker processes',
    fr: 'une demande répétée peut masquer un message qu’aucun worker ne traite',
  }
  return explain({ level: 'behind', cause: duplicates, effect }, out && toSentence(out))
}

function findRedelivery({ settings, folded, strain, cause, waiting }: Now): Ruling | undefined {
  const deliveriesOf = (id: string) => latestReceipt(folded, Number(id))
  const [message = ''] = Object.keys(folded.queue.handedOut).sort((a, b) => deliveriesOf(b) - deliveriesOf(a))
  const deliveries = deliveriesOf(message)
  if (deliveries > settings.maxReceiveCount)
    return say(
      'degraded',
      `One message has been delivered ${deliveries} times. Without a dead-letter queue, nothing sets it aside.`,
      `Un même message a été livré ${deliveries} fois. Sans dead-letter queue, rien ne le met à l’écart.`,
    )
  if (deliveries > 1)
    return fallingBehind(cause, {
      en: `message ${message} was not acknowledged, so @queue has delivered it again`,
      fr: `le message ${message} n’a pas été acquitté, donc @queue l’a livré de nouveau`,
    })
  if (!strain?.lossPercent) return undefined
  if (folded.queue.waiting.length > 0 || !settings.acknowledge) return fallingBehind(cause, waiting)
  const { en, fr } = formatMs(settings.visibilityTimeout)
  return fallingBehind(cause, {
    en: `@queue redelivers any message that is not acknowledged within ${en}`,
    fr: `@queue livre de nouveau tout message non acquitté au bout de ${fr}`,
  })
}

/** An idle worker would have been given a waiting message, unless its poll or the response to it was lost. */
function hasLostPoll({ nodes, flights, folded, active }: Now): boolean {
  const isExchanging = (worker: string) =>
    [...flights.values()].some(({ from, to }) => from === worker || to === worker)
  return folded.queue.waiting.length > 0 && active.some((id) => nodes[id]?.state === 'idle' && !isExchanging(id))
}

function findBacklog(now: Now): Ruling | undefined {
  const { settings, folded, cause, waiting } = now
  if (hasLostPoll(now)) {
    const timeout = formatMs(Math.round(pollTimeoutMs(settings) / 1000) * 1000)
    return say(
      'behind',
      `${waiting.en}. An idle worker whose poll went unanswered polls again only after about ${timeout.en}.`,
      `${waiting.fr}. Un worker libre dont la demande est restée sans réponse ne la renouvelle qu’après environ ${timeout.fr}.`,
    )
  }
  if (!isBacklog(now, folded.queue.waiting.length, settings.consumers)) return undefined
  return fallingBehind(cause, {
    en: `${waiting.en}, and the workers are catching up`,
    fr: `${waiting.fr}, et les workers rattrapent leur retard`,
  })
}

/** The queue still has these messages, although they were processed. It has delivered each of them once. */
function findLostAcks(now: Now): Ruling | undefined {
  const { settings, folded, out } = now
  const count = listUnattended(now).filter((message) => timesProcessed(folded, message) > 0).length
  if (count === 0) return undefined
  const cause = counted(
    count,
    ['# acknowledgement was lost', '# acknowledgements were lost'],
    ['# acquittement a été perdu', '# acquittements ont été perdus'],
  )
  const fate =
    settings.deadLetterQueue && settings.maxReceiveCount === 1
      ? counted(
          count,
          ['its message will be dead-lettered', 'their messages will be dead-lettered'],
          ['son message ira en dead-letter queue', 'leurs messages iront en dead-letter queue'],
        )
      : counted(
          count,
          ['a card will be charged again', '# cards will be charged again'],
          ['une carte sera débitée de nouveau', '# cartes seront débitées de nouveau'],
        )
  const lease = formatMs(settings.visibilityTimeout)
  const effect = {
    en: `${fate.en} after the ${lease.en} visibility timeout`,
    fr: `${fate.fr} après le délai de visibilité de ${lease.fr}`,
  }
  return explain({ level: 'behind', cause, effect }, out && toSentence(out))
}

function keepingUp({ out }: Now): Ruling {
  if (out) return tolerating(out, { en: 'processing keeps up', fr: 'le traitement tient le rythme' })
  return say(
    'working',
    'Messages are processed as fast as they arrive.',
    'Les messages sont traités au rythme où ils arrivent.',
  )
}
