// Requests fan out from the load balancer, wait in a server's queue and occupy one of its workers. The band behind a
// link is that server's share of the traffic, and one request at a time has its own colour, so that it can be followed.
import {
  column,
  failedRequests,
  fan,
  figure,
  flow,
  introduction,
  type Link,
  label,
  named,
  node,
  note,
  type Part,
  type Picture,
  padded,
  pool,
  queue,
  type Reading,
  readoutOf,
  recent,
  row,
  type Scene,
  type SceneProps,
  seriesColour,
  shownIf,
  type Token,
  toneColour,
  waitingRequests,
  withFigures,
} from '../../../drawing/kit.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { balancer as balancerRole } from '../content/roles.ts'
import type { LoadBalancingSettings } from '../parameters.ts'
import { balancersOf } from '../protocol/failover.ts'
import { balancerFields } from '../protocol/routing.ts'
import { hasDatabase, serversOf } from '../protocol/servers.ts'
import type { LoadBalancingTrace } from '../protocol/trace.ts'
import { type CheckResult, shareOf } from './activity.ts'
import { countWaiting, type Job, keyOf, type Load, loadFold } from './load.ts'

type Props = SceneProps<Load, LoadBalancingSettings, LoadBalancingTrace>

const TEXTS = {
  failed: { en: 'failed', fr: 'en échec' },
  queued: { en: 'queued', fr: 'en file' },
  shares: { en: 'Share of the last 100 requests', fr: 'Part des 100 dernières requêtes' },
  share: { en: 'of requests', fr: 'des requêtes' },
  checks: { en: 'health checks', fr: 'health checks' },
  followed: { en: 'one request', fr: 'une requête' },
  removed: { en: 'removed', fr: 'retiré' },
  percent: (value: number): LocalizedText => ({ en: `${value}%`, fr: `${value}\u202f%` }),
  waiting: (count: number): LocalizedText => ({ en: `${count} queued`, fr: `${count} en file` }),
}

const FOLLOWED_COLOUR = seriesColour(4)
/** With more servers, each takes less room. */
const ROOMY_SERVERS = 4

const CHECKS: Readonly<Record<CheckResult, Pick<Token, 'shape' | 'colour'> & { readonly title: LocalizedText }>> = {
  passed: { shape: 'tick', title: { en: 'Health check passed', fr: 'Health check réussi' } },
  slow: {
    shape: 'tick',
    colour: toneColour('neutral'),
    title: { en: 'Health check passed slowly', fr: 'Health check lent, mais réussi' },
  },
  failed: { shape: 'cross', title: { en: 'Health check failed', fr: 'Health check en échec' } },
}

/** The servers that get no requests. In panic mode, an unhealthy server still gets them. */
function removedServers({ snapshot, folded }: Props): readonly string[] {
  const active = snapshot.nodes[folded.activity.balancer]
  return active?.state === 'panicking' ? [] : (balancerFields.of(active).down ?? [])
}

/** A removed server has no share, and the requests that it used to get no longer count. */
function currentShare(props: Props, id: string): number {
  const { activity } = props.folded
  const removed = removedServers(props)
  const requests = activity.requests.filter(({ server }) => server === null || !removed.includes(server))
  return shareOf({ requests }, id)
}

const waitingAt = ({ folded }: Props, id: string) =>
  (folded.servers[id]?.jobs ?? []).filter(({ worker }) => worker === null)

const isFollowed = ({ folded }: Props, key: string) => key === `call ${folded.followed}`

const tokenOf = (props: Props, { key, isCheck, query }: Job): Token => ({
  key,
  colour: isFollowed(props, key) ? FOLLOWED_COLOUR : undefined,
  shape: isCheck ? 'probe' : 'request',
  isHollow: query !== null,
})

/** A server's share of the requests, above its latest health checks. Those of the last server say what they are. */
function shareAndChecks(props: Props, id: string, isLast: boolean): Part {
  const { folded, settings, lang } = props
  const { results = [], round = 0, sentAt = null } = folded.activity.checks[id] ?? {}
  const firstRound = round - results.length + (sentAt === null ? 1 : 0)
  const tokens = results.map((result, index) => {
    const { title, ...look } = CHECKS[result]
    return { ...look, key: `result ${id} ${firstRound + index}`, detail: title[lang] }
  })
  // A link to the database starts after the names, so they must then stay.
  const withName = (part: Part, name: LocalizedText, sinceUs: number) =>
    row([part, isLast && (hasDatabase(settings) ? note(name[lang]) : introduction(name[lang], sinceUs))], {
      anchor: 0,
      gap: 'text',
    })
  const percent = TEXTS.percent(currentShare(props, id))[lang]
  const share = withName(
    (settings.servers <= ROOMY_SERVERS ? label : note)(percent, { longest: '100%', detail: TEXTS.shares[lang] }),
    TEXTS.share,
    0,
  )
  const checks = withName(recent({ tokens, length: 3 }), TEXTS.checks, settings.checkInterval * US_PER_MS)
  return column(
    [
      named(`share-${id}`, readoutOf(id, share)),
      named('checks', named(`checks-${id}`, shownIf(tokens.length > 0, checks))),
    ],
    { gap: 'text' },
  )
}

