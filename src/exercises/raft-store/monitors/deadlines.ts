// The monitors of the requests that get no reply. A leader's time to respond starts once Raft has done its part, which
// has its own deadline.
import { termOf } from '../../../patterns/consensus/claims/serverLogs.ts'
import type { Monitor } from '../../../sim/claim.ts'
import {
  createDisturbanceTracker,
  type Disturbance,
  faultFreeSince,
  isFaultFree,
  UNDISTURBED,
} from '../../../sim/interventions/disturbance.ts'
import { sharedFold } from '../../../sim/replay/traceFold.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { backlogDeadlines, deadlineMonitor, dueAfter } from '../../common/ruleMonitor.ts'
import { REACTION_US } from '../../common/sendsPromptly.ts'
import { foldWithMembers, type Members, memberOf } from '../../raft-election/monitors/members.ts'
import type { ProgramTrace } from '../../raft-election/trace.ts'
import type { LogSettings } from '../../raft-log/cluster.ts'
import { isReplyTo, type Request, requestIn } from '../../raft-log/monitors/clients.ts'
import { type Replicas, serverOf, sharedLength, type WithReplicas } from '../../raft-log/monitors/replicas.ts'
import { type Call, findCall, type Store, storeFold } from './store.ts'

/** Enough for ReadIndex to finish one round of heartbeats, wait for the next, and finish that one too. */
const RESPONSE_HEARTBEATS = 4

interface Waiting extends Request {
  /** The length of the leader's log once it had handled the request. */
  readonly length: number
  /** Since when Raft has had nothing left to do for those entries, in µs. */
  readonly readyAt: number | null
}

interface Backlog {
  readonly model: WithReplicas<Store>
  readonly disturbance: Disturbance
  readonly waiting: readonly Waiting[]
}

const trackDisturbance = createDisturbanceTracker({ harmless: ['skew'] })

/** Raft does not commit the entries of earlier terms unless the store appends another, so the leader cannot wait for that. */
function isReady(server: string, length: number, replicas: Replicas): boolean {
  const leader = serverOf(replicas, server)
  if (leader.committed < length && termOf(leader.log[length - 1]) === leader.term) return false
  return Object.values(replicas.servers).every(
    (other) => other.term === leader.term && sharedLength(leader, other) >= length,
  )
}

function nextWaiting(
  request: Waiting,
  event: TraceEvent<ProgramTrace>,
  { replicas, state }: WithReplicas<Store>,
): Waiting | null {
  const { isLeader, log } = serverOf(replicas, request.server)
  const isAnswered = isReplyTo(request, event) && event.message.type === 'response'
  const call = findCall(state, request.message.operationId)
  const isNeedlessCopy = !call || (!call.isOpen && call.arrivals.length > 1)
  if (!isLeader || isAnswered || isNeedlessCopy) return null
  const length = event.t <= request.t + REACTION_US ? log.length : request.length
  const readyAt = isReady(request.server, length, replicas) ? (request.readyAt ?? event.t) : null
  return length === request.length && readyAt === request.readyAt ? request : { ...request, length, readyAt }
}

const backlogFold = sharedFold<Backlog, ProgramTrace>({
  start: { model: storeFold.start, disturbance: UNDISTURBED, waiting: [] },
  next: (before, event, id) => {
    const model = storeFold.next(before.model, event, id)
    const disturbance = trackDisturbance(before.disturbance, event, id)
    const added = requestIn(event, id)
    const isReply = before.waiting.some((request) => isReplyTo(request, event))
    if (model === before.model && disturbance === before.disturbance && !isReply) return before
    const requests = added ? [...before.waiting, { ...added, length: 0, readyAt: null }] : before.waiting
    return { model, disturbance, waiting: requests.flatMap((request) => nextWaiting(request, event, model) ?? []) }
  },
})

type RequestKind = 'ordinary' | 'repeated' | 'concurrent'

/** A request is not a repetition if the leader has failed to answer its first copy too. */
function kindOf(call: Call, waiting: readonly Waiting[]): RequestKind {
  if (waiting.filter(({ message }) => message.operationId === call.id).length < call.arrivals.length) return 'repeated'
  return call.isOverlapped ? 'concurrent' : 'ordinary'
}

/** As in responses.ts, only a response with a value counts as a test. */
export function answersInTime(kind: RequestKind, { nodes, heartbeatInterval }: LogSettings): Monitor<unknown> {
  return deadlineMonitor(
    backlogFold,
    (event, { model }) => event.type === 'operation.completed' && event.value !== null && model.state.acknowledged > 0,
    ({ model: { replicas, state }, disturbance, waiting }) => {
      if (waiting.length === 0 || !isFaultFree(disturbance, ['crash'])) return []
      if (2 * Object.keys(replicas.servers).length <= nodes) return []
      return waiting.flatMap(({ id, message, readyAt }) => {
        const call = findCall(state, message.operationId)
        if (readyAt === null || !call || kindOf(call, waiting) !== kind) return []
        const t = Math.max(readyAt, faultFreeSince(disturbance))
        return dueAfter({ id, t }, RESPONSE_HEARTBEATS * heartbeatInterval)
      })
    },
  )
}

/** A follower may also respond itself, for example from its sessions. */
function needsRedirect(request: Request, event: TraceEvent<ProgramTrace>, members: Members): boolean {
  const server = memberOf(members, request.server)
  if (server.state === 'leader' || (event.type === 'node.crashed' && event.node === request.server)) return false
  if (!isReplyTo(request, event)) return true
  if (event.message.type !== 'redirect') return false
  const { leader, attempt = 1 } = event.message
  return attempt !== (request.message.attempt ?? 1) || leader !== (server.leader ?? leader)
}

export const redirectsClients = deadlineMonitor(
  foldWithMembers<readonly Request[]>([], (before, event, id, members) => {
    const added = requestIn(event, id)
    const requests = added ? [...before, added] : before
    return requests.length === 0 ? before : requests.filter((request) => needsRedirect(request, event, members))
  }),
  (_, { state }) => state.length > 0,
  ({ state }) => backlogDeadlines(state[0], REACTION_US),
)
