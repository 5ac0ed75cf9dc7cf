// The monitor's failure detector. It declares a server dead (peerMachine.ts) after a silence that depends on the variant:
// - `fixed`: the `timeout` parameter.
// - `phiAccrual`: a timeout learned for each server (phi.ts). As in Akka, a silence that exceeded it is not learned from.
// - `swim`: the monitor pings each server, and has others probe one that does not respond. A server with no ack by the end of
//   the period is suspected, and is declared dead unless it responds in time (Das, Gupta and Motivala 2002, §3.1, §4.2).
// Simplified: in real SWIM every node probes one peer per period, and suspicions are piggybacked on the pings with incarnation
// numbers. Here only the monitor probes, it pings every server in each period, and an ack to a later ping clears a suspicion.

import type { Effect } from '../../../pattern-parts/node/effects.ts'
import type { StateOf } from '../../../pattern-parts/node/instances.ts'
import { mapValues, withKey } from '../../../pattern-parts/node/records.ts'
import { type HandlerResult, reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import type { Received, Signal } from '../../../sim/node.ts'
import { between } from '../../../sim/random.ts'
import type { HeartbeatSettings } from '../parameters.ts'
import type { Ack, Heartbeat } from './messages.ts'
import { peerChart, type peerMachine, type Silence } from './peerMachine.ts'
import { firstIntervals, statisticsOf, timeoutAtThreshold, withInterval } from './phi.ts'
import { type DetectorTimer, send, startTimer } from './trace.ts'

/** How often the monitor checks for expired timeouts. Akka and Cassandra check once per second. */
export const CHECK_INTERVAL_MS = 100

/** The number of servers asked to probe indirectly, which is k in the SWIM paper. */
const INDIRECT_PROBES = 2

interface Peer extends Silence {
  readonly state: StateOf<typeof peerMachine>
  /** The gaps between its heartbeats, or null before the first heartbeat. */
  readonly intervals: readonly number[] | null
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
  const isOutlier = peer.state === 'dead' || silence >= peer.timeoutMs || elapsed === resumedAt
  const learned = peer.intervals && (isOutlier ? peer.intervals : withInterval(peer.intervals, silence))
  const intervals = learned ?? firstIntervals(settings.interval)
  const timeoutMs = timeoutFor(detector, intervals)
  const { state, records } = peerChart.step(from, peer.state, peer, { type: 'heartbeat' })
  const heard = { ...peer, state, since: elapsed, intervals, timeoutMs }
  return { update: { peers: withKey(peers, from, heard) }, effects: records }
}

function checkTimeouts({ peers, settings, checkedAt }: Detector, { elapsed }: Signal<'look'>): Result {
  // A late check means that the monitor itself was paused, and that time does not count as silence. Cassandra's
  // FailureDetector likewise marks no node down after a local pause.
  const pausedMs = settings.doubtsItself ? Math.max(0, elapsed - checkedAt - CHECK_INTERVAL_MS) : 0
  const effects = [startTimer(CHECK_INTERVAL_MS, 'look')]
  const checked = mapValues(peers, (before, id) => {
    if (before.since === null) return before
    const peer = pausedMs > 0 ? { ...before, since: Math.min(elapsed, before.since + pausedMs) } : before
    const { state, records } = peerChart.step(id, peer.state, peer, { type: 'check', elapsed })
    effects.push(...records)
    return state === peer.state ? peer : { ...peer, state }
  })
  return {
    update: { peers: checked, checkedAt: elapsed, ...(pausedMs >= CHECK_INTERVAL_MS && { resumedAt: elapsed }) },
    effects,
  }
}

/** Suspects the servers that sent no ack in the last period, and pings every server again. */
function startPeriod({ peers, round, settings }: Detector, { elapsed }: Signal<'ask'>): Result {
  const next = round + 1
  const effects: Effect[] = []
  const updated = mapValues(peers, (peer, id) => {
    if (round === 0) return { ...peer, round: next }
    const { state, records } = peerChart.step(id, peer.state, peer, { type: 'periodOver' })
    effects.push(...records)
    if (state === 'alive') return { ...peer, hasAcked: false, round: next }
    return state === peer.state ? peer : { ...peer, state, since: elapsed, round: next }
  })
  return {
    update: { peers: updated, round: next },
    effects: [
      ...effects,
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
      const trusted = Object.keys(peers).filter((id) => id !== about && peers[id]?.state === 'alive')
      const first = between(random, 0, trusted.length - 1)
      const relays = [...trusted.slice(first), ...trusted.slice(0, first)].slice(0, INDIRECT_PROBES)
      return relays.length > 0 ? [send(relays, { type: 'pingReq', about, round })] : []
    }),
  }
}

function onAck({ peers }: Detector, { message: { about, round } }: Received<Ack>): Result {
  const peer = peers[about]
  if (!peer) return {}
  const { state, records } = peerChart.step(about, peer.state, peer, { type: 'ack', round })
  if (records.length === 0) return {}
  return { update: { peers: withKey(peers, about, { ...peer, state, hasAcked: true, since: null }) }, effects: records }
}

const declaredDead = ({ peers }: Detector) => Object.keys(peers).filter((id) => peers[id]?.state === 'dead')

export const detectorMachine = reducerMachine<Detector, Received<Heartbeat | Ack> | DetectorTimer, HeartbeatSettings>({
  id: 'watcher',
  start: ({ id, nodes, settings, variant }) => {
    // The timeouts run from the start, so a server that crashes before its first heartbeat is detected too (Akka Cluster's
    // ExpectedFirstHeartbeat).
    const peer: Peer = {
      since: variant === 'swim' ? null : 0,
      timeoutMs: timeoutFor({ settings, variant }, null),
      state: 'alive',
      intervals: null,
      round: 0,
      hasAcked: false,
    }
    const peers = Object.fromEntries(nodes.flatMap((node) => (node.id === id ? [] : [[node.id, peer] as const])))
    return { settings, variant, peers, checkedAt: 0, resumedAt: null, round: 0 }
  },
  onStart: ({ variant, peers }) => [
    ...Object.keys(peers).map((id) => peerChart.start(id)),
    startTimer(0, 'begin'),
    ...(variant === 'swim' ? [startTimer(0, 'ask')] : []),
  ],
  on: {
    begin: ({ peers }, { elapsed }) => ({
      update: {
        checkedAt: elapsed,
        peers: mapValues(peers, (peer) => (peer.since === null ? peer : { ...peer, since: elapsed })),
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
