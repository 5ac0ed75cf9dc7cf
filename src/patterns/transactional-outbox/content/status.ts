// The status: whether orders commit, and where their events wait or are lost on the way to the warehouse.
import type { Present, Status, StatusRules } from '../../../pattern-api/status.ts'
import { isHeavyLoss } from '../../../pattern-parts/status/formulas.ts'
import { findObstacle } from '../../../pattern-parts/status/obstacles.ts'
import { findBreak } from '../../../pattern-parts/status/routes.ts'
import { explain, explainWith, say } from '../../../pattern-parts/status/say.ts'
import { findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'

import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import { frenchPercent } from '../../../sim/interventions/wording/kindPhrases.ts'
import { lookUp } from '../../../sim/persistentMap.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted, toSentence } from '../../../text/sentences.ts'
import type { OutboxSettings } from '../parameters.ts'
import { type Folded, pictureFold } from '../picture/serviceMemory.ts'
import { statusOf } from '../picture/statuses.ts'
import { deliveredRecord } from '../protocol/records.ts'
import type { OutboxTrace } from '../protocol/trace.ts'

type Now = Present<Folded, OutboxTrace>
type Setup = OutboxSettings & { readonly variant: string }

const ORDER_PATH = ['client', 'service', 'db']
/** Fewer events than this queue up in the broker by chance. */
const BACKLOG = 4

export function statusRules(settings: OutboxSettings, variant: string): StatusRules<Folded, OutboxTrace> {
  const setup = { ...settings, variant }
  return {
    fold: pictureFold,
    examines: [...STRAINS, 'fail', 'duplicate', 'skew'],
    status(present) {
      const events = countEvents(present, setup)
      return findOutage(present, setup, events) ?? findDelay(present, setup, events) ?? flowing(present, setup, events)
    },
  }
}

/** The events of committed orders that have not reached the warehouse. */
interface Events {
  readonly lost: number
  readonly unpublished: number
  readonly inBroker: number
  /** How long the oldest unpublished one has waited. */
  readonly waitMs: number
}

function countEvents(present: Now, settings: Setup): Events {
  const { t, nodes, folded } = present
  const { unpublished, byId, totals } = folded.orders
  const facts = { snapshot: present, folded, settings, variant: settings.variant }
  const inBroker = totals.event - (deliveredRecord.read('delivered', nodes.broker?.disk.delivered?.value) ?? 0)
  let lost = 0
  // Events are published in order, so the lost ones come first.
  for (const [, commit] of unpublished) {
    const order = lookUp(byId, commit.order)
    const waitMs = (t - commit.t) / US_PER_MS
    if (!order || statusOf(order, facts).problem !== 'lost')
      return { lost, unpublished: unpublished.size - lost, inBroker, waitMs }
    lost++
  }
  return { lost, unpublished: 0, inBroker, waitMs: 0 }
}

const describeLost = (lost: number) =>
  counted(
    lost,
    ['# saved order has lost its event', '# saved orders have lost their events'],
    ['# commande enregistrée a perdu son événement', '# commandes enregistrées ont perdu leur événement'],
  )

/** The worst of what has happened to the events, as a sentence. */
function describeEvents({ lost, unpublished, inBroker }: Events): LocalizedText | undefined {
  if (lost > 0) return toSentence(describeLost(lost))
  if (unpublished + inBroker <= 0) return undefined
  return counted(
    unpublished + inBroker,
    ['# event is waiting.', '# events are waiting.'],
    ['# événement attend.', '# événements attendent.'],
  )
}

function findOutage(present: Now, { variant, awaitAck }: Setup, events: Events): Status | undefined {
  const obstacle = findBreak(present, ORDER_PATH)
  if (obstacle) {
    const effect = { en: 'no order is confirmed', fr: 'aucune commande n’est confirmée' }
    return explain({ level: 'stopped', cause: obstacle, effect }, events.lost > 0 ? describeEvents(events) : undefined)
  }
  if (present.faults.fail.db === 100)
    return say(
      'stopped',
      '@db rolls back every transaction, so no order is saved.',
      '@db annule chaque transaction\u00a0: aucune commande n’est enregistrée.',
    )
  const publisher = variant === 'dualWrite' ? 'service' : 'relay'
  const toRelay = publisher === 'relay' ? findObstacle(present, 'relay', 'db') : undefined
  const isPublishing = awaitAck ? present.canTalk(publisher, 'broker') : present.canSend(publisher, 'broker')
  const toBroker = isPublishing ? undefined : findObstacle(present, publisher, 'broker')
  const cause = toRelay ?? toBroker ?? findObstacle(present, 'broker', 'consumer')
  if (!cause) return undefined
  let place = { en: 'wait in @broker', fr: 'attendent dans @broker' }
  if (toRelay || toBroker) place = { en: 'wait in the outbox', fr: 'attendent dans l’outbox' }
  if (toBroker && publisher === 'service')
    place = { en: 'wait in volatile memory', fr: 'attendent en mémoire volatile' }
  if (toBroker && !toRelay && !awaitAck) place = { en: 'are never resent', fr: 'ne sont jamais renvoyés' }
  const waiting = events.unpublished + events.inBroker
  const [en, fr] = waiting > 0 ? [` (${waiting} so far)`, ` (${waiting} pour l’instant)`] : ['', '']
  const harm =
    events.lost > 0
      ? describeLost(events.lost)
      : { en: `their events ${place.en}${en}`, fr: `leurs événements ${place.fr}${fr}` }
  return say(
    'behind',
    `${cause.en}. Orders still commit, but ${harm.en}.`,
    `${cause.fr}. Les commandes passent encore, mais ${harm.fr}.`,
  )
}

function findDelay(present: Now, setup: Setup, events: Events): Status | undefined {
  const percent = present.faults.fail.db
  if (percent)
    return say(
      'degraded',
      `@db rolls back ${percent}% of the orders.`,
      `@db annule ${frenchPercent(percent)} des commandes.`,
    )
  const relay = setup.variant === 'dualWrite' ? [] : ['relay']
  const strain = findStrain(present, [...ORDER_PATH, ...relay, 'broker', 'consumer'])
  const ofOrders = findStrain(present, ORDER_PATH)
  const lost = events.lost > 0 ? describeEvents(events) : undefined
  if (ofOrders) {
    const effect = ofOrders.lossPercent
      ? { en: 'orders may time out', fr: 'des commandes risquent d’expirer' }
      : { en: 'orders take longer', fr: 'les commandes prennent plus de temps' }
    const status = isHeavyLoss(ofOrders) || ofOrders.delayMs > 0 ? null : 'degraded'
    return explain({ level: status, cause: ofOrders.clause, effect }, describeEvents(events))
  }
  if (strain) {
    const effect = { en: 'events may be late', fr: 'des événements risquent de tarder' }
    return explain({ level: 'degraded', cause: strain.clause, effect }, describeEvents(events))
  }
  const usualMs = setup.pollInterval + 10 * maxLatencyMs(setup) + 300
  if (events.waitMs <= usualMs && events.inBroker < BACKLOG) return undefined
  const cause = counted(
    events.unpublished + events.inBroker,
    ['# event has yet to reach @consumer', '# events have yet to reach @consumer'],
    ['@consumer attend encore # événement', '@consumer attend encore # événements'],
  )
  return explainWith(
    { level: 'behind', cause },
    lost ?? { en: 'Events are sent one at a time, in order.', fr: 'Les événements partent un par un, dans l’ordre.' },
  )
}

function flowing(present: Now, settings: Setup, { lost }: Events): Status {
  const { folded } = present
  const { variant } = settings
  const but = ({ en, fr }: LocalizedText) =>
    say('working', `New events reach @consumer, but ${en}.`, `@consumer reçoit les nouveaux événements, mais ${fr}.`)
  if (lost > 0) return but(describeLost(lost))
  const odd = lookUp(folded.orders.byId, folded.orders.lastAnomaly ?? '')
  if (odd && odd.applications.length > 1)
    return but({ en: 'an order was shipped twice', fr: 'une commande a été expédiée deux fois' })
  if (odd?.publication && statusOf(odd, { snapshot: present, folded, settings, variant }).transaction === 'rolledBack')
    return but({
      en: 'one announced an order that was never saved',
      fr: 'l’un d’eux annonçait une commande jamais enregistrée',
    })
  if (variant === 'dualWrite')
    return say(
      'working',
      '@service saves each order and publishes its event separately, so a crash can leave one without the other.',
      '@service enregistre la commande et publie son événement séparément\u00a0: un crash peut laisser l’un sans l’autre.',
    )
  return say(
    'working',
    'Each order commits together with its event, which @relay then publishes.',
    'Chaque commande est enregistrée avec son événement, que @relay publie ensuite.',
  )
}
