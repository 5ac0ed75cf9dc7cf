// A write is a coloured cell. It rides from the client into the leader's log, and from there along the arcs into the
// followers' logs. A read brings back the last colour of the log that it was sent to.
import {
  column,
  countReading,
  type Form,
  figure,
  flow,
  inRoomOf,
  type Link,
  type MessageLook,
  node,
  type Part,
  type Picture,
  type Reading,
  type Remark,
  type Scene,
  shownIf,
  toneColour,
  withRoomForArcs,
} from '../../../drawing/kit.ts'
import { idsOf } from '../../../pattern-parts/topologies.ts'
import type { Flight } from '../../../sim/replay/runSnapshot.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { pluralize } from '../../../text/pluralize.ts'
import { roles } from '../content/roles.ts'
import type { ReplicationSettings } from '../parameters.ts'
import type { ReplicationTrace } from '../protocol/trace.ts'
import { client, describeClient } from './client.ts'
import { countWrites, replicaOf } from './history.ts'
import { alignedLogs, cellAt } from './logs.ts'
import { type Folded, type Props, pictureFold, writeToken } from './writes.ts'

const TEXTS = {
  crashed: { en: 'crashed', fr: 'en panne' },
  oldLeader: { en: 'old leader', fr: 'ancien leader' },
  fallback: { en: 'async fallback', fr: 'repli asynchrone' },
  failover: { en: 'failover', fr: 'failover' },
  behind: (count: number): LocalizedText => ({ en: `${count} behind`, fr: `${count} de retard` }),
  lost: (count: number): LocalizedText => ({
    en: pluralize('en', count, 'lost write', 'lost writes'),
    fr: pluralize('fr', count, 'écriture perdue', 'écritures perdues'),
  }),
}

/** A greater lag may be folded away in the logs, so it is also written. */
const MAX_DRAWN_LAG = 3
/** A message shows only its last writes. */
const MAX_CARGO = 3

/** An old leader leads in its own eyes until it hears of the new epoch. */
const isLeading = ({ snapshot }: Props, id: string) => ['leader', 'alone'].includes(snapshot.nodes[id]?.state ?? '')

function serverNote(props: Props, id: string): Remark | undefined {
  const { snapshot, folded, lang } = props
  const { history } = folded
  if (isLeading(props, id) && id !== history.leader) return { text: TEXTS.oldLeader[lang], tone: 'warning' }
  if (snapshot.nodes[id]?.state === 'alone') return { text: TEXTS.fallback[lang], tone: 'warning' }
  const lag = countWrites(history, history.leader) - countWrites(history, id)
  return lag > MAX_DRAWN_LAG ? { text: TEXTS.behind(lag)[lang], tone: 'warning' } : undefined
}

/** The first leader stands in the middle, so that its arcs to the followers part at once. */
function servers(props: Props & Form): Part {
  const { topology } = props
  const followers = idsOf(topology.nodes, 'server').filter((id) => id !== 'leader')
  const ids = followers.toSpliced(Math.floor(followers.length / 2), 0, 'leader')
  const logOf = alignedLogs(props, ids)
  const nodes = ids.map((id) =>
    node(id, {
      holds: logOf(id),
      isFlat: !props.isTall,
      isLeader: isLeading(props, id),
      note: serverNote(props, id),
      labelsAt: 'below',
    }),
  )
  return column(nodes, { gap: 'group' })
}

function monitor({ snapshot, lang }: Props): Part {
  const isChoosing = snapshot.nodes.monitor?.state === 'choosing'
  return node('monitor', { note: isChoosing && { text: TEXTS.failover[lang], tone: 'trying' }, labelsAt: 'below' })
}

const hasFailedOver = ({ folded: { history } }: Props) => replicaOf(history, history.leader).term > 1

/** Counts the holes in the leader's log, including those that have scrolled away. */
function loss(props: Props): Part {
  const { size } = props.folded.history.lost
  const total = (count: number) =>
    figure('loss', {
      value: String(count),
      name: TEXTS.lost(count)[props.lang],
      tone: count > 0 ? 'bad' : 'good',
      align: 'middle',
    })
  return shownIf(size > 0 || hasFailedOver(props), inRoomOf(total(2), total(size)))
}

const arcScaleOf = ({ isTall }: Form) => (isTall ? 1 : 3)

