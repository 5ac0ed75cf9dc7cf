// An order is one dot, from the shop through the queue into the database. The shop keeps a mark for each recent
// customer, so the backlog can be seen to grow while the customers still get their confirmations.
import {
  column,
  countReading,
  fan,
  figure,
  flow,
  type Level,
  type MessageLook,
  messageColour,
  named,
  node,
  note,
  type Part,
  type Picture,
  padded,
  panels,
  pool,
  queue,
  type Reading,
  recent,
  recentPeak,
  type Scene,
  type SceneProps,
  shownIf,
  type Token,
  trend,
  withLevel,
} from '../../../drawing/kit.ts'
import type { Flight } from '../../../sim/replay/runSnapshot.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { US_PER_S } from '../../../sim/time.ts'
import { formatShortDuration } from '../../../text/durations.ts'
import { pluralize } from '../../../text/pluralize.ts'
import { countLosses, type Order, type Orders, ordersFold } from '../claims/orders.ts'
import type { MessagingSettings } from '../parameters.ts'
import { type MessagingTrace, timers } from '../protocol/trace.ts'

interface Folded {
  readonly orders: Orders
  /** The orders that are not stored yet. The database's outages are marked. */
  readonly backlog: readonly Level[]
}

type Props = SceneProps<Orders, MessagingSettings, MessagingTrace>

const TEXTS = {
  outage: { en: 'database down', fr: 'base en panne' },
  peak: (count: number) => ({ en: `max backlog ${count}`, fr: `backlog max. ${count}` }),
  response: { en: 'max wait for a response', fr: 'attente max. du client' },
  storage: { en: 'max wait to be stored', fr: 'délai max. d’écriture' },
  confirmed: { en: 'Order confirmed', fr: 'Commande confirmée' },
  unanswered: { en: 'This customer is waiting', fr: 'Ce client attend' },
  failed: { en: 'Order not confirmed', fr: 'Commande non confirmée' },
  waiting: (count: number) => ({ en: `${count} waiting`, fr: `${count} en attente` }),
  lost: (count: number) => ({ en: `${count} lost`, fr: `${count} ${pluralize('fr', count, 'perdue', 'perdues')}` }),
  unconfirmed: (count: number) => ({
    en: `${count} unconfirmed`,
    fr: `${count} non ${pluralize('fr', count, 'confirmée', 'confirmées')}`,
  }),
  stored: (count: number) => ({
    en: `${count} stored`,
    fr: `${count} ${pluralize('fr', count, 'enregistrée', 'enregistrées')}`,
  }),
  batch: (seconds: number) => ({ en: `next batch in ${seconds} s`, fr: `batch dans ${seconds} s` }),
}

const SHOWN_CUSTOMERS = 12
/** How many of the latest orders are searched for lost or unanswered ones. */
const SEARCHED_ORDERS = 200

const orderKey = (call: number) => `order ${call}`
const responseKey = (call: number) => `response ${call}`
const dotOf = ({ call }: Order): Token => ({ key: orderKey(call), shape: 'request' })
const isDown = ({ snapshot }: Props, id: string) => snapshot.nodes[id]?.status === 'crashed'
const countStored = ({ all, waiting, lost }: Orders) => all.size - waiting.size - lost
/** Operation ids are consecutive. */
const latestOrders = ({ all }: Orders, count: number) => all.valuesAbove((all.last()?.key ?? 0) - count, count)

function fold(_: MessagingSettings, variant: string): TraceFold<Folded, MessagingTrace> {
  const { start, next } = ordersFold(variant)
  return {
    start: { orders: start, backlog: [] },
    next(before, event, id) {
      const orders = next(before.orders, event, id)
      const backlog = withLevel(before.backlog, event.t, orders.waiting.size, orders.outages.at(-1)?.to === null)
      return orders === before.orders ? before : { orders, backlog }
    },
  }
}

function shop({ folded, lang }: Props): Part {
  const tokens = latestOrders(folded, SHOWN_CUSTOMERS).map(({ call, accepted, copies }): Token => {
    if (copies.shop > 0)
      return { key: `customer ${call}`, shape: 'request', isHollow: true, detail: TEXTS.unanswered[lang] }
    return accepted === null
      ? { key: responseKey(call), shape: 'error', detail: TEXTS.failed[lang] }
      : { key: responseKey(call), shape: 'answer', detail: TEXTS.confirmed[lang] }
  })
  return node('shop', { holds: recent({ tokens, length: SHOWN_CUSTOMERS, perRow: 4, size: 'small' }) })
}

/** The queue keeps a copy of an order until it is stored, but the dot is only drawn in one place. */
function queuedTokens(props: Props): Token[] {
  const { folded, snapshot } = props
  const flights = isDown(props, 'db') ? [] : [...snapshot.flights.values()]
  const isAway = ({ call, copies }: Order) =>
    copies.dbMemory > 0 || flights.some(({ to, message }) => to === 'db' && message.call === call)
  return folded.waiting
    .values()
    .filter((order) => order.copies.queue + order.copies.queueDisk > 0 && !isAway(order))
    .map((order) => ({ ...dotOf(order), isFaded: isDown(props, 'queue') }))
}

function queueNode(props: Props): Part {
  const { snapshot, variant, t, lang } = props
  const batch = timers.running(snapshot.nodes.queue, 'night')
  const tokens = queuedTokens(props)
  const tube = {
    tokens,
    capacity: Number.POSITIVE_INFINITY,
    places: variant === 'batch' ? 4 : 3,
    lanes: variant === 'batch' ? 8 : 4,
    detail: TEXTS.waiting(tokens.length)[lang],
  }
  return node('queue', {
    holds: queue({ ...tube, size: 'small', head: 'bottom' }),
    tone: 'calm',
    note: batch && { text: TEXTS.batch(Math.ceil((batch.due - t) / US_PER_S))[lang] },
  })
}

