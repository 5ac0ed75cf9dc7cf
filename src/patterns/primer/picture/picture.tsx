// The ticket shop, at each stage of its growth. A request is one dot from the client to a server and back, and ends in
// the client's tray. A ticket leaves the database's shelf and travels to the same tray.

import {
  centred,
  column,
  EMPTY_COLOUR,
  type Form,
  failedRequests,
  fan,
  figure,
  flow,
  type Link,
  type MessageLook,
  named,
  node,
  note,
  optional,
  type Part,
  type Picture,
  padded,
  pool,
  queue,
  type Reading,
  type Remark,
  row,
  type Scene,
  type SceneProps,
  seriesColour,
  shownIf,
  type Token,
} from '../../../drawing/kit.ts'
import { type Job, jobOf, loadOf } from '../../../pattern-parts/views/serverJobs.ts'
import type { Flight } from '../../../sim/replay/runSnapshot.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { pluralize } from '../../../text/pluralize.ts'
import type { PrimerSettings } from '../parameters.ts'
import { balancerFields } from '../protocol/balancer.ts'
import { databaseFields } from '../protocol/database.ts'
import { QUEUE_SIZE } from '../protocol/server.ts'
import {
  BALANCER,
  CLIENT,
  DATABASE,
  hasBalancer,
  hasDatabase,
  hasReplica,
  REPLICA,
  serversOf,
  TICKETS,
} from '../protocol/shop.ts'
import { type PrimerTrace, stockIn, timers } from '../protocol/trace.ts'
import { type Activity, activityFold, MAX_RESULTS, type Result } from './activity.ts'
import { timer, tray } from './parts.ts'

type Props = SceneProps<Activity, PrimerSettings, PrimerTrace>

const TEXTS = {
  clients: { en: 'Clients', fr: 'Clients' },
  timeout: { en: 'timeout', fr: 'timeout' },
  served: (count: number) => ({ en: 'served', fr: pluralize('fr', count, 'servie', 'servies') }),
  failed: { en: 'failed', fr: 'en échec' },
  removed: { en: 'removed', fr: 'retiré' },
  crashed: { en: 'crashed', fr: 'en panne' },
  soldOut: { en: 'sold out', fr: 'complet' },
  left: (count: number): LocalizedText => ({ en: `${count} left`, fr: `reste ${count}` }),
  ticketsLeft: (count: number): LocalizedText => ({
    en: `${count} ticket${count === 1 ? '' : 's'} left`,
    fr: `il reste ${count} billet${count > 1 ? 's' : ''}`,
  }),
  waiting: (count: number): LocalizedText => ({ en: `${count} waiting`, fr: `${count} en attente` }),
  totals: (served: number, failed: number): LocalizedText => ({
    en: `Responses: ${served}. Failures: ${failed}`,
    fr: `Réponses : ${served}. Échecs : ${failed}`,
  }),
}

const RESULTS_PER_ROW = 6

const keyOf = ({ call, attempt }: Job) => `request ${call}.${attempt}`
const requestToken = (job: Job): Token => ({ key: keyOf(job), shape: 'request' })

function ticketToken(ticket: number): Token {
  return { key: `ticket ${ticket}`, shape: 'cell', colour: seriesColour(2), text: String(ticket) }
}

function resultToken(result: Result): Token {
  if (result.ticket !== undefined) return ticketToken(result.ticket)
  return { key: keyOf(result), shape: result.hasFailed ? 'cross' : 'answer' }
}

/** Undefined while the node is crashed. */
const ticketsLeftAt = ({ snapshot }: Props, id: string) => databaseFields.of(snapshot.nodes[id]).left

const removedServers = ({ snapshot }: Props) => balancerFields.of(snapshot.nodes[BALANCER]).removed ?? []

/** What the client has just read, unless its latest request was a purchase. A single client forgets it at its next request. */
function reading(props: Props): Remark | undefined {
  if (props.settings.requestRate === 0 && props.snapshot.nodes[CLIENT]?.state !== 'idle') return undefined
  const { left, ticket } = props.folded.results.at(-1) ?? {}
  if (left === undefined || ticket !== undefined) return undefined
  const tone = left > (ticketsLeftAt(props, DATABASE) ?? left) ? 'bad' : undefined
  if (left === 0) return { text: TEXTS.soldOut[props.lang] }
  return { text: TEXTS.ticketsLeft(left)[props.lang], short: TEXTS.left(left)[props.lang], tone }
}

/** A full tray drops its oldest row, so that the other results stay in their columns. */
function results({ folded, variant }: Props): Part {
  const holdsTickets = hasDatabase(variant)
  const perRow = holdsTickets ? RESULTS_PER_ROW / 2 : RESULTS_PER_ROW
  const rows = holdsTickets ? 2 : MAX_RESULTS / RESULTS_PER_ROW
  const inLastRow = (folded.served + folded.failed) % perRow || perRow
  const tokens = folded.results.slice(-((rows - 1) * perRow + inLastRow)).map(resultToken)
  return named('results', tray({ tokens, perRow, rows, isLarge: holdsTickets || !hasBalancer(variant) }))
}

/** The timeout of the client's oldest request. */
function timeout({ snapshot, lang }: Props): Part {
  const [countdown] = timers.allRunning(snapshot.nodes[CLIENT], 'patience')
  const ring = column([note(TEXTS.timeout[lang]), timer(countdown ?? { set: 0, due: 0 })], { gap: 'text', anchor: 1 })
  return named('timeout', shownIf(countdown !== undefined, ring))
}

