// The monitor's failure detector. It declares a server dead after a silence whose length depends on the variant:
// - `fixed`: the `timeout` parameter.
// - `phiAccrual`: a timeout learned for each server (phi.ts). As in Akka, a silence that exceeded it is not learned from.
// - `swim`: the monitor pings each server, and has others probe one that does not respond. A server with no ack by the end of
//   the period is suspected, and is declared dead unless it responds in time (Das, Gupta and Motivala 2002, §3.1, §4.2).
// Simplified: in real SWIM every node probes one peer per period, and suspicions are piggybacked on the pings with incarnation
// numbers. Here only the monitor probes, it pings every server in each period, and an ack to a later ping clears a suspicion.

import { mapValues, withKey } from '../../../pattern-parts/node/records.ts'
import { type HandlerResult, reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import type { Received, Signal } from '../../../sim/node.ts'
import { between } from '../../../sim/random.ts'
import type { HeartbeatSettings } from '../parameters.ts'
import type { Ack, Heartbeat } from './messages.ts'
import { firstIntervals, statisticsOf, timeoutAtThreshold, withInterval } from './phi.ts'
import { type DetectorTimer, send, startTimer } from './trace.ts'

/** How often the monitor checks for expired timeouts. Akka and Cassandra check once per second. */
export const CHECK_INTERVAL_MS = 100

/** The number of servers asked to probe indirectly, which is k in the SWIM paper. */
const INDIRECT_PROBES = 2

/** Times are in ms, on the monitor's monotonic clock. */
interface Peer {
  /** When the current silence began. In SWIM it is when the suspicion began, or null if there is none. */
  readonly since: number | null
  readonly timeoutMs: number
  readonly isDead: boolean
  /** The gaps between its heartbeats, or null before the first heartbeat. */
  readonly intervals: readonly number[] | null
  /** SWIM: the earliest period whose acks count, and whether one has arrived. */
  readonly round: number
  readonly hasAcked: boolean
}

type Peers = Readonly<Record<string, Peer>>

interface Detector {
  readonly settings: HeartbeatSettings
  readonly variant: string
  readonly peers: Peers
  readonly checkedAt: number
  /** When the monitor last noticed that it had been paused. */
  readonly resumedAt: number | null
  readonly round: number
}

type Result = HandlerResult<Detector>

const updateAll = (peers: Peers, change: (peer: Peer) => Partial<Peer>): Peers =>
  mapValues(peers, (peer) => ({ ...peer, ...change(peer) }))

function timeoutFor(
  { variant, settings }: Pick<Detector, 'variant' | 'settings'>,
  intervals: Peer['intervals'],
): number {
  const { timeout, suspicion, interval, pause, threshold } = settings
  if (variant !== 'phiAccrual') return variant === 'swim' ? suspicion : timeout
  const { mean, deviation } = statisticsOf(intervals ?? firstIntervals(interval))
  return timeoutAtThreshold({ mean: mean + pause, deviation }, threshold)
}

function onHeartbeat(detector: Detector, { from, elapsed }: Received<Heartbeat>): Result {
  const { peers, settings, resumedAt } = detector
  const peer = peers[from]
  if (!peer) return {}
  const silence = elapsed - (peer.since ?? 0)
  // Heartbeats that queued up while the monitor was paused are all handled in one instant, so their gaps mean nothing.
  const isOutlier = peer.isDead || silence >= peer.timeoutMs || elapsed === resumedAt
  const learned = peer.intervals && (isOutlier ? peer.intervals : withInterval(peer.intervals, silence))
  const intervals = learned ?? firstIntervals(settings.interval)
  const timeoutMs = timeoutFor(detector, intervals)
  return { update: { peers: withKey(peers, from, { ...peer, since: elapsed, isDead: false, intervals, timeoutMs }) } }
}

function checkTimeouts({ peers, settings, checkedAt }: Detector, { elapsed }: Signal<'look'>): Result {
  // A late check means that the monitor itself was paused, and that time does not count as silence. Cassandra's
  // FailureDetector likewise marks no node down after a local pause.
  const pausedMs = settings.doubtsItself ? Math.max(0, elapsed - checkedAt - CHECK_INTERVAL_MS) : 0
  const checked = updateAll(peers, ({ since, timeoutMs, isDead }) => {
    if (since === null) return {}
    const from = Math.min(elapsed, since + pausedMs)
    return { since: from, isDead: isDead || elapsed - from >= timeoutMs }
  })
  return {
    update: { peers: checked, checkedAt: elapsed, ...(pausedMs >= CHECK_INTERVAL_MS && { resumedAt: elapsed }) },
    effects: [startTimer(CHECK_INTERVAL_MS, 'look')],
  }
}

/** Suspects the servers that sent no ack in the last period, and pings every server again. */
function startPeriod({ peers, round, settings }: Detector, { elapsed }: Signal<'ask'>): Result {
  const next = round + 1
  const updated = updateAll(peers, ({ hasAcked, since, round: earliest }) =>
    hasAcked || round === 0
      ? { hasAcked: false, round: next }
      : { since: since ?? elapsed, round: since === null ? next : earliest },
  )
  return {
    update: { peers: updated, round: next },
    effects: [
      send(Object.keys(peers), { type: 'ping', round: next }),
      startTimer(settings.answerTimeout, 'askOthers'),
      startTimer(settings.interval, 'ask'),
    ],
  }
}

function probeIndirectly({ peers, round, settings }: Detector, { random }: Signal<'askOthers'>): Result {
  if (!settings.othersAsk) return {}
  const silent = Object.keys(peers).filter((id) => !peers[id]?.hasAcked)
  return {
    effects: silent.flatMap((about) => {
      const trusted = Object.keys(peers).filter((id) => id !== about && peers[id]?.since === null)
      const first = between(random, 0, trusted.length - 1)
      const relays = [...trusted.slice(first), ...trusted.slice(0, first)].slice(0, INDIRECT_PROBES)
      return relays.length > 0 ? [send(relays, { type: 'pingReq', about, round })] : []
    }),
  }
}

function onAck({ peers }: Detector, { message: { about, round } }: Received<Ack>): Result {
  const peer = peers[about]
  if (!peer || round < peer.round) return {}
  return { update: { peers: withKey(peers, about, { ...peer, hasAcked: true, since: null, isDead: false }) } }
}

const declaredDead = ({ peers }: Detector) => Object.keys(peers).filter((id) => peers[id]?.isDead)

export const detectorMachine = reducerMachine<Detector, Received<Heartbeat | Ack> | DetectorTimer, HeartbeatSettings>({
  id: 'watcher',
  start: ({ id, nodes, settings, variant }) => {
    // The timeouts run from the start, so a server that crashes before its first heartbeat is detected too (Akka Cluster's
    // ExpectedFirstHeartbeat).
    const peer: Peer = {
      since: variant === 'swim' ? null : 0,
      timeoutMs: timeoutFor({ settings, variant }, null),
      isDead: false,
      intervals: null,
      round: 0,
      hasAcked: false,
    }
    const peers = Object.fromEntries(nodes.flatMap((node) => (node.id === id ? [] : [[node.id, peer] as const])))
    return { settings, variant, peers, checkedAt: 0, resumedAt: null, round: 0 }
  },
  onStart: ({ variant }) => [startTimer(0, 'begin'), ...(variant === 'swim' ? [startTimer(0, 'ask')] : [])],
  on: {
    begin: ({ peers }, { elapsed }) => ({
      update: {
        checkedAt: elapsed,
        peers: updateAll(peers, ({ since }) => ({ since: since === null ? null : elapsed })),
      },
      effects: [startTimer(CHECK_INTERVAL_MS, 'look')],
    }),
    heartbeat: onHeartbeat,
    look: checkTimeouts,
    ask: startPeriod,
    askOthers: probeIndirectly,
    ack: onAck,
  },
  states: {
    trusting: { guard: 'noneDeclaredDead', when: (detector) => declaredDead(detector).length === 0 },
    accusing: { guard: 'someDeclaredDead', when: (detector) => declaredDead(detector).length > 0 },
  },
})

/** Every list but `dead` has one item per server. */
export const detectorFields = shownFields((detector: Detector) => {
  const peers = Object.values(detector.peers)
  return {
    dead: declaredDead(detector),
    since: peers.map(({ since }) => since && Math.round(since)),
    patience: peers.map(({ timeoutMs }) => Math.round(timeoutMs)),
    ...(detector.variant === 'phiAccrual' && {
      deviation: peers.map(({ intervals }) => Math.round(statisticsOf(intervals ?? firstIntervals(1000)).deviation)),
    }),
  }
})
