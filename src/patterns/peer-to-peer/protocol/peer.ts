// A peer. In each round it calls one random neighbour to push its update, pull the neighbour's, or both. The rules are
// from Demers et al., "Epidemic Algorithms for Replicated Database Maintenance", PODC 1987: anti-entropy (section 1.3),
// or, with `keepTelling` off, rumour mongering with feedback and a counter (section 1.4). When flooding, a peer forwards
// a new update to all its neighbours, once.
// Simplified: all rounds start together, so that they can be counted. There is a single value, whereas databases compare
// all their data. A peer that has nothing newer does not reply to a pull.

import { SYNC } from '../../../pattern-parts/node/effects.ts'
import { type HandlerResult, reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import type { Received, Signal } from '../../../sim/node.ts'
import type { GossipSettings } from '../parameters.ts'
import { neighboursOf } from './neighbours.ts'
import { type Message, send, startTimer, type Timer, UPDATE_KEY, updateRecords } from './trace.ts'
import { isNewer, NO_UPDATE, type Update } from './update.ts'

interface Peer extends Update {
  readonly id: string
  readonly settings: GossipSettings
  readonly variant: string
  readonly neighbours: readonly string[]
  /** True for the node that publishes the first update. */
  readonly isOrigin: boolean
  /** The node that sent the update, or '' if this node published it or read it from disk. */
  readonly from: string
  /** How many times it has pushed this update to a node that already had it. */
  readonly redundantPushes: number
}

export const peerFields = shownFields(({ news, by, from }: Peer) => ({ news, by, from }))

type PeerEvent = Received<Message> | Timer | Signal<'tell'>

const sendUpdate = (to: string | readonly string[], type: Message['type'], { news, by }: Update) =>
  send(to, { type, news, by })

const isRumourMongering = ({ settings, variant }: Peer) => variant === 'push' && !settings.keepTelling

const hasStopped = (peer: Peer) => isRumourMongering(peer) && peer.redundantPushes >= peer.settings.stopAfter

function gossip(peer: Peer, { random }: Signal<'round'>): HandlerResult<Peer> {
  const { variant, neighbours, settings, news } = peer
  const nextRound = startTimer(settings.interval, 'round')
  const neighbour = neighbours[random % neighbours.length]
  if (!neighbour || (variant === 'push' && (news === 0 || hasStopped(peer)))) return { effects: [nextRound] }
  const type = variant === 'push' ? 'news' : variant === 'pull' ? 'ask' : 'exchange'
  return { effects: [nextRound, sendUpdate(neighbour, type, peer)] }
}

/** Syncs the update to disk before forwarding it, so that a crash cannot erase it. */
function store({ variant, neighbours }: Peer, { news, by }: Update, from: string): HandlerResult<Peer> {
  const others = neighbours.filter((neighbour) => neighbour !== from)
  const forward = variant === 'flooding' ? [sendUpdate(others, 'news', { news, by })] : []
  return {
    update: { news, by, from, redundantPushes: 0 },
    effects: [updateRecords.write(UPDATE_KEY, { news, by }), SYNC, ...forward],
  }
}

const publish = (peer: Peer) => store(peer, { news: peer.news + 1, by: peer.id }, '')

const storeIfNewer = (peer: Peer, { message, from }: Received<Message>) =>
  isNewer(message, peer) ? store(peer, message, from) : {}

const replyIfNewer = (peer: Peer, { message, from }: Received<Message>) =>
  isNewer(peer, message) ? { effects: [sendUpdate(from, 'answer', peer)] } : {}

export const peerMachine = reducerMachine<Peer, PeerEvent, GossipSettings>({
  id: 'peer',
  start: ({ id, settings, variant, nodes, disk }) => {
    const neighbours = neighboursOf(id, nodes, settings.neighbours)
    const saved = updateRecords.read(UPDATE_KEY, disk[UPDATE_KEY]) ?? NO_UPDATE
    return { id, settings, variant, neighbours, isOrigin: id === nodes[0]?.id, ...saved, from: '', redundantPushes: 0 }
  },
  onStart: ({ settings, variant, isOrigin }) => [
    ...(isOrigin ? [startTimer(settings.interval / 2, 'first')] : []),
    ...(variant === 'flooding' ? [] : [startTimer(settings.interval, 'round')]),
  ],
  on: {
    first: (peer) => (peer.news === 0 ? publish(peer) : {}),
    tell: publish,
    round: gossip,
    news: (peer, event) =>
      isRumourMongering(peer) && !isNewer(event.message, peer)
        ? { effects: [sendUpdate(event.from, 'known', event.message)] }
        : storeIfNewer(peer, event),
    ask: replyIfNewer,
    exchange: (peer, event) => (isNewer(event.message, peer) ? storeIfNewer : replyIfNewer)(peer, event),
    answer: storeIfNewer,
    known: (peer, { message }) =>
      isNewer(peer, message) ? {} : { update: { redundantPushes: peer.redundantPushes + 1 } },
  },
  states: {
    unaware: { guard: 'hasNoUpdate', when: ({ news }) => news === 0 },
    informed: { guard: 'isSpreading', when: (peer) => peer.news > 0 && !hasStopped(peer) },
    tired: { guard: 'hasStopped', when: (peer) => peer.news > 0 && hasStopped(peer) },
  },
})
