// Folds that track which nodes are running, which ones act as the leader, and the elections so far.
import type { NodeSnapshot } from '../../../sim/replay/nodeSnapshot.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { raftFields } from '../protocol/raft.ts'
import { rankedFields } from '../protocol/rankedNode.ts'
import { ELECTION_MESSAGES, type ElectionTrace } from '../protocol/trace.ts'

interface Member {
  readonly state: string
  /** The id of the trace event at which the node entered this state. */
  readonly since: number
  readonly paused: boolean
  /** The node that it follows. A leader follows itself. */
  readonly leader: string | null
}

/** The nodes by id, without the client. */
export type Cluster = Readonly<Record<string, Member>>

const CRASHED: Member = { state: 'crashed', since: 0, paused: false, leader: null }

export const clusterFold: TraceFold<Cluster, ElectionTrace> = {
  start: {},
  next: (cluster, event, id) => {
    // A node that sends heartbeats acts as a leader, whatever state it shows.
    if (event.type === 'message.sent' && event.message.type === 'HEARTBEAT' && cluster[event.from]?.state !== 'leader')
      return { ...cluster, [event.from]: { ...CRASHED, state: 'leader', since: id, leader: event.from } }
    if (!isNodeEvent(event) || event.node === 'client') return cluster
    const member = cluster[event.node] ?? CRASHED
    const next = nextMember(member, event, id)
    return next === member ? cluster : { ...cluster, [event.node]: next }
  },
}

function isNodeEvent(
  event: TraceEvent<ElectionTrace>,
): event is Extract<TraceEvent<ElectionTrace>, { type: `node.${string}` }> {
  return event.type.startsWith('node.')
}

function nextMember(member: Member, event: TraceEvent<ElectionTrace>, id: number): Member {
  switch (event.type) {
    case 'node.state':
      return { ...member, state: event.state, since: id }
    case 'node.context': {
      const { leader } = rankedFields.changedBy(event)
      return leader === undefined ? member : { ...member, leader }
    }
    case 'node.crashed':
      return { ...CRASHED, since: id }
    case 'node.paused':
    case 'node.resumed':
      return { ...member, paused: event.type === 'node.paused' }
    default:
      return member
  }
}

export const quorumOf = (nodes: number) => Math.floor(nodes / 2) + 1

/** The nodes that have voted for this candidate or leader, including itself. */
export const votersOf = (node: NodeSnapshot | undefined) => raftFields.of(node).votes ?? []

export const runningNodes = (cluster: Cluster): string[] =>
  Object.keys(cluster).filter((node) => cluster[node]?.state !== 'crashed' && !cluster[node]?.paused)

/** The running nodes that consider themselves the leader. */
export const leadersOf = (cluster: Cluster) => runningNodes(cluster).filter((node) => cluster[node]?.state === 'leader')

/** True if some nodes are running and none of them is the leader. */
export const isLeaderless = (cluster: Cluster) => leadersOf(cluster).length === 0 && runningNodes(cluster).length > 0

interface Elections {
  readonly cluster: Cluster
  readonly isInProgress: boolean
  readonly count: number
  /** The messages sent for the latest election, including the announcement of its result. */
  readonly messages: number
  /** Every node that has been elected, with the most recent one last. */
  readonly winners: readonly string[]
}

const ELECTING = ['electing', 'waiting', 'candidate']

export const isElectionMessage = (event: TraceEvent<ElectionTrace>) =>
  event.type === 'message.sent' && ELECTION_MESSAGES.includes(event.message.type)

/**
 * An election lasts for as long as any node takes part in it, so split votes over several terms count as one. The
 * highest-ranked bully announces itself without campaigning, which also counts as an election.
 */
export const electionsFold: TraceFold<Elections, ElectionTrace> = {
  start: { cluster: {}, isInProgress: false, count: 0, messages: 0, winners: [] },
  next: (elections, event, id) => {
    if (isElectionMessage(event)) return { ...elections, messages: elections.messages + 1 }
    const cluster = clusterFold.next(elections.cluster, event, id)
    if (cluster === elections.cluster) return elections
    const isInProgress = runningNodes(cluster).some((node) => ELECTING.includes(cluster[node]?.state ?? ''))
    const winner = event.type === 'node.state' && event.state === 'leader' ? event.node : null
    const winners = winner ? [...elections.winners.filter((node) => node !== winner), winner] : elections.winners
    const isNew = !elections.isInProgress && (isInProgress || winner !== null)
    return { ...elections, cluster, isInProgress, winners, ...(isNew && { count: elections.count + 1, messages: 0 }) }
  },
}

/** True if another node was elected after this one and is still the leader. */
export function isStaleLeader({ cluster, winners }: Elections, node: string): boolean {
  const leaders = leadersOf(cluster)
  return winners.slice(winners.indexOf(node) + 1).some((later) => leaders.includes(later))
}
