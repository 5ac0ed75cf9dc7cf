// The shop's architecture, with the same modules in one process or in several. During a migration both run side by side,
// and the band behind each link is that side's share of the users.

import { range, sum } from 'd3-array'
import {
  countReading,
  type Form,
  fan,
  figure,
  flow,
  inRoomOf,
  type Link,
  type MessageLook,
  named,
  node,
  type Outcome,
  outcomes,
  type Part,
  type Picture,
  pool,
  queue,
  type Reading,
  type Scene,
  shownIf,
  type Token,
  toneColour,
} from '../../../drawing/kit.ts'
import { loadOf } from '../../../pattern-parts/views/serverJobs.ts'
import type { Flight } from '../../../sim/replay/runSnapshot.ts'
import { formatShortDuration } from '../../../text/durations.ts'
import { pluralize } from '../../../text/pluralize.ts'
import type { ShopSettings } from '../parameters.ts'
import { BOTTLENECK_QUEUE, calleesOf, hasCache, QUEUE_SIZE } from '../protocol/architectures.ts'
import { orderRecords } from '../protocol/servers.ts'
import type { ShopTrace } from '../protocol/trace.ts'
import { type Activity, activityFold, RESULTS_SHOWN, serversOf } from './activity.ts'
import { migratedShare, modulesOf, type Props, tokenOf } from './modules.ts'
import { perSecond, worstLatencyUs } from './traffic.ts'

const TEXTS = {
  throughput: { en: 'pages/s', fr: 'pages/s' },
  latency: { en: 'latency', fr: 'latence' },
  worstLatency: { en: 'worst latency', fr: 'pire latence' },
  migrated: { en: 'of traffic moved', fr: 'du trafic migré' },
  wrongPages: { en: 'stale pages', fr: 'pages fausses' },
  orders: { en: 'orders', fr: 'commandes' },
  emails: { en: 'emails', fr: 'e-mails' },
  bottleneck: { en: 'bottleneck', fr: 'goulot' },
  waiting: { en: 'waiting', fr: 'en attente' },
}

const SINGULARS: Partial<typeof TEXTS> = {
  wrongPages: { en: 'stale page', fr: 'page fausse' },
  orders: { en: 'order', fr: 'commande' },
  emails: { en: 'email', fr: 'e-mail' },
}

const SHOWN_ORDERS = 6
const ORDER_OWNERS = ['shop', 'users']
const SIDES = {
  gateway: { en: 'request', fr: 'requête' },
  monolith: { en: 'via monolith', fr: 'via monolithe' },
  services: { en: 'via services', fr: 'via services' },
}
const RESULTS = {
  ok: { tone: 'good', en: 'succeeded', fr: 'réussie' },
  failed: { tone: 'bad', en: 'failed', fr: 'en échec' },
  stale: { tone: 'bad', en: 'stale page', fr: 'page fausse' },
  lost: { tone: 'bad', en: 'lost', fr: 'perdue' },
} as const

const unitOf = ({ lang }: Props, id: keyof typeof TEXTS, value: string) =>
  pluralize(lang, Number(value), (SINGULARS[id] ?? TEXTS[id])[lang], TEXTS[id][lang])

const countOrders = ({ snapshot }: Props, id: string) =>
  sum(Object.entries(snapshot.nodes[id]?.disk ?? {}), ([key, { value }]) => orderRecords.read(key, value))

/** Once there is an order on either side, both show their store, so that an empty one is seen to be empty. */
function storedOrders(props: Props, id: string): Part {
  const count = countOrders(props, id)
  const detail = `${count} ${unitOf(props, 'orders', String(count))}`
  const tokens = range(Math.min(count, SHOWN_ORDERS)).map(
    (n): Token => ({ key: `order ${id} ${n}`, shape: 'command', detail }),
  )
  const hasOrders = ORDER_OWNERS.some((owner) => countOrders(props, owner) > 0)
  return named('orders', shownIf(hasOrders, pool({ tokens, capacity: SHOWN_ORDERS, perRow: SHOWN_ORDERS, size: 14 })))
}

function server(props: Props & Form, id: string): Part {
  const { folded, settings, variant, lang } = props
  const waiting = loadOf(folded.jobs, id).queue
  const isBottleneck = waiting.length >= BOTTLENECK_QUEUE
  const isReplica = /^p\d/.test(id)
  // Hidden orders keep no room, or the server's note would seem to belong to the next server.
  const showsOrders = variant === 'migration' && ORDER_OWNERS.includes(id) && !props.hidden.includes('orders')
  return node(id, {
    shortName: isReplica ? id.slice(1) : undefined,
    holds: modulesOf(props, id),
    beside: showsOrders && storedOrders(props, id),
    // Requests that are sent by hand rarely wait.
    inlet:
      settings.requestRate > 0 && queue({ tokens: waiting.map((job) => tokenOf(props, job)), capacity: QUEUE_SIZE }),
    tone: isBottleneck ? 'warning' : 'calm',
    note: isBottleneck && { text: TEXTS.bottleneck[lang], tone: 'warning' },
    labelsAt: isReplica ? 'after' : 'below',
    whenLow: { labelsAt: 'after', isFlat: true },
    isFlat: isReplica && !props.isTall,
  })
}

/** Results are listed if requests are sent by hand during a migration. */
const listsResults = ({ settings, variant }: Props) => variant === 'migration' && settings.requestRate === 0

function resultsOf({ folded, lang }: Props): Outcome[] {
  return folded.results.map(({ call, side, outcome }) => ({
    key: `result ${call}`,
    text: SIDES[side][lang],
    tone: outcome && RESULTS[outcome].tone,
    detail: outcome && RESULTS[outcome][lang],
  }))
}