function client(props: Props): Part {
  const { settings, lang } = props
  const isCrowd = settings.requestRate > 0
  // For a crowd, the ring would flicker from one request to the next.
  const ring = !isCrowd && hasDatabase(props.variant) && timeout(props)
  const body = node(CLIENT, { name: isCrowd ? TEXTS.clients[lang] : undefined, note: reading(props) })
  return fan([ring, body, results(props)], { anchor: 1, gap: 'box' })
}

function server(props: Props, id: string): Part {
  const { folded, hidden, lang } = props
  const load = loadOf(folded.jobs, id)
  const detail = TEXTS.waiting(load.queue.length)[lang]
  // A single server has room for larger requests.
  const large = !hasBalancer(props.variant) && ({ size: 'small' } as const)
  const tube = queue({
    ...large,
    lanes: large ? 3 : 1,
    tokens: load.queue.map(requestToken),
    capacity: QUEUE_SIZE,
    detail,
  })
  const body = node(id, {
    holds: pool({ tokens: load.running.map(requestToken), capacity: 1, ...large }),
    // A hidden queue gives up its room, so that the link reaches the server.
    inlet: !hidden.includes('queue') && named('queue', named(`queue-${id}`, tube)),
    note: removedServers(props).includes(id) && { text: TEXTS.removed[lang] },
    tone: load.queue.length > 2 ? 'warning' : 'calm',
    labelsAt: 'below',
  })
  return named(`labelled-${id}`, body)
}

/** The replica's tickets are outlines, because only the database can sell them. */
function store(props: Props & Form, id: string): Part {
  const isUp = ticketsLeftAt(props, id) !== undefined
  const left = ticketsLeftAt(props, id) ?? 0
  const tokens = Array.from({ length: isUp ? TICKETS : 0 }, (_, index): Token => {
    if (index < TICKETS - left) return { key: `sold ${id} ${index}`, shape: 'cell', colour: EMPTY_COLOUR }
    const ticket = ticketToken(index + 1)
    return id === REPLICA ? { ...ticket, key: `copy of ${ticket.key}`, isHollow: true } : ticket
  })
  return node(id, {
    holds: tray({ tokens, perRow: TICKETS, rows: 1, isLarge: true }),
    tone: left > (ticketsLeftAt(props, DATABASE) ?? left) ? 'warning' : 'calm',
    labelsAt: id === DATABASE && hasReplica(props.variant) && !props.isTall ? 'above' : 'below',
  })
}

function totals({ folded: { served, failed }, lang }: Props): Part {
  const figures = [
    figure('served', {
      value: String(served),
      name: TEXTS.served(served)[lang],
      longestName: TEXTS.served(2)[lang],
      tone: 'good',
      align: 'middle',
    }),
    figure('failed', {
      value: String(failed),
      name: TEXTS.failed[lang],
      tone: failed > 0 ? 'bad' : undefined,
      align: 'middle',
    }),
  ]
  return row(figures, { gap: 'group' })
}

function links(props: Props & Form): Link[] {
  const { topology, faultTags } = props
  const removed = removedServers(props)
  return topology.links.map(({ a, b }): Link => {
    if (a === BALANCER) return { a, b, look: removed.includes(b) ? 'unused' : undefined }
    const hasNote = removed.includes(a) || faultTags.ofNode(a).length > 0
    // In a tall picture, a server's note is between it and the database.
    return { a, b, from: props.isTall && hasNote && a !== CLIENT && a !== DATABASE ? `labelled-${a}` : a }
  })
}

function lookOf({ message }: Flight<PrimerTrace>): MessageLook {
  if (message.type === 'update' || message.type === 'updated') return { isMinor: message.type === 'updated' }
  const { ticket } = stockIn(message)
  return ticket === undefined ? { key: keyOf(jobOf(message)) } : ticketToken(ticket)
}

function scene(props: Props & Form): Scene<PrimerTrace> {
  const { settings, variant } = props
  const stores = [store(props, DATABASE), hasReplica(variant) && store(props, REPLICA)]
  const content = flow([
    client(props),
    hasBalancer(variant) && node(BALANCER),
    fan(serversOf(settings, variant).map((id) => server(props, id))),
    hasDatabase(variant) && fan(stores, { gap: 'link' }),
  ])
  return {
    content: hasBalancer(variant) ? content : column([centred(padded(content)), optional(totals(props))]),
    links: links(props),
    message: lookOf,
    prefersTall: true,
  }
}

function describe(props: Props): string {
  const { folded, settings, variant, snapshot, lang, nameOf } = props
  const servers = serversOf(settings, variant).map((id) => {
    const waiting = TEXTS.waiting(loadOf(folded.jobs, id).queue.length)
    const state = snapshot.nodes[id]?.status === 'crashed' ? TEXTS.crashed : waiting
    return `${nameOf(id)}, ${(removedServers(props).includes(id) ? TEXTS.removed : state)[lang]}`
  })
  const stores = [DATABASE, REPLICA].flatMap((id) => {
    const left = ticketsLeftAt(props, id)
    return left === undefined ? [] : `${nameOf(id)}, ${TEXTS.ticketsLeft(left)[lang]}`
  })
  return `${[...servers, ...stores, TEXTS.totals(folded.served, folded.failed)[lang]].join('. ')}.`
}

function readings({ folded }: Props): Reading[] {
  return [failedRequests(folded.failed)]
}

export const picture: Picture<Activity, PrimerSettings, PrimerTrace> = {
  fold: (settings, variant) => activityFold(serversOf(settings, variant)),
  scene,
  describe,
  readings,
}
