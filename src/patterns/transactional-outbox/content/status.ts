// The status: whether orders commit, and where their events wait or are lost on the way to the warehouse.

import { joinClauses } from '../../../pattern-api/joinClauses.ts'
import { counting, explain, say } from '../../../pattern-api/say.ts'
import type { Present, Ruling, StatusRules } from '../../../pattern-api/status.ts'
import { ONLY_TIMEOUTS } from '../../../pattern-parts/status/absorbed.ts'
import { findRepeats } from '../../../pattern-parts/status/duplicates.ts'
import { absorbingWithDisks } from '../../../pattern-parts/status/fullDisk.ts'
import { describeWithCuts, fallingBehind, isBacklog } from '../../../pattern-parts/status/messaging.ts'
import { findNoReply } from '../../../pattern-parts/status/obstacles.ts'
import { findBrokenPath } from '../../../pattern-parts/status/routes.ts'
import { findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'
import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import { frenchPercent } from '../../../sim/interventions/wording/kindPhrases.ts'
import { lookUp } from '../../../sim/persistentMap.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted, toSentence } from '../../../text/sentences.ts'
import { cursorOf, type OutboxSettings } from '../parameters.ts'
import { type Folded, pictureFold } from '../picture/serviceMemory.ts'
import { statusOf } from '../picture/statuses.ts'
import { deliveredRecord } from '../protocol/records.ts'
import type { OutboxTrace } from '../protocol/trace.ts'

type Now = Present<Folded, OutboxTrace>
type Setup = OutboxSettings & { readonly variant: string }

const ORDER_PATH = ['client', 'service', 'db']
/** This many events can queue up in the broker by chance. */
const BACKLOG = 3

const ABSORBED = {
  slow: { en: 'no order or event waits for it', fr: 'aucune commande ni aucun événement n’en dépend' },
  traffic: { en: 'no backlog of events has built up yet', fr: 'les événements ne s’accumulent pas encore' },
  drift: ONLY_TIMEOUTS,
}
const KNOWN_ID = {
  en: '@db and @consumer ignore an order id that they already know',
  fr: '@db et @consumer ignorent un identifiant de commande déjà connu',
}

export function statusRules(settings: OutboxSettings, variant: string): StatusRules<Folded, OutboxTrace> {
  const setup = { ...settings, variant }
  return {
    fold: pictureFold,
    examines: [...STRAINS, 'fail', 'duplicate', 'skew'],
    // Only a relay that follows a cursor stores its offset.
    absorbs: absorbingWithDisks(
      { ...ABSORBED, ...(settings.deduplicate && { duplicate: KNOWN_ID }) },
      variant !== 'dualWrite' && cursorOf(settings, variant) ? [] : ['relay'],
    ),
    findLoss: (present) => describeLost(countEvents(present, setup)),
    status(present) {
      const events = countEvents(present, setup)
      return (
        findHinderedOrders(present) ??
        findStalledEvents(present, setup, events) ??
        findDelay(present, setup, events) ??
        flowing(present, setup)
      )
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

function describeLost({ lost }: Events): LocalizedText | undefined {
  if (lost === 0) return undefined
  return counted(
    lost,
    ['# saved order has lost its event', '# saved orders have lost their events'],
    ['# commande enregistrée a perdu son événement', '# commandes enregistrées ont perdu leur événement'],
  )
}

function findHinderedOrders(present: Now): Ruling | undefined {
  const obstacle = findBrokenPath(present, ORDER_PATH)
  const effect = { en: 'no order is confirmed', fr: 'aucune commande n’est confirmée' }
  if (obstacle) return explain({ level: 'stopped', cause: obstacle, effect })
  const percent = present.faults.fail.db
  if (percent === 100)
    return say(
      'stopped',
      '@db rolls back every transaction, so no order is saved.',
      '@db annule chaque transaction\u00a0: aucune commande n’est enregistrée.',
    )
  const strain = findStrain(present, ORDER_PATH)
  if (!percent) return strain && counting(describeWithCuts(present, strain))
  const errors = {
    en: `@db rolls back ${percent}% of the orders`,
    fr: `@db annule ${frenchPercent(percent)} des commandes`,
  }
  return counting(joinClauses([errors, strain?.brief]))
}

function findStalledEvents(present: Now, { variant, awaitAck }: Setup, events: Events): Ruling | undefined {
  const publisher = variant === 'dualWrite' ? 'service' : 'relay'
  const toRelay = publisher === 'relay' ? findNoReply(present, 'relay', 'db') : undefined
  const isPublishing = awaitAck ? present.canTalk(publisher, 'broker') : present.canSend(publisher, 'broker')
  const toBroker = isPublishing ? undefined : findNoReply(present, publisher, 'broker')
  const cause = toRelay ?? toBroker ?? findNoReply(present, 'broker', 'consumer')
  if (!cause) return undefined
  let place = { en: 'wait in @broker', fr: 'attendent dans @broker' }
  if (toRelay || toBroker) place = { en: 'wait in the outbox', fr: 'attendent dans l’outbox' }
  if (toBroker && publisher === 'service')
    place = { en: 'wait in volatile memory', fr: 'attendent en mémoire volatile' }
  if (toBroker && !toRelay && !awaitAck) place = { en: 'are never resent', fr: 'ne sont jamais renvoyés' }
  const waiting = events.unpublished + events.inBroker
  const [en, fr] = waiting > 0 ? [` (${waiting} so far)`, ` (${waiting} pour l’instant)`] : ['', '']
  return fallingBehind(cause, {
    en: `orders still commit, but their events ${place.en}${en}`,
    fr: `les commandes passent encore, mais leurs événements ${place.fr}${fr}`,
  })
}

function findDelay(present: Now, setup: Setup, events: Events): Ruling | undefined {
  const publishers = setup.variant === 'dualWrite' ? ['service'] : ['db', 'relay']
  const strain = findStrain(present, [...publishers, 'broker', 'consumer'])
  const usualMs = setup.pollInterval + 10 * maxLatencyMs(setup) + 300
  const isLate = isBacklog(present, events.waitMs, usualMs) || isBacklog(present, events.inBroker, BACKLOG)
  if (!strain && !isLate) return undefined
  const waiting = events.unpublished + events.inBroker
  const backlog = counted(
    waiting,
    ['# event has yet to reach @consumer', '# events have yet to reach @consumer'],
    ['@consumer attend encore # événement', '@consumer attend encore # événements'],
  )
  if (!strain)
    return fallingBehind(backlog, {
      en: 'events are sent one at a time, in order',
      fr: 'les événements partent un par un, dans l’ordre',
    })
  const effect = { en: 'delivering events takes longer', fr: 'la livraison des événements prend plus de temps' }
  return explain({ level: 'behind', cause: strain.clause, effect }, waiting > 0 ? toSentence(backlog) : undefined)
}

function flowing(present: Now, settings: Setup): Ruling {
  const { folded } = present
  const { variant, deduplicate } = settings
  const twice = { en: 'some orders ship twice', fr: 'certaines commandes sont expédiées deux fois' }
  const duplicates =
    !deduplicate &&
    findRepeats(
      present,
      [
        [variant === 'dualWrite' ? 'service' : 'relay', 'broker'],
        ['broker', 'consumer'],
      ],
      twice,
    )
  if (duplicates) return duplicates
  const but = ({ en, fr }: LocalizedText) =>
    say('working', `New events reach @consumer, but ${en}.`, `@consumer reçoit les nouveaux événements, mais ${fr}.`)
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
