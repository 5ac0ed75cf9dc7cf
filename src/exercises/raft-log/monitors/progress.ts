// The monitors of progress under a stable leader. They share one deadline, which suits the slowest correct design: one
// that backs up by one entry per heartbeat, and then sends one entry per heartbeat. Each stage is only required once the
// previous one is done, so that a failure names the stage at which the program is stuck.
import { withKey } from '../../../pattern-parts/node/records.ts'
import { commandOf, type ServerLog, termOf } from '../../../patterns/consensus/claims/serverLogs.ts'
import type { Monitor } from '../../../sim/claim.ts'
import {
  createDisturbanceTracker,
  type Disturbance,
  type EventRef,
  faultFreeSince,
  isFaultFree,
  UNDISTURBED,
} from '../../../sim/interventions/disturbance.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { deadlineMonitor, dueAfter } from '../../common/ruleMonitor.ts'
import { type ProgramTrace, sending } from '../../raft-election/trace.ts'
import type { LogSettings } from '../cluster.ts'
import { isReplyTo, type Request, requestIn } from './clients.ts'
import { foldWithReplicas, type Replicas, serverOf, sharedLength } from './replicas.ts'

/** The number of heartbeat intervals that a leader with this many entries is given. */
export const allowedHeartbeats = (entries: number) => 5 + 2 * entries

interface Work {
  readonly disturbance: Disturbance
  /** By term and position: when the leader appended the entry, or was elected with it. */
  readonly appended: Readonly<Record<string, readonly EventRef[]>>
  /** The requests that a leader has received, and has not replied to. */
  readonly requests: readonly Request[]
}

const trackDisturbance = createDisturbanceTracker({ harmless: ['skew'] })

const isResponse = sending('response')

function nextAppended(
  { appended }: Work,
  event: TraceEvent<ProgramTrace>,
  id: number,
  replicas: Replicas,
): Work['appended'] {
  if (event.type !== 'node.state' && event.type !== 'node.context') return appended
  const { isLeader, term, log } = serverOf(replicas, event.node)
  const known = appended[term] ?? []
  if (!isLeader || log.length <= known.length) return appended
  return withKey(
    appended,
    String(term),
    log.map((_, position) => known[position] ?? { id, t: event.t }),
  )
}

function nextRequests(
  { requests }: Work,
  event: TraceEvent<ProgramTrace>,
  id: number,
  replicas: Replicas,
): Work['requests'] {
  const added = requestIn(event, id)
  const all = added ? [...requests, added] : requests
  const isOpen = (request: Request) => serverOf(replicas, request.server).isLeader && !isReplyTo(request, event)
  return all.every(isOpen) ? all : all.filter(isOpen)
}

const workFold = foldWithReplicas<Work>(
  { disturbance: UNDISTURBED, appended: {}, requests: [] },
  (work, event, id, replicas) => {
    const disturbance = trackDisturbance(work.disturbance, event, id)
    const appended = nextAppended(work, event, id, replicas)
    const requests = nextRequests(work, event, id, replicas)
    const isSame = disturbance === work.disturbance && appended === work.appended && requests === work.requests
    return isSame ? work : { disturbance, appended, requests }
  },
)

interface Cluster {
  readonly leader: ServerLog
  /** The running servers, including the leader. */
  readonly servers: readonly ServerLog[]
  readonly appended: readonly EventRef[]
  readonly requests: readonly Request[]
}

/** `oldestUndone` returns the event that brought the oldest piece of work that this stage has yet to do. */
function progressMonitor(
  isExercisedBy: (event: TraceEvent<ProgramTrace>, replicas: Replicas) => boolean,
  oldestUndone: (cluster: Cluster) => EventRef | undefined,
) {
  return ({ nodes, heartbeatInterval }: LogSettings): Monitor<unknown> =>
    deadlineMonitor(
      workFold,
      (event, { replicas }) => isExercisedBy(event, replicas),
      ({ replicas, state: { disturbance, appended, requests } }) => {
        if (!isFaultFree(disturbance, ['crash'])) return []
        const servers = Object.values(replicas.servers)
        const leader = servers.find(({ isLeader, term }) => isLeader && servers.every((other) => other.term <= term))
        if (!leader || 2 * servers.length <= nodes) return []
        const undone = oldestUndone({ leader, servers, appended: appended[leader.term] ?? [], requests })
        if (!undone) return []
        const t = Math.max(undone.t, faultFreeSince(disturbance))
        return [dueAfter({ id: undone.id, t }, allowedHeartbeats(leader.log.length) * heartbeatInterval)]
      },
    )
}

const replicatedLength = ({ leader, servers }: Cluster) =>
  Math.min(...servers.map((server) => sharedLength(leader, server)))

const hasLeaderWith =
  (isFound: (leader: ServerLog) => boolean) => (event: TraceEvent<ProgramTrace>, replicas: Replicas) =>
    event.type === 'node.context' && Object.values(replicas.leaders).some(isFound)

const hasCommitted = hasLeaderWith(({ committed }) => committed > 0)

/** Returns the position of the first entry of the leader's own term from `from` on, or -1. */
const firstOwnEntry = ({ log, term }: ServerLog, from: number) =>
  log.findIndex((entry, position) => position >= from && termOf(entry) === term)

export const logsConverge = progressMonitor(
  hasLeaderWith(({ log }) => log.length > 0),
  (cluster) => cluster.appended[replicatedLength(cluster)],
)

export const commitsInTime = progressMonitor(hasCommitted, (cluster) => {
  const position = firstOwnEntry(cluster.leader, cluster.leader.committed)
  return position >= 0 && position < replicatedLength(cluster) ? cluster.appended[position] : undefined
})

export const followersLearnCommit = progressMonitor(hasCommitted, (cluster) => {
  const { leader, servers, appended } = cluster
  const position = firstOwnEntry(leader, Math.min(...servers.map(({ committed }) => committed)))
  return position >= 0 && position < Math.min(leader.committed, replicatedLength(cluster))
    ? appended[position]
    : undefined
})

export const respondsInTime = progressMonitor(isResponse, ({ leader, requests }) =>
  requests.find(({ command }) => leader.log.slice(0, leader.committed).some((entry) => commandOf(entry) === command)),
)
