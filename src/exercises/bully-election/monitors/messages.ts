// The monitors of what a bully node sends, and of who wins. A node that sends HEARTBEAT counts as a leader, whatever
// state it shows.
import { finishesInTime } from '../../../pattern-parts/claims/finishesInTime.ts'
import { rank } from '../../../pattern-parts/election/rank.ts'
import { withKey, withoutKey } from '../../../pattern-parts/node/records.ts'
import { type Cluster, clusterFold, runningNodes } from '../../../patterns/leader-election/claims/cluster.ts'
import type { ElectionSettings } from '../../../patterns/leader-election/parameters.ts'
import { electionDeadlineMs } from '../../../patterns/leader-election/protocol/timing.ts'
import type { ElectionTrace } from '../../../patterns/leader-election/protocol/trace.ts'
import { exercisedBy, type Monitor, safetyMonitor } from '../../../sim/claim.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { MessageDelivered, TraceEvent } from '../../../sim/trace.ts'
import { targetOfAction } from '../../common/operatorAction.ts'
import { TOLERANCE_US } from '../../common/ruleMonitor.ts'
import { sendsHeartbeats } from '../../common/sendsHeartbeats.ts'
import { sendsPromptly } from '../../common/sendsPromptly.ts'
import { nodesAbove, nodesBelow } from '../ranks.ts'
import { electionStartIn, isLeaderMessage, MIN_WAIT, phasesFold } from './phases.ts'

function isLedByHighest(cluster: Cluster): boolean {
  const running = runningNodes(cluster).sort((a, b) => rank(b) - rank(a))
  const [highest] = running
  return running.every(
    (node) => cluster[node]?.leader === highest && cluster[node]?.state === (node === highest ? 'leader' : 'follower'),
  )
}

/** The time limit runs from the last fault or action, so a cluster that keeps holding elections misses it too. */
export function highestLeads(settings: ElectionSettings): Monitor<unknown> {
  return finishesInTime({
    ...clusterFold,
    outstanding: (cluster) => (isLedByHighest(cluster) ? [] : [{ t: 0, id: 0 }]),
    withinMs: electionDeadlineMs(settings, 'bully'),
    outageMs: 0,
    ignoredFaults: { harmless: ['traffic', 'skew'], observers: ['client'] },
  })
}

interface Challenges {
  readonly cluster: Cluster
  /** For each node, when it first sent ELECTION to each other node (µs), since it last received ANSWER, followed, won or crashed. */
  readonly sentAt: Readonly<Record<string, Readonly<Record<string, number>>>>
}

/** Returns the node that takes over as leader in this event, if any. */
function newLeaderIn(event: TraceEvent<ElectionTrace>, before: Cluster): string | undefined {
  if (event.type === 'node.state') return event.state === 'leader' ? event.node : undefined
  return event.type === 'message.sent' && isLeaderMessage(event) && before[event.from]?.state !== 'leader'
    ? event.from
    : undefined
}

function nextSentAt(sentAt: Challenges['sentAt'], event: TraceEvent<ElectionTrace>): Challenges['sentAt'] {
  if (event.type === 'node.crashed' || (event.type === 'node.state' && event.state === 'follower'))
    return withoutKey(sentAt, event.node)
  if (event.type === 'message.delivered' && event.message.type === 'ANSWER') return withoutKey(sentAt, event.to)
  if (event.type !== 'message.sent' || event.message.type !== 'ELECTION') return sentAt
  return withKey(sentAt, event.from, { [event.to]: event.t, ...sentAt[event.from] })
}