function caller(props: Props & Form, id: string): Part {
  if (id === 'client')
    return fan([node(id, { labelsAt: props.isTall ? 'left' : 'below' }), ...figures(props)], { anchor: 0, gap: 'box' })
  if (!listsResults(props)) return node(id, { tone: 'calm', labelsAt: 'aside' })
  const results = outcomes({ items: resultsOf(props), length: RESULTS_SHOWN, longest: [SIDES.monolith[props.lang]] })
  return fan([node(id, { tone: 'calm', labelsAt: 'opposite' }), results], { anchor: 0, gap: 'box' })
}

/** Returns a node, followed by all that it calls. */
function tree(props: Props & Form, id: string): Part {
  const callees = calleesOf(props.settings, props.variant)[id]
  if (!callees) return server(props, id)
  const branches = callees.map((callee) => tree(props, callee))
  const gap = props.variant === 'migration' ? 'box' : 'group'
  return flow([caller(props, id), branches.length > 1 ? fan(branches, { align: 'start', gap }) : branches[0]], {
    anchor: 0,
  })
}

function measuresOf(props: Props) {
  const { folded, settings, variant, lang, t } = props
  const { traffic, consistency } = folded
  if (variant === 'migration') {
    const { orders, emails, wrongPages } = consistency
    if (settings.orderData === 'dualWrite' && !settings.muteCopy)
      return [
        { id: 'orders', value: `${orders}` },
        { id: 'emails', value: `${emails}` },
      ] as const
    return [
      { id: 'migrated', value: `${migratedShare(props)}${lang === 'fr' ? '\u202f' : ''}%` },
      { id: 'wrongPages', value: `${wrongPages}` },
    ] as const
  }
  const served = perSecond(traffic, 'served', t)
  // With a cache, the last request is usually a hit, which would hide the time that the others spend in a queue.
  const latencyUs = hasCache(variant) ? worstLatencyUs(traffic, t) : traffic.lastLatencyUs
  return [
    { id: 'throughput', value: `${served}` },
    {
      id: hasCache(variant) ? 'worstLatency' : 'latency',
      value: served && latencyUs ? formatShortDuration(latencyUs, lang) : '–',
    },
  ] as const
}

function figures(props: Props): Part[] {
  const shown = measuresOf(props).filter(({ id }) => !props.hidden.includes(id))
  return shown.map(({ id, value }) => {
    const isFailure = id === 'wrongPages'
    const withName = (name: string) =>
      figure(id, {
        value,
        name,
        tone: isFailure ? 'bad' : undefined,
        longest: id === 'latency' || id === 'worstLatency' ? '000 ms' : '100 %',
        align: 'middle',
      })
    const part = inRoomOf(withName(TEXTS[id][props.lang]), withName(unitOf(props, id, value)))
    return shownIf(!isFailure || value !== '0', part)
  })
}

function links(props: Props): Link[] {
  return props.topology.links.map(({ a, b }) => {
    if (props.variant !== 'migration' || a !== 'gateway' || props.snapshot.nodes[a]?.status === 'crashed')
      return { a, b }
    const share = migratedShare(props) / 100
    return { a, b, share: b === 'shop' ? 1 - share : share }
  })
}

/** A page that lacks one of its user's orders is hollow and red. */
function lookOf({ folded }: Props, { message, to }: Flight<ShopTrace>): MessageLook {
  const { call } = message
  const orders = message.type === 'response' && to === 'client' ? message.value?.orders : undefined
  const isStale = orders !== undefined && orders < (folded.consistency.open.get(call)?.known ?? 0)
  return { key: `call ${call}`, ...(isStale && { colour: toneColour('bad'), isHollow: true }) }
}

function scene(props: Props & Form): Scene<ShopTrace> {
  return {
    content: tree(props, 'client'),
    links: links(props),
    message: (flight) => lookOf(props, flight),
  }
}

function describe(props: Props): string {
  const { folded, settings, variant, nameOf, lang } = props
  const measures = measuresOf(props).map(({ id, value }) => `${value} ${unitOf(props, id, value)}`)
  const queues = serversOf(settings, variant).map(
    (id) => `${nameOf(id)}, ${loadOf(folded.jobs, id).queue.length} ${TEXTS.waiting[lang]}`,
  )
  const results = listsResults(props)
    ? resultsOf(props).flatMap(({ text, detail }) => (detail ? `${text}, ${detail}` : []))
    : []
  return `${[measures.join(', '), ...queues, ...results].join('. ')}.`
}

function readings(props: Props): (Reading | false)[] {
  const shown = (measure: string) => measuresOf(props).find(({ id }) => id === measure)?.value
  const [wrongPages, emails, throughput] = ['wrongPages', 'emails', 'throughput'].map(shown)
  return [
    wrongPages !== undefined &&
      countReading(Number(wrongPages), {
        en: ['page was wrong', 'pages were wrong'],
        fr: ['page était erronée', 'pages étaient erronées'],
      }),
    emails !== undefined &&
      countReading(Number(emails), {
        en: ['email has been sent', 'emails have been sent'],
        fr: ['e-mail a été envoyé', 'e-mails ont été envoyés'],
      }),
    throughput !== undefined && {
      ...countReading(Number(throughput), {
        en: ['page is served per second', 'pages are served per second'],
        fr: ['page est servie par seconde', 'pages sont servies par seconde'],
      }),
      isHigherBetter: true,
    },
  ]
}

export const picture: Picture<Activity, ShopSettings, ShopTrace> = { fold: activityFold, scene, describe, readings }
