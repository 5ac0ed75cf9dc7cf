// The liveness monitor: once the faults end, every part of the network that has enough running nodes must elect a
// leader in time.
import { DISTURBED, HELD, type Monitor, NOT_EXERCISED } from '../../../sim/claim.ts'
import type { Faults } from '../../../sim/interventions/activeFaults.ts'
import {
  createDisturbanceTracker,
  type Disturbance,
  faultFreeSince,
  hasSeenFault,
  isFaultFree,
  UNDISTURBED,
} from '../../../sim/interventions/disturbance.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { ElectionSettings } from '../parameters.ts'
import { electionDeadlineMs, timingOf } from '../protocol/timing.ts'
import type { ElectionTrace } from '../protocol/trace.ts'
import { type Cluster, clusterFold, quorumOf, runningNodes } from './cluster.ts'

interface Liveness {
  readonly cluster: Cluster
  readonly disturbance: Disturbance
  /** Every side of the network that must have a leader has one. */
  readonly isSatisfied: boolean
  /** At least one side has a leader. */
  readonly hasAnyLeader: boolean
  /** When a node last became leader (µs). */
  readonly electedAt: number
  /** When the wait for a leader began (µs): the last disturbance, or the loss of an established leader. */
  readonly since: number
  readonly evidence: readonly number[]
}

// Elections are unaffected by client traffic, request errors, clock skew and duplicated messages.
const trackDisturbance = createDisturbanceTracker({
  harmless: ['traffic', 'fail', 'skew', 'duplicate'],
  observers: ['client'],
  ignoresObserverDelays: true,
})

export function aLeaderEmerges(settings: ElectionSettings, variant: string): Monitor<Liveness, ElectionTrace> {
  const boundUs = Math.round(electionDeadlineMs(settings, variant) * US_PER_MS)
  // A leader that is lost sooner than this was never established, so a cluster that keeps deposing its leaders misses the deadline.
  const establishedUs = 2 * timingOf(settings).electionMaxMs * US_PER_MS
  const leadership = (faults: Faults, cluster: Cluster) => {
    const sides = sidesOf(faults, cluster).map((side) => hasLeader(cluster, side, settings.nodes, variant))
    return { isSatisfied: !sides.includes(false), hasAnyLeader: sides.includes(true) }
  }
  return {
    start: {
      cluster: {},
      disturbance: UNDISTURBED,
      isSatisfied: false,
      hasAnyLeader: false,
      electedAt: Number.NEGATIVE_INFINITY,
      since: 0,
      evidence: [],
    },
    next: (state, event, id) => {
      const cluster = clusterFold.next(state.cluster, event, id)
      const disturbance = trackDisturbance(state.disturbance, event, id)
      if (cluster === state.cluster && disturbance === state.disturbance) return state
      const { faults, last } = disturbance
      const isUnchanged = cluster === state.cluster && faults === state.disturbance.faults
      const { isSatisfied, hasAnyLeader } = isUnchanged ? state : leadership(faults, cluster)
      const electedAt = event.type === 'node.state' && event.state === 'leader' ? event.t : state.electedAt
      const isEstablishedLost = state.isSatisfied && !isSatisfied && event.t - state.electedAt >= establishedUs
      const restartsWait = last !== state.disturbance.last || isEstablishedLost
      const [since, evidence] = restartsWait ? [event.t, [id]] : [state.since, state.evidence]
      return { cluster, disturbance, isSatisfied, hasAnyLeader, electedAt, since, evidence }
    },
    judge: ({ isSatisfied, hasAnyLeader, disturbance, cluster, since, evidence }) => {
      const { faults } = disturbance
      if (!isFaultFree(disturbance, ['crash', 'pause', 'partition']) || hasBridge(faults, cluster)) return DISTURBED
      if (isSatisfied) return hasAnyLeader ? HELD : hasSeenFault(disturbance) ? DISTURBED : NOT_EXERCISED
      return { verdict: 'pending', due: Math.max(since, faultFreeSince(disturbance)) + boundUs, evidence }
    },
  }
}

const sidesOf = ({ partition }: Faults, cluster: Cluster) => partition ?? [Object.keys(cluster)]

/** Returns the running nodes of a side of the network that must have a leader, but has none. */
export function findLeaderlessSide({ cluster, disturbance }: Liveness, nodes: number, variant: string): string[] {
  const side = sidesOf(disturbance.faults, cluster).find((one) => hasLeader(cluster, one, nodes, variant) === false)
  return runningNodes(cluster).filter((node) => side?.includes(node))
}

// A node that is in no group of a partition reaches every group, so the sides are neither separate nor connected.
function hasBridge({ partition }: Faults, cluster: Cluster): boolean {
  return partition !== null && Object.keys(cluster).some((node) => !partition.some((group) => group.includes(node)))
}

/**
 * True if enough of the running nodes follow one leader: a majority of the cluster in Raft, and all of them otherwise.
 * Null if too few are running to elect one.
 */
function hasLeader(cluster: Cluster, side: readonly string[], nodes: number, variant: string): boolean | null {
  const running = runningNodes(cluster).filter((node) => side.includes(node))
  const needed = variant === 'raft' ? quorumOf(nodes) : Math.max(1, running.length)
  if (running.length < needed) return null
  const followersOf = (leader: string) => running.filter((node) => cluster[node]?.leader === leader)
  return running.some((leader) => cluster[leader]?.state === 'leader' && followersOf(leader).length >= needed)
}
