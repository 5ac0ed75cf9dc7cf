// The status: whether the queue accepts messages, and whether the workers keep up with them.
import type { Present, Status, StatusRules } from '../../../pattern-api/status.ts'
import { meanWorkMs } from '../../../pattern-parts/algorithms/serviceTime.ts'
import { allowingFor, describeWaiting, strainedDelivery } from '../../../pattern-parts/status/messaging.ts'
import { describeMissing, findObstacle, membersOf } from '../../../pattern-parts/status/obstacles.ts'
import { trafficOf } from '../../../pattern-parts/status/routes.ts'
import { explain, formatMs, say } from '../../../pattern-parts/status/say.ts'
import { findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'
import { NEAR_CAPACITY } from '../../../pattern-parts/status/trouble.ts'
import { frenchPercent } from '../../../sim/interventions/wording/kindPhrases.ts'
import { counted, toSentence } from '../../../text/sentences.ts'
import type { QueueSettings } from '../parameters.ts'
import { type Activity, activityFold, latestReceipt } from '../picture/activity.ts'
import { pollTimeoutMs } from '../protocol/consumer.ts'
import type { QueueTrace } from '../protocol/trace.ts'

const WORKERS = { en: 'workers', fr: 'workers' }

function survey(present: Present<Activity, QueueTrace>, settings: QueueSettings) {
  const all = membersOf(present, 'consumer')
  const active = all.filter((worker) => present.canTalk(worker, 'queue'))
  const missing = all.filter((worker) => !active.includes(worker))
  return {
    ...present,
    settings,
    active,
    missing,
    /** A worker whose polls still arrive takes messages, although it never receives them. */
    deaf: missing.find((worker) => present.canSend(worker, 'queue')),
    out: missing.length > 0 ? describeMissing(present, missing, all.length, WORKERS) : undefined,
    strain: findStrain(present, ['producer', 'queue', ...all]),
    waiting: describeWaiting(present.folded.queue.waiting.length),
  }
}

type Now = ReturnType<typeof survey>

export function statusRules(settings: QueueSettings): StatusRules<Activity, QueueTrace> {
  return {
    fold: activityFold,
    examines: [...STRAINS, 'fail', 'traffic', 'duplicate', 'skew'],
    status(present) {
      const now = survey(present, settings)
      const status = findStop(now) ?? findRedelivery(now) ?? findOverload(now) ?? findDelay(now) ?? keepingUp(now)
      return allowingFor(now.strain, status)
    },
  }
}

function findStop(now: Now): Status | undefined {
  const { settings, folded, active, deaf, out, waiting } = now
  const obstacle = findObstacle(now, 'producer', 'queue')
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
  const effect = { en: 'nothing is processed', fr: 'rien n’est traité' }
  return explain({ level: 'behind', cause: out, effect }, toSentence(waiting))
}

function findOverload(now: Now): Status | undefined {
  const { settings, faults, active, out, waiting } = now
  const pollMs = settings.prefetch > 1 ? 0 : 2 * settings.latency
  const jobMs = (worker: string) => meanWorkMs(settings.serviceTime, settings) * (faults.slow[worker] ?? 1) + pollMs
  const capacity = Math.floor(active.reduce((perMinute, worker) => perMinute + 60_000 / jobMs(worker), 0))
  const arriving = Math.round(60 * settings.requestRate * trafficOf(now))
  if (arriving <= NEAR_CAPACITY * capacity) return undefined
  // No link joins two workers, so this can only name a slow one.
  const cause = out ?? findStrain(now, active)?.clause
  const [en, fr] = cause ? [`${cause.en}, so `, `${cause.fr}, donc `] : ['', '']
  const nearCapacity = cause ? 'degraded' : null
  return say(
    arriving > capacity ? 'behind' : nearCapacity,
    `${en}capacity is ${capacity} messages a minute, while ${arriving} arrive. ${toSentence(waiting).en}`,
    `${fr}la capacité est de ${capacity} messages par minute, pour ${arriving} qui arrivent. ${toSentence(waiting).fr}`,
  )
}

/** The reasons why a delivery is not acknowledged in time. */
function findRedelivery(now: Now): Status | undefined {
  const { settings, faults, folded, active, missing, deaf, out } = now
  const lease = formatMs(settings.visibilityTimeout)
  if (deaf)
    return say(
      'degraded',
      `@${deaf} still polls, but the messages that @queue sends it never arrive.`,
      `@${deaf} interroge toujours @queue, mais ne reçoit jamais les messages qu’elle lui livre.`,
    )
  if (out && missing.some((worker) => Object.values(folded.queue.handedOut).includes(worker))) {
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
  const failing = active.find((worker) => faults.fail[worker])
  if (failing) {
    const percent = faults.fail[failing] ?? 0
    const [en, fr] = settings.acknowledge ? ['stay in @queue', 'restent dans @queue'] : ['are lost', 'sont perdus']
    return say(
      'degraded',
      `@${failing} fails on ${percent}% of its messages, which ${en}.`,
      `@${failing} échoue sur ${frenchPercent(percent)} de ses messages, qui ${fr}.`,
    )
  }
  const workMs = settings.serviceTime * Math.max(...active.map((worker) => faults.slow[worker] ?? 1))
  if (settings.acknowledge && !settings.extendLease && workMs + 2 * settings.latency > settings.visibilityTimeout)
    return say(
      'degraded',
      `Processing a message can take ${formatMs(workMs).en}, so the ${lease.en} visibility timeout may expire first, and @queue delivers it again.`,
      `Un traitement peut durer ${formatMs(workMs).fr}\u00a0: le délai de visibilité de ${lease.fr} risque d’expirer avant, et le message d’être livré de nouveau.`,
    )
  const deliveries = Math.max(...Object.keys(folded.queue.handedOut).map((id) => latestReceipt(folded, Number(id))))
  if (deliveries <= settings.maxReceiveCount) return undefined
  return say(
    'degraded',
    `One message has been delivered ${deliveries} times. Without a dead-letter queue, nothing sets it aside.`,
    `Un même message a été livré ${deliveries} fois. Sans dead-letter queue, rien ne le met à l’écart.`,
  )
}

/** An idle worker would have been given a waiting message, unless its poll or the response to it was lost. */
function hasLostPoll({ nodes, flights, folded, active }: Now): boolean {
  const isExchanging = (worker: string) =>
    [...flights.values()].some(({ from, to }) => from === worker || to === worker)
  return folded.queue.waiting.length > 0 && active.some((id) => nodes[id]?.state === 'idle' && !isExchanging(id))
}

function findDelay(now: Now): Status | undefined {
  const { settings, folded, out, strain, waiting } = now
  if (strain) return strainedDelivery(strain, out)
  if (hasLostPoll(now)) {
    const timeout = formatMs(Math.round(pollTimeoutMs(settings) / 1000) * 1000)
    return say(
      'behind',
      `${waiting.en}. An idle worker whose poll went unanswered polls again only after about ${timeout.en}.`,
      `${waiting.fr}. Un worker libre dont la demande est restée sans réponse ne la renouvelle qu’après environ ${timeout.fr}.`,
    )
  }
  if (folded.queue.waiting.length <= settings.consumers) return undefined
  return say(
    'behind',
    `${waiting.en}, and the workers are catching up.`,
    `${waiting.fr}, et les workers rattrapent leur retard.`,
  )
}

function keepingUp({ settings, folded, missing, out }: Now): Status {
  const [en, fr] = out
    ? [`${out.en}, but processing keeps up.`, `${out.fr}, mais le traitement tient le rythme.`]
    : ['Messages are processed as fast as they arrive.', 'Les messages sont traités au rythme où ils arrivent.']
  if (!settings.acknowledge && missing.some((worker) => folded.workers[worker]?.interrupted !== undefined))
    return say(
      'working',
      `${en} Without acknowledgements, the crash lost a message.`,
      `${fr} Faute d’acquittement, le crash a fait perdre un message.`,
    )
  const { length } = folded.queue.setAside
  if (length === 0) return say('working', en, fr)
  const dead = counted(length, ['# message is', '# messages are'], ['# message est', '# messages sont'])
  return say('working', `${en} ${dead.en} in the dead-letter queue.`, `${fr} ${dead.fr} dans la dead-letter queue.`)
}