function server(props: Props, id: string, number: number): Part {
  const { folded, settings, lang } = props
  const workers: Token[] = []
  for (const job of folded.servers[id]?.jobs ?? []) if (job.worker !== null) workers[job.worker] = tokenOf(props, job)
  const waiting = waitingAt(props, id).map((job) => tokenOf(props, job))
  const detail = TEXTS.waiting(waiting.length)[lang]
  const isRoomy = settings.servers <= ROOMY_SERVERS
  const body = node(id, {
    shortName: String(number),
    note: removedServers(props).includes(id) && { text: TEXTS.removed[lang] },
    // Only a queue is worth noticing. Workers are often all busy for a moment.
    tone: waiting.length > 1 ? 'warning' : 'calm',
    labelsAt: isRoomy ? 'below' : 'after',
    whenLow: { labelsAt: 'after', noteWidth: isRoomy ? 80 : 60, isFlat: !isRoomy },
    holds: pool({ tokens: workers, capacity: settings.workers, ...(isRoomy ? { perRow: 4 } : { maxSlots: 4 }) }),
    inlet: queue({ tokens: waiting, capacity: Math.max(5, settings.queue), detail }),
  })
  return named(
    `column-${id}`,
    flow([body, readoutOf(folded.activity.balancer, shareAndChecks(props, id, number === settings.servers))], {
      anchor: 0,
      gap: 'box',
    }),
  )
}

function balancer({ snapshot, lang, settings }: Props, id: string, index: number): Part {
  const state = snapshot.nodes[id]?.state ?? ''
  const { title, tone } = balancerRole.states[state] ?? {}
  const labelsAt = settings.standby && index === 0 ? 'opposite' : 'aside'
  return node(id, { labelsAt, note: state !== 'serving' && title && { text: title[lang], tone } })
}

function figures({ folded, lang }: Props): Part {
  const { failures } = folded.activity
  const waiting = countWaiting(folded)
  const tone = waiting > 1 ? 'warning' : undefined
  return row(
    [
      figure('waiting', {
        value: String(waiting),
        name: TEXTS.queued[lang],
        tone,
        longest: '000',
        history: folded.waitingHistory,
      }),
      figure('failures', { value: String(failures), name: TEXTS.failed[lang], tone: failures > 0 ? 'bad' : undefined }),
    ],
    { gap: 'group' },
  )
}

function links(props: Props): Link[] {
  const { topology, snapshot, folded, settings } = props
  const removed = removedServers(props)
  return topology.links.map(({ a, b }) => {
    // These links start beyond a server's labels.
    if (b === 'db') return { a, b, from: `column-${a}` }
    if (!serversOf(settings).includes(b)) return { a, b }
    if (a !== folded.activity.balancer) return { a, b, look: 'onDemand' }
    if (snapshot.nodes[a]?.status === 'crashed') return { a, b }
    return removed.includes(b) ? { a, b, look: 'unused' } : { a, b, share: currentShare(props, b) / 100 }
  })
}

function scene(props: Props): Scene<LoadBalancingTrace> {
  const { settings, lang } = props
  const balancers = balancersOf(settings).map((id, index) => balancer(props, id, index))
  const servers = serversOf(settings).map((id, index) => server(props, id, index + 1))
  const entrance = flow([node('client', { labelsAt: 'aside' }), fan(balancers, { gap: 'link' })])
  return {
    content: flow([
      withFigures(entrance, figures(props)),
      padded(fan(servers)),
      hasDatabase(settings) && node('db', { labelsAt: 'aside', whenLow: { labelsAt: 'after' } }),
    ]),
    links: links(props),
    message: ({ message, from, to }) => {
      if (from === 'db' || to === 'db' || message.type === 'advert') return { isMinor: true }
      const key = keyOf(message, message.type === 'check' ? to : from)
      if (key.startsWith('check')) return { key, isMinor: true }
      if (!isFollowed(props, key) || message.type === 'error') return { key }
      return {
        key,
        colour: FOLLOWED_COLOUR,
        isName: true,
        label: message.type === 'request' ? TEXTS.followed[lang] : undefined,
      }
    },
  }
}

function describe(props: Props): string {
  const { folded, settings, lang, nameOf } = props
  const servers = serversOf(settings).map((id) => {
    const state = removedServers(props).includes(id) ? TEXTS.removed : TEXTS.waiting(waitingAt(props, id).length)
    return `${nameOf(id)} ${TEXTS.percent(currentShare(props, id))[lang]} (${state[lang]})`
  })
  return `${TEXTS.shares[lang]}. ${servers.join(', ')}. ${folded.activity.failures} ${TEXTS.failed[lang]}.`
}

function readings({ folded }: Props): Reading[] {
  return [failedRequests(folded.activity.failures), waitingRequests(countWaiting(folded))]
}

export const picture: Picture<Load, LoadBalancingSettings, LoadBalancingTrace> = {
  fold: (settings) => loadFold(serversOf(settings)),
  scene,
  describe,
  readings,
}