/** Only the leader's links stay in view, and the client's. */
function links(props: Props & Form): Link[] {
  const { leader } = props.folded.history
  return props.topology.links.flatMap(({ a, b }): Link | [] => {
    if (a === 'client') return b === 'monitor' ? [] : { a, b }
    const look = a === leader || b === leader ? undefined : 'onDemand'
    return b === 'monitor' ? { a, b, look } : { a, b, look, isArc: true, arcSide: 'right', arcScale: arcScaleOf(props) }
  })
}

/** The monitor's heartbeats to the followers are left out, since only the leader's silence starts a failover. */
function heartbeatLook({ folded }: Props, server: string): MessageLook | null {
  return server === folded.history.leader ? { isMinor: true, isFaded: true, colour: toneColour('neutral') } : null
}

const callKey = (call: number) => `call ${call}`

function messageLook(props: Props, { message, from, to }: Flight<ReplicationTrace>): MessageLook | null {
  switch (message.type) {
    case 'put':
      return writeToken(props, to, message.call, message)
    case 'append': {
      const writes = message.holds.filter((entry) => entry !== null).slice(-MAX_CARGO)
      const cargo = writes.map((entry) => writeToken(props, to, entry.call, entry))
      return cargo[0] ? { ...cargo[0], cargo } : { isMinor: true, colour: toneColour('neutral') }
    }
    case 'get':
      return { key: callKey(message.call), isHollow: true, colour: toneColour('neutral') }
    case 'found': {
      const { call, value } = message
      const read = props.folded.operations.recent.find(({ id }) => id === call)
      return writeToken(props, to, call, { key: read?.key ?? 'x', value })
    }
    case 'saved':
      return { key: callKey(message.call), shape: 'tick' }
    case 'ack':
      // An asynchronous leader does not wait for it.
      return message.success ? { shape: 'tick', isMinor: props.variant === 'async' } : { shape: 'error', isMinor: true }
    case 'resume':
      return { isMinor: true, isHollow: true, colour: toneColour('neutral') }
    case 'news': {
      const isPromotion = message.leader === to && message.term > 1 && !isLeading(props, to)
      return isPromotion ? { shape: 'command', colour: toneColour('leading') } : heartbeatLook(props, to)
    }
    case 'survey':
    case 'position':
      return { colour: toneColour('neutral') }
    case 'alive':
      return heartbeatLook(props, from)
    default:
      return {}
  }
}

function arrange(props: Props & Form): Part {
  const parts = [loss(props), client(props), !props.hidden.includes('monitor') && monitor(props)]
  // Aligned at their ends, so that the monitor's links clear the client.
  const side = column(parts, { gap: 'apart', anchor: 1, align: 'end' })
  return flow([side, withRoomForArcs(servers(props), arcScaleOf(props))])
}

function scene(props: Props & Form): Scene<ReplicationTrace> {
  return {
    content: arrange(props),
    links: links(props),
    message: (flight) => messageLook(props, flight),
    neverTurns: true,
  }
}

function describeServer(props: Props, id: string): string {
  const { snapshot, folded, lang, nameOf } = props
  const { state = '', status } = snapshot.nodes[id] ?? {}
  const role = status === 'crashed' ? TEXTS.crashed : roles.server.states[state]?.title
  const length = countWrites(folded.history, id)
  const writes = [2, 1, 0].map((back) => cellAt(props, id, length - back)?.detail)
  const lag = countWrites(folded.history, folded.history.leader) - length
  return [nameOf(id), role?.[lang], lag > 0 && TEXTS.behind(lag)[lang], ...writes].filter(Boolean).join(', ')
}

function describe(props: Props): string {
  const { size } = props.folded.history.lost
  const described = idsOf(props.topology.nodes, 'server').map((id) => describeServer(props, id))
  const lost = size > 0 || hasFailedOver(props) ? [`${size} ${TEXTS.lost(size)[props.lang]}`] : []
  return `${[describeClient(props), ...described, ...lost].join('. ')}.`
}

function readings({ folded }: Props): Reading[] {
  return [
    countReading(folded.history.lost.size, {
      en: ['acknowledged write is lost', 'acknowledged writes are lost'],
      fr: ['écriture acquittée est perdue', 'écritures acquittées sont perdues'],
    }),
  ]
}

export const picture: Picture<Folded, ReplicationSettings, ReplicationTrace> = {
  fold: () => pictureFold,
  scene,
  describe,
  readings,
}
