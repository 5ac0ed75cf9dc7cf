// Raft's liveness, as clients see it: requests succeed while a majority of the members is up and connected.

import { MAX_GRACE_MS } from '../../../pattern-parts/claims/operationsSucceed.ts'
import { electionTiming } from '../../../pattern-parts/election/timing.ts'
import { withoutKey } from '../../../pattern-parts/node/records.ts'
import { failoverMs, meetsTimingRequirement } from '../../../pattern-parts/raft/timing.ts'
import { MAX_ATTEMPTS } from '../../../pattern-parts/roles/leaderClient.ts'
import { DISTURBED, HELD, type Monitor, NOT_EXERCISED, TOO_EARLY, violatedBy } from '../../../sim/claim.ts'
import type { Intervention } from '../../../sim/intervention.ts'
import { findBarrier } from '../../../sim/interventions/activeFaults.ts'
import {
  createDisturbanceTracker,
  type Disturbance,
  type EventRef,
  faultFreeSince,
  hasSeenFault,
  isFaultFree,
  UNDISTURBED,
} from '../../../sim/interventions/disturbance.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { TraceEvent, TraceTypes } from '../../../sim/trace.ts'
import type { ConsensusSettings } from '../parameters.ts'
import { serverFields } from '../protocol/fields.ts'

/** By running server, the members of its latest configuration. */
type Configurations = Readonly<Record<string, readonly string[]>>

interface Availability {
  readonly disturbance: Disturbance
  readonly configurations: Configurations
  /** The connected servers that must serve requests, or null if no progress can be required. */
  readonly quorum: readonly string[] | null
  /** When a quorum last formed or was disturbed (µs). */
  readonly since: number
  /** Id of the first operation invoked since then. */
  readonly firstId: number | null
  /** Operations that must succeed and have not completed, by id. */
  readonly open: SortedMap<EventRef>
  /** True if the latest operation to complete, of those from `firstId` on, succeeded. */
  readonly isServing: boolean
  readonly failed: readonly number[] | null
}

const trackDisturbance = createDisturbanceTracker({ harmless: ['skew', 'fail'] })

function nextConfigurations(before: Configurations, event: TraceEvent<TraceTypes>): Configurations {
  if (event.type === 'node.crashed' || event.type === 'node.away') return withoutKey(before, event.node)
  const { members } = serverFields.changedBy(event)
  return event.type === 'node.context' && members ? { ...before, [event.node]: members } : before
}

/** Crashes, pauses and clean partitions may last. During a membership change, every configuration in use needs a majority. */
function findQuorum(disturbance: Disturbance, configurations: Configurations): readonly string[] | null {
  if (!isFaultFree(disturbance, ['crash', 'pause', 'partition'])) return null
  const { partition, paused } = disturbance.faults
  const running = Object.keys(configurations).filter((server) => !paused.includes(server))
  const sides = partition?.map((group) => running.filter((server) => group.includes(server))) ?? [running]
  // A server in no group reaches both sides, which is a partial partition.
  if (sides.flat().length < running.length) return null
  const hasMajority = (side: readonly string[], members: readonly string[] = []) =>
    2 * members.filter((member) => side.includes(member)).length > members.length
  return (
    sides.find((side) => side.length > 0 && side.every((server) => hasMajority(side, configurations[server]))) ?? null
  )
}

function nextCluster(before: Availability, event: TraceEvent<TraceTypes>, id: number): Availability {
  const disturbance = trackDisturbance(before.disturbance, event, id)
  const configurations = nextConfigurations(before.configurations, event)
  const isDisturbed = disturbance.last !== before.disturbance.last
  if (!isDisturbed && configurations === before.configurations)
    return disturbance === before.disturbance ? before : { ...before, disturbance }
  const quorum = findQuorum(disturbance, configurations)
  const state = { ...before, disturbance, configurations, quorum }
  if (!isDisturbed && quorum && before.quorum) return state
  return { ...state, since: event.t, firstId: null, open: SortedMap.EMPTY, isServing: false }
}

