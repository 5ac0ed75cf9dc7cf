// The status: whether orders are confirmed, and who waits for the database, the customer or the queue.
import type { Present, Status, StatusRules } from '../../../pattern-api/status.ts'
import { meanWorkMs } from '../../../pattern-parts/algorithms/serviceTime.ts'
import { strainStatus } from '../../../pattern-parts/status/formulas.ts'
import { findObstacle } from '../../../pattern-parts/status/obstacles.ts'
import { findBreak, trafficOf } from '../../../pattern-parts/status/routes.ts'
import { type Outlook, say } from '../../../pattern-parts/status/say.ts'
import { findStrain } from '../../../pattern-parts/status/strain.ts'
import { NEAR_CAPACITY, ROUTE_FAULTS } from '../../../pattern-parts/status/trouble.ts'
import { frenchPercent } from '../../../sim/interventions/wording/kindPhrases.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted, joinPhrases, toSentence } from '../../../text/sentences.ts'
import { type Orders, ordersFold } from '../claims/orders.ts'
import type { MessagingSettings } from '../parameters.ts'
import type { MessagingTrace } from '../protocol/trace.ts'

type Now = Present<Orders, MessagingTrace>

/** An order can wait for this many others by chance. */
const USUAL_TURNS = 8

export function statusRules(settings: MessagingSettings, variant: string): StatusRules<Orders, MessagingTrace> {
  const statusOf = variant === 'synchronous' ? withoutQueue : withQueue
  return {
    fold: ordersFold(variant),
    examines: ROUTE_FAULTS.filter((kind) => kind !== 'skew' || variant !== 'batch'),
    status: (present) => statusOf(present, settings, variant === 'batch'),
  }
}

/** Ends a status with the picture's counts. */
function withCounts({ folded: { waiting, lost } }: Now, status: Outlook, en: string, fr: string): Status {
  if (waiting.size + lost === 0) return say(status, en, fr)
  const isAlone = waiting.size === 0
  const counts = toSentence(
    joinPhrases([
      !isAlone &&
        counted(
          waiting.size,
          ['# order is waiting', '# orders are waiting'],
          ['# commande attend', '# commandes attendent'],
        ),
      lost > 0 &&
        isAlone &&
        counted(lost, ['# order is lost', '# orders are lost'], ['# commande est perdue', '# commandes sont perdues']),
      lost > 0 && !isAlone && counted(lost, ['# is lost', '# are lost'], ['# est perdue', '# sont perdues']),
    ]),
  )
  return say(status, `${en} ${counts.en}`, `${fr} ${counts.fr}`)
}

/** Why the database does not store orders as fast as they come. */
function findShortfall(present: Now, settings: MessagingSettings, limit: number): LocalizedText | undefined {
  const errors = present.faults.fail.db ?? 0
  if (errors > 0)
    return { en: `@db rejects ${errors}% of orders`, fr: `@db rejette ${frenchPercent(errors)} des commandes` }
  const capacity =
    (60_000 * settings.workers) / (meanWorkMs(settings.serviceTime, settings) * (present.faults.slow.db ?? 1))
  const arriving = 60 * settings.requestRate * trafficOf(present)
  if (arriving <= limit * capacity) return undefined
  const [stored, sent] = [Math.floor(capacity), Math.ceil(arriving)]
  return arriving > capacity
    ? {
        en: `@db can store only ${stored} of ${sent} orders a minute`,
        fr: `@db ne peut enregistrer que ${stored} commandes par minute sur ${sent}`,
      }
    : { en: '@db is close to its capacity', fr: '@db frôle sa capacité maximale' }
}

function isOverdue({ t, folded }: Now, { serviceTime, workers, latency }: MessagingSettings, extraMs = 0): boolean {
  const usualMs = extraMs + 4 * latency + serviceTime * (1 + USUAL_TURNS / workers)
  return t - (folded.waiting.first()?.value.placedAt ?? t) > usualMs * US_PER_MS
}

function withoutQueue(present: Now, settings: MessagingSettings): Status {
  const errors = present.faults.fail.db === 100 && findShortfall(present, settings, 1)
  const obstacle = findObstacle(present, 'shop', 'db') ?? errors
  if (obstacle)
    return withCounts(
      present,
      'stopped',
      `${obstacle.en}, and without a queue, no order is confirmed.`,
      `${obstacle.fr}, et sans file, aucune commande n’est confirmée.`,
    )
  const shortfall = findShortfall(present, settings, NEAR_CAPACITY)
  if (shortfall)
    return withCounts(
      present,
      null,
      `${shortfall.en}, and no queue shields the customers.`,
      `${shortfall.fr}, et aucune file ne protège les clients.`,
    )
  const strain = findStrain(present, ['shop', 'db'])
  const tripMs = 2 * (settings.latency + (strain?.delayMs ?? 0)) + settings.serviceTime * (present.faults.slow.db ?? 1)
  if (strain) return strainStatus(strain, !settings.retry && tripMs > settings.callTimeout)
  if (isOverdue(present, settings))
    return withCounts(
      present,
      settings.retry ? 'degraded' : null,
      '@db is working through a backlog, and customers wait their turn.',
      '@db a du retard à rattraper, et les clients attendent leur tour.',
    )
  return say(
    'working',
    '@shop confirms each order once @db has stored it.',
    '@shop confirme chaque commande une fois que @db l’a enregistrée.',
  )
}

function withQueue(present: Now, settings: MessagingSettings, isBatch: boolean): Status {
  const say = (status: Outlook, en: string, fr: string) => withCounts(present, status, en, fr)
  const obstacle = !present.canTalk('shop', 'queue') && findBreak(present, ['shop', 'queue', 'db'])
  if (obstacle)
    return say(
      'stopped',
      `${obstacle.en}, so no order is confirmed.`,
      `${obstacle.fr}, donc aucune commande n’est confirmée.`,
    )
  const holdUp = findObstacle(present, 'queue', 'db') ?? findShortfall(present, settings, 1)
  const front = findStrain(present, ['shop', 'queue'])
  if (front) return strainStatus(front, 2 * (settings.latency + front.delayMs) > settings.callTimeout, holdUp)
  if (holdUp)
    return say(
      'behind',
      `${holdUp.en}, but customers still get a confirmation.`,
      `${holdUp.fr}, mais les clients reçoivent toujours une confirmation.`,
    )
  const back = findStrain(present, ['queue', 'db'])
  if (back)
    return say(
      'behind',
      `${back.clause.en}, but customers only wait for @queue.`,
      `${back.clause.fr}, mais les clients n’attendent que @queue.`,
    )
  if (isOverdue(present, settings, isBatch ? 1000 * settings.day : 0))
    return say(
      'behind',
      '@queue confirms orders, but they reach @db late.',
      '@queue confirme les commandes, mais elles arrivent en retard dans @db.',
    )
  if (isBatch)
    return say(
      'working',
      '@queue confirms orders, and sends them to @db each night.',
      '@queue confirme les commandes et les envoie chaque nuit à @db.',
    )
  const [en, fr] = [
    '@queue confirms each order at once, and @db keeps up.',
    '@queue confirme aussitôt chaque commande, et @db suit la cadence.',
  ]
  return present.folded.lost > 0 ? say('working', en, fr) : say('working', en, fr)
}