export function leadsOnlyUnanswered(settings: ElectionSettings): Monitor<unknown> {
  const waitUs = MIN_WAIT * settings.answerTimeout * US_PER_MS
  const monitor = safetyMonitor<Challenges, ElectionTrace>(
    { cluster: {}, sentAt: {} },
    (before, event, id, reportViolation) => {
      const leader = newLeaderIn(event, before.cluster)
      if (leader) {
        const hasWaitedFor = (higher: string) => event.t - (before.sentAt[leader]?.[higher] ?? event.t) >= waitUs
        if (!nodesAbove(leader, settings).every(hasWaitedFor)) reportViolation(id)
      }
      const cluster = clusterFold.next(before.cluster, event, id)
      const sentAt = leader ? withoutKey(before.sentAt, leader) : nextSentAt(before.sentAt, event)
      return cluster === before.cluster && sentAt === before.sentAt ? before : { cluster, sentAt }
    },
  )
  return exercisedBy((event) => event.type === 'node.state' && event.state === 'leader', monitor)
}

const isElectionFromBelow = (event: TraceEvent<ElectionTrace>): event is MessageDelivered<ElectionTrace> =>
  event.type === 'message.delivered' && event.message.type === 'ELECTION' && rank(event.from) < rank(event.to)

export const answersElections = sendsPromptly(clusterFold, (event) =>
  isElectionFromBelow(event) ? [{ from: event.to, to: event.from, type: 'ANSWER' }] : [],
)

export const announcesVictory = sendsPromptly(clusterFold, (event) =>
  event.type === 'node.state' && event.state === 'leader'
    ? nodesBelow(event.node).map((to) => ({ from: event.node, to, type: 'COORDINATOR' }))
    : [],
)

/** A leader that is challenged, or asked for an election, may announce itself again and start a new interval. */
export function keepsSendingHeartbeats(settings: ElectionSettings): Monitor<unknown> {
  return sendsHeartbeats<ElectionTrace>(settings, {
    heartbeat: 'HEARTBEAT',
    isFirstImmediate: false,
    restartIn: (event) => (event.type === 'message.delivered' ? event.to : targetOfAction(event, 'startElection')),
  })
}

const electionMessages = (from: string, settings: ElectionSettings) =>
  nodesAbove(from, settings).map((to) => ({ from, to, type: 'ELECTION' as const }))

export function challengesHigherNodes(settings: ElectionSettings): Monitor<unknown> {
  return sendsPromptly(phasesFold, (event, phases) => {
    const from = electionStartIn(event, phases)
    const required = from ? electionMessages(from, settings) : []
    return required.filter(({ to }) => event.type !== 'message.sent' || event.to !== to)
  })
}

export function electsOnRequest(settings: ElectionSettings): Monitor<unknown> {
  return sendsPromptly(clusterFold, (event, cluster) => {
    const from = targetOfAction(event, 'startElection')
    return from && cluster[from]?.state === 'follower' ? electionMessages(from, settings) : []
  })
}

interface Announcements {
  readonly cluster: Cluster
  /** When each node last sent or received COORDINATOR, in µs. */
  readonly announcedAt: Readonly<Record<string, number>>
}

const announcementsFold: TraceFold<Announcements, ElectionTrace> = {
  start: { cluster: clusterFold.start, announcedAt: {} },
  next: (before, event, id) => {
    if (event.type === 'message.delivered' && event.message.type === 'COORDINATOR')
      return { ...before, announcedAt: withKey(before.announcedAt, event.to, event.t) }
    if (event.type === 'message.sent' && event.message.type === 'COORDINATOR')
      return { ...before, announcedAt: withKey(before.announcedAt, event.from, event.t) }
    const cluster = clusterFold.next(before.cluster, event, id)
    return cluster === before.cluster ? before : { ...before, cluster }
  },
}

/** An ELECTION that arrives just after COORDINATOR may have crossed it, and then needs no new election. */
export function takesOverElection(settings: ElectionSettings): Monitor<unknown> {
  const crossingUs = settings.answerTimeout * US_PER_MS + TOLERANCE_US
  return sendsPromptly(announcementsFold, (event, { cluster, announcedAt }) => {
    if (!isElectionFromBelow(event) || cluster[event.to]?.state !== 'follower') return []
    const mayHaveCrossed = event.t - (announcedAt[event.to] ?? Number.NEGATIVE_INFINITY) <= crossingUs
    return mayHaveCrossed ? [] : electionMessages(event.to, settings)
  })
}