function reachesQuorum(client: string, { quorum, disturbance: { faults } }: Availability): boolean {
  return (
    quorum !== null && !faults.paused.includes(client) && quorum.every((server) => !findBarrier(faults, client, server))
  )
}

/** Every request of a client that reaches a quorum succeeds, unless it starts within a failover time of a fault. */
export function requestsSucceed(settings: ConsensusSettings): Monitor<Availability> {
  const graceUs = Math.min(failoverMs(settings), MAX_GRACE_MS) * US_PER_MS
  const withinUs = (MAX_ATTEMPTS * settings.requestTimeout + 1) * US_PER_MS
  return {
    start: {
      disturbance: UNDISTURBED,
      configurations: {},
      quorum: null,
      since: 0,
      firstId: null,
      open: SortedMap.EMPTY,
      isServing: false,
      failed: null,
    },
    next: (before, event, id) => {
      const state = nextCluster(before, event, id)
      if (event.type !== 'operation.invoked' && event.type !== 'operation.completed') return state
      if (!reachesQuorum(event.client, state)) return state
      const { disturbance, since, firstId, open } = state
      if (event.type === 'operation.invoked') {
        const isExcused = hasSeenFault(disturbance) && event.t < Math.max(since, faultFreeSince(disturbance)) + graceUs
        return {
          ...state,
          firstId: firstId ?? event.id,
          open: isExcused ? open : open.set(event.id, { t: event.t, id }),
        }
      }
      if (firstId === null || event.id < firstId) return state
      const invocation = open.get(event.id)
      const isServing = event.outcome === 'ok'
      const failed = state.failed ?? (invocation && !isServing ? [invocation.id, id] : null)
      return { ...state, open: open.delete(event.id), isServing, failed }
    },
    judge: ({ disturbance, quorum, firstId, open, isServing, failed }) => {
      if (failed) return violatedBy(failed)
      if (!quorum) return hasSeenFault(disturbance) ? DISTURBED : NOT_EXERCISED
      const oldest = open.first()?.value
      if (!oldest) return isServing ? HELD : firstId === null ? NOT_EXERCISED : TOO_EARLY
      const deadline = { due: oldest.t + withinUs, evidence: [oldest.id] }
      return isServing ? { verdict: 'held', deadline } : { verdict: 'pending', ...deadline }
    },
  }
}

/** Well below the 1,000 writes per second that a disk can sync, which leaves room for retries. */
const MAX_REQUEST_RATE = 100

export const changesMembers = (line: Intervention) => line.kind === 'do' && ['join', 'leave'].includes(line.action)

/** The assumptions of `requestsSucceed`, besides the commit rule. */
export function isAvailabilityGuaranteed(settings: ConsensusSettings, interventions: readonly Intervention[]): boolean {
  const factors = interventions.map((line) => (line.kind === 'traffic' ? Math.max(line.factor, line.first ?? 0) : 1))
  // A removed server stops getting heartbeats, and could depose every new leader (dissertation, §4.2.3).
  const allowsDisruption = !settings.preVote && !settings.checkQuorum && interventions.some(changesMembers)
  // A deposed leader that still answers reads keeps drawing the client back, and its writes never reach the real leader.
  const allowsStaleLeader =
    settings.reads === 'memory' && !settings.checkQuorum && interventions.some(({ kind }) => kind === 'partition')
  return (
    meetsTimingRequirement(settings) &&
    failoverMs(settings) <= MAX_GRACE_MS &&
    settings.requestTimeout >= electionTiming(settings).electionMaxMs &&
    settings.requestRate * Math.max(1, ...factors) <= MAX_REQUEST_RATE &&
    settings.leaderNoop &&
    !allowsDisruption &&
    !allowsStaleLeader
  )
}