function database({ folded, settings, variant, lang }: Props): Part {
  const tokens = folded.waiting
    .values()
    .filter(({ copies }) => copies.dbMemory > 0)
    .map(dotOf)
  // The queue sends one order more than the database has workers.
  const capacity = settings.workers + (variant === 'synchronous' ? 0 : 1)
  return node('db', {
    holds: pool({ tokens, capacity, perRow: 4, size: 'small' }),
    tone: 'calm',
    note: { text: TEXTS.stored(countStored(folded))[lang] },
  })
}

/** A lost order keeps its key, so it falls out of the place that had its last copy. */
function lostOrders({ folded, variant, lang }: Props): Part {
  const tokens = latestOrders(folded, folded.lost > 0 ? SEARCHED_ORDERS : 0)
    .filter(({ lost }) => lost !== null)
    .map((order): Token => ({ ...dotOf(order), shape: 'cross' }))
  const losses = countLosses(folded, variant)
  const countOf = (kind: keyof typeof losses) =>
    shownIf(losses[kind] > 0, note(TEXTS[kind](losses[kind])[lang], { hue: 'bad', longest: TEXTS[kind](1000)[lang] }))
  const counts = [countOf('lost'), variant !== 'synchronous' && countOf('unconfirmed')]
  const crosses = recent({ tokens, length: 10, perRow: 5 })
  return named('lost', shownIf(folded.lost > 0, column([crosses, ...counts], { gap: 'text' })))
}

/** The longest waits so far. Those that are not over count too, and so do those that ended in a loss. */
function waitsOf({ folded, t, lang }: Props) {
  const waitOf = (order: Order | undefined) => t - (order?.placedAt ?? t)
  const unstored = folded.waiting.values()
  const unanswered = [unstored, latestOrders(folded, SEARCHED_ORDERS)].map((orders) =>
    orders.find(({ copies }) => copies.shop > 0),
  )
  return (
    [
      ['response', Math.max(folded.longest.answered, ...unanswered.map(waitOf))],
      ['storage', Math.max(folded.longest.stored, folded.longest.lost, waitOf(unstored[0]))],
    ] as const
  ).map(([id, us]) => ({
    id,
    name: TEXTS[id][lang],
    value: us > 0 ? formatShortDuration(us, lang) : '–',
    tone: us > 2 * US_PER_S ? ('warning' as const) : undefined,
  }))
}

function lookOf(props: Props, { from, to, message: { type, call } }: Flight<MessagingTrace>): MessageLook {
  const size = { isLarge: true, largeSize: 'small' } as const
  if (to === 'shop') return { key: responseKey(call), shape: type === 'error' ? 'error' : 'answer', ...size }
  // An order that cannot arrive stays in the queue, and only a small copy sets out.
  if (from === 'db' || (from === 'queue' && isDown(props, 'db'))) return { isMinor: true }
  return { key: orderKey(call), ...size }
}

function scene(props: Props, levels: readonly Level[]): Scene<MessagingTrace> {
  const { variant, lang } = props
  const nodes = flow([
    shop(props),
    variant !== 'synchronous' && queueNode(props),
    fan([database(props), lostOrders(props)], { anchor: 0, gap: 'box' }),
  ])
  const backlog = trend({
    levels,
    full: 10,
    colour: messageColour('request'),
    width: { min: 130, max: 600 },
    height: 90,
    mark: { text: TEXTS.outage[lang], tone: 'bad' },
    nameOfPeak: (count) => TEXTS.peak(count)[lang],
  })
  const [response, storage] = waitsOf(props).map(({ id, ...wait }) =>
    figure(id, { ...wait, longest: '000 ms', align: 'middle' }),
  )
  return {
    content: fan([padded(nodes), panels([response, variant !== 'synchronous' && named('backlog', backlog), storage])], {
      gap: 'box',
    }),
    message: (flight) => lookOf(props, flight),
  }
}

function describe(props: Props, levels: readonly Level[]): string {
  const { folded, variant, lang } = props
  const { lost, unconfirmed } = countLosses(folded, variant)
  const counts = [TEXTS.waiting(folded.waiting.size), TEXTS.stored(countStored(folded)), TEXTS.lost(lost)]
  if (unconfirmed > 0) counts.push(TEXTS.unconfirmed(unconfirmed))
  const waits = waitsOf(props).map(({ name, value }) => `${name} ${value}`)
  return `${[...counts.map((text) => text[lang]), ...waits, TEXTS.peak(recentPeak(levels, props.t))[lang]].join(', ')}.`
}

/** It counts both kinds of loss, so that a run with a queue can be compared with one without. */
function readings({ folded, variant }: Props): Reading[] {
  const [en, one, several] =
    countLosses(folded, variant).unconfirmed > 0
      ? [' or unconfirmed', ' ou non confirmée', ' ou non confirmées']
      : ['', '', '']
  return [
    countReading(folded.lost, {
      en: [`order is lost${en}`, `orders are lost${en}`],
      fr: [`commande est perdue${one}`, `commandes sont perdues${several}`],
    }),
  ]
}

export const picture: Picture<Folded, MessagingSettings, MessagingTrace> = {
  fold,
  scene: (props) => scene({ ...props, folded: props.folded.orders }, props.folded.backlog),
  readings: (props) => readings({ ...props, folded: props.folded.orders }),
  describe: (props) => describe({ ...props, folded: props.folded.orders }, props.folded.backlog),
}
