// The monitors of when a bully node changes its state: on which message, and after which timeout.

import { rank } from '../../../pattern-parts/election/rank.ts'
import { electionTiming } from '../../../pattern-parts/election/timing.ts'
import { clusterFold } from '../../../patterns/leader-election/claims/cluster.ts'
import type { ElectionSettings } from '../../../patterns/leader-election/parameters.ts'
import { rankedFields } from '../../../patterns/leader-election/protocol/rankedNode.ts'
import { coordinatorTimeoutMs, timingOf } from '../../../patterns/leader-election/protocol/timing.ts'
import type { ElectionTrace } from '../../../patterns/leader-election/protocol/trace.ts'
import type { Monitor } from '../../../sim/claim.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { TraceEvent } from '../../../sim/trace.ts'
import { reactsPromptly } from '../../common/reactsPromptly.ts'
import { deadlineMonitor, dueAfter, ruleMonitor } from '../../common/ruleMonitor.ts'
import { REACTION_US } from '../../common/sendsPromptly.ts'
import { sendingTests } from '../../common/sentBy.ts'
import { electionStartIn, isLeaderMessage, isRecent, MIN_WAIT, type Phase, phasesFold } from './phases.ts'

const { sending } = sendingTests<ElectionTrace>()

const isAnyEvent = (_: TraceEvent<ElectionTrace>): _ is TraceEvent<ElectionTrace> => true

/** The phases that `isTimed` selects must end within `timeoutMs`. */
function leavesInTime(
  isTimed: (phase: Phase) => boolean,
  timeoutMs: number,
  isTestedBy: (event: TraceEvent<ElectionTrace>) => boolean,
): Monitor<unknown> {
  return deadlineMonitor(phasesFold, isTestedBy, (phases) =>
    Object.values(phases)
      .filter(isTimed)
      .map(({ restart }) => dueAfter(restart, timeoutMs + REACTION_US / US_PER_MS)),
  )
}

const isChange = (from: string, to: string) => (event: TraceEvent<ElectionTrace>) =>
  event.type === 'node.state' && event.previous === from && event.state === to

/** The built-in node picks its timeout at random, up to the maximum. */
export function electsOnTimeout(settings: ElectionSettings): Monitor<unknown> {
  return leavesInTime(({ name }) => name === 'follower', electionTiming(settings).electionMaxMs, sending('ELECTION'))
}

export function leadsIfUnanswered({ answerTimeout }: ElectionSettings): Monitor<unknown> {
  const isUnanswered = ({ name, isAnswered }: Phase) => name === 'electing' && !isAnswered
  return leavesInTime(isUnanswered, answerTimeout, (event) => event.type === 'node.state' && event.state === 'leader')
}

export function retriesElection(settings: ElectionSettings): Monitor<unknown> {
  const timeoutMs = coordinatorTimeoutMs(timingOf(settings))
  return leavesInTime(({ name }) => name === 'waiting', timeoutMs, isChange('waiting', 'electing'))
}

/** A monitor of the elections that only a timeout can justify. `isAllowed` also receives how long the timer ran, in ms. */
function timeoutMonitor(isAllowed: (phase: Phase, waitedMs: number) => boolean | null): Monitor<unknown> {
  return ruleMonitor(phasesFold, isAnyEvent, (event, phases) => {
    const phase = phases[electionStartIn(event, phases) ?? '']
    if (!phase || isRecent(phase.promptedAt, event.t)) return null
    return isAllowed(phase, (event.t - phase.startedAt) / US_PER_MS)
  })
}

/** A node that knows no leader may start an election at any time. */
export function waitsForLeader({ electionTimeoutMin }: ElectionSettings): Monitor<unknown> {
  return timeoutMonitor(({ name, leader }, waitedMs) => {
    if (name === 'leader') return false
    return name === 'follower' && leader !== null ? waitedMs >= MIN_WAIT * electionTimeoutMin : null
  })
}

export function waitsForWinner(settings: ElectionSettings): Monitor<unknown> {
  const waitMs = MIN_WAIT * coordinatorTimeoutMs(timingOf(settings))
  return timeoutMonitor(({ name }, waitedMs) => (name === 'waiting' ? waitedMs >= waitMs : null))
}

export const electsOnRestart = reactsPromptly(
  phasesFold,
  (event) => (event.type === 'node.restarted' && event.node !== 'client' ? { node: event.node } : null),
  ({ node }, phases) => ['electing', 'leader'].includes(phases[node]?.name ?? ''),
)

const sendsOnlyIn = (state: string, ...types: readonly ElectionTrace['message']['type'][]) =>
  ruleMonitor(clusterFold, sending(...types), ({ from }, cluster) => cluster[from]?.state === state)

export const showsElecting = sendsOnlyIn('electing', 'ELECTION')

export const showsLeader = sendsOnlyIn('leader', 'COORDINATOR', 'HEARTBEAT')

export const waitsAfterAnswer = reactsPromptly(
  phasesFold,
  (event, phases) => {
    const isAnswer = event.type === 'message.delivered' && event.message.type === 'ANSWER'
    return isAnswer && phases[event.to]?.name === 'electing' ? { node: event.to } : null
  },
  ({ node }, phases) => phases[node]?.name === 'waiting',
)

export const ignoresLateAnswer = ruleMonitor(phasesFold, isAnyEvent, (event, phases) =>
  event.type === 'node.state' && event.state === 'waiting' ? phases[event.node]?.name === 'electing' : null,
)

/** A node may keep its leader if that one outranks the sender. */
export const followsHigher = reactsPromptly(
  phasesFold,
  (event, phases) => {
    if (event.type !== 'message.delivered' || !isLeaderMessage(event)) return null
    const { from: sender, to: node } = event
    return rank(sender) > rank(node) && rank(sender) >= rank(phases[node]?.leader ?? node) ? { node, sender } : null
  },
  ({ node, sender }, phases) => phases[node]?.name === 'follower' && phases[node].leader === sender,
)

export const neverFollowsLower = ruleMonitor(clusterFold, isAnyEvent, (event) => {
  const { leader } = rankedFields.changedBy(event)
  if (event.type === 'node.context' && leader) return rank(leader) < rank(event.node) ? false : null
  const isFromBelow = event.type === 'message.delivered' && isLeaderMessage(event) && rank(event.from) < rank(event.to)
  return isFromBelow ? true : null
})
