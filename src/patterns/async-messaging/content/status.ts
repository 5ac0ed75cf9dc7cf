// The status: whether orders are confirmed, and who waits for the database, the customer or the queue.

import { joinClauses } from '../../../pattern-api/joinClauses.ts'
import { counting, type Outlook, say } from '../../../pattern-api/say.ts'
import type { Present, Ruling, StatusRules } from '../../../pattern-api/status.ts'
import { meanWorkMs } from '../../../pattern-parts/algorithms/serviceTime.ts'
import { ONLY_TIMEOUTS } from '../../../pattern-parts/status/absorbed.ts'
import { absorbingWithDisks } from '../../../pattern-parts/status/fullDisk.ts'
import { isBacklog } from '../../../pattern-parts/status/messaging.ts'
import { findNoReply } from '../../../pattern-parts/status/obstacles.ts'
import { findBrokenPath, trafficOf } from '../../../pattern-parts/status/routes.ts'
import { describeStrain, findStrain } from '../../../pattern-parts/status/strain.ts'
import { NEAR_CAPACITY, ROUTE_FAULTS } from '../../../pattern-parts/status/trouble.ts'
import { frenchPercent } from '../../../sim/interventions/wording/kindPhrases.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted, joinPhrases } from '../../../text/sentences.ts'
import { countLosses, type Orders, ordersFold } from '../claims/orders.ts'
import type { MessagingSettings } from '../parameters.ts'
import type { MessagingTrace } from '../protocol/trace.ts'

type Now = Present<Orders, MessagingTrace>

/** An order can wait for this many others by chance. */
const USUAL_TURNS = 8

const ABSORBED = {
  traffic: { en: '@db has enough capacity', fr: 'la capacité de @db reste suffisante' },
  duplicate: {
    en: '@db recognizes each order by its number, and stores it once',
    fr: '@db reconnaît chaque commande à son numéro, et ne l’enregistre qu’une fois',
  },
}
/** Only the nightly batch reads the time of day. */
const CLOCKS = {
  drift: ONLY_TIMEOUTS,
  skew: { en: 'nothing depends on the time of day', fr: 'rien ne dépend de l’heure' },
}

export function statusRules(settings: MessagingSettings, variant: string): StatusRules<Orders, MessagingTrace> {
  const statusOf = variant === 'synchronous' ? withoutQueue : withQueue
  return {
    fold: ordersFold(variant),
    examines: ROUTE_FAULTS.filter((kind) => kind !== 'skew' || variant !== 'batch'),
    absorbs: absorbingWithDisks({ ...ABSORBED, ...(variant !== 'batch' && CLOCKS) }),
    findLoss: ({ folded }) => describeLosses(folded, variant),
    status: (present) => statusOf(present, settings, variant === 'batch'),
  }
}

function describeLosses(orders: Orders, variant: string): LocalizedText | undefined {
  if (orders.lost === 0) return undefined
  const { lost, unconfirmed } = countLosses(orders, variant)
  if (variant === 'synchronous')
    return counted(
      lost,
      ['# order is lost', '# orders are lost'],
      ['# commande est perdue', '# commandes sont perdues'],
    )
  return joinPhrases([
    lost > 0 &&
      counted(
        lost,
        ['# confirmed order is lost', '# confirmed orders are lost'],
        ['# commande confirmée est perdue', '# commandes confirmées sont perdues'],
      ),
    unconfirmed > 0 &&
      counted(
        unconfirmed,
        ['# order was never confirmed', '# orders were never confirmed'],
        ['# commande n’a jamais été confirmée', '# commandes n’ont jamais été confirmées'],
      ),
  ])
}

/** Counts the orders wherever they are, whereas the picture's “waiting” counts those in the queue. */
function withBacklog({ folded: { waiting } }: Now, level: Outlook, en: string, fr: string): Ruling {
  const mechanism = counted(
    waiting.size,
    ['# order is not stored yet.', '# orders are not stored yet.'],
    ['# commande reste à enregistrer.', '# commandes restent à enregistrer.'],
  )
  return { ...say(level, en, fr), ...(waiting.size > 0 && { mechanism }) }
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

function isOverdue(present: Now, { serviceTime, workers, latency }: MessagingSettings, extraMs = 0): boolean {
  const { t, folded } = present
  const waitMs = (t - (folded.waiting.first()?.value.placedAt ?? t)) / US_PER_MS
  return isBacklog(present, waitMs - (extraMs + 4 * latency + serviceTime), (serviceTime * USUAL_TURNS) / workers)
}

function withoutQueue(present: Now, settings: MessagingSettings): Ruling {
  const errors = present.faults.fail.db === 100 && findShortfall(present, settings, 1)
  const obstacle = findNoReply(present, 'shop', 'db') ?? errors
  if (obstacle)
    return withBacklog(
      present,
      'stopped',
      `${obstacle.en}, and without a queue, no order is confirmed.`,
      `${obstacle.fr}, et sans file, aucune commande n’est confirmée.`,
    )
  const shortfall = findShortfall(present, settings, NEAR_CAPACITY)
  const strain = findStrain(present, ['shop', 'db'])
  const exposed = { en: 'No queue shields the customers.', fr: 'Aucune file ne protège les clients.' }
  // Under loss, fewer orders arrive than the shortfall says.
  if (shortfall && !strain?.lossPercent) return counting(joinClauses([strain?.brief, shortfall]), exposed)
  if (strain) return counting(strain.clause)
  if (isOverdue(present, settings))
    return withBacklog(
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

function withQueue(present: Now, settings: MessagingSettings, isBatch: boolean): Ruling {
  const obstacle = !present.canTalk('shop', 'queue') && findBrokenPath(present, ['shop', 'queue', 'db'])
  if (obstacle)
    return withBacklog(
      present,
      'stopped',
      `${obstacle.en}, so no order is confirmed.`,
      `${obstacle.fr}, donc aucune commande n’est confirmée.`,
    )
  const outage = findNoReply(present, 'queue', 'db')
  const front = findStrain(present, ['shop', 'queue'])
  if (front) return counting(describeStrain(front, outage))
  const holdUp = outage ?? findShortfall(present, settings, 1) ?? findStrain(present, ['queue', 'db'])?.clause
  if (holdUp)
    return withBacklog(
      present,
      'behind',
      `${holdUp.en}, but customers still get a confirmation.`,
      `${holdUp.fr}, mais les clients reçoivent toujours une confirmation.`,
    )
  if (isOverdue(present, settings, isBatch ? 1000 * settings.day : 0))
    return withBacklog(
      present,
      'behind',
      '@queue confirms orders, but they reach @db late.',
      '@queue confirme les commandes, mais elles arrivent en retard dans @db.',
    )
  if (isBatch)
    return withBacklog(
      present,
      'working',
      '@queue confirms orders, and sends them to @db each night.',
      '@queue confirme les commandes et les envoie chaque nuit à @db.',
    )
  return say(
    'working',
    '@queue confirms each order at once, and @db keeps up.',
    '@queue confirme aussitôt chaque commande, et @db suit la cadence.',
  )
}
