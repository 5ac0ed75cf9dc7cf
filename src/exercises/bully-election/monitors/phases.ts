// Follows each running bully node through its elections. The monitors infer its timers from this, since an answer may
// name them as it likes. A bully node has no disk to wait for, so it handles each event as soon as it arrives.
import { rank } from '../../../pattern-parts/election/rank.ts'
import { withKey, withoutKey } from '../../../pattern-parts/node/records.ts'
import { rankedFields } from '../../../patterns/leader-election/protocol/rankedNode.ts'
import type { ElectionTrace } from '../../../patterns/leader-election/protocol/trace.ts'
import type { EventRef } from '../../../sim/interventions/disturbance.ts'
import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { MessageDelivered, TraceEvent } from '../../../sim/trace.ts'
import { targetOfAction } from '../../common/operatorAction.ts'
import { REACTION_US } from '../../common/sendsPromptly.ts'

/** All the times are in µs. */
export interface Phase {
  /**
   * The state that the node shows, with two corrections: sending ELECTION starts an election, and only a leader's
   * message can make it a follower before that election is over.
   */
  readonly name: string
  readonly leader: string | null
  /** When it last had to start the timer of this phase. */
  readonly startedAt: number
  /** The latest event at which it may have restarted that timer. */
  readonly restart: EventRef
  /** True if it has received an ANSWER in this phase. */
  readonly isAnswered: boolean
  /** When it last received COORDINATOR or HEARTBEAT. */
  readonly heardAt: number | null
  /** When it last had a reason other than a timeout to start an election. */
  readonly promptedAt: number | null
}

export type Phases = Readonly<Record<string, Phase>>

/** The share of a timeout that a node must wait. It allows for rounding. */
export const MIN_WAIT = 0.95

export const isLeaderMessage = ({ message }: Pick<MessageDelivered<ElectionTrace>, 'message'>) =>
  message.type === 'COORDINATOR' || message.type === 'HEARTBEAT'

export const isRecent = (at: number | null, now: number) => at !== null && now - at <= REACTION_US

/** Returns the node that starts an election in this event, if any. */
export function electionStartIn(event: TraceEvent<ElectionTrace>, phases: Phases): string | undefined {
  const isRequest = event.type === 'message.sent' && event.message.type === 'ELECTION'
  const node = isRequest ? event.from : event.type === 'node.state' && event.state === 'electing' ? event.node : null
  return node !== null && phases[node]?.name !== 'electing' ? node : undefined
}

export const phasesFold: TraceFold<Phases, ElectionTrace> = {
  start: {},
  next: (phases, event, id) => {
    if (event.type === 'node.crashed') return withoutKey(phases, event.node)
    const node = subjectOf(event)
    if (node === undefined || node === 'client') return phases
    const now = { id, t: event.t }
    const phase = phases[node] ?? enter({ leader: null, heardAt: null, promptedAt: null }, '', now)
    const next = electionStartIn(event, phases) ? enter(phase, 'electing', now) : nextPhase(phase, event, now)
    return next === phase ? phases : withKey(phases, node, next)
  },
}

/** Returns the node whose phase the event can change, if any. */
function subjectOf(event: TraceEvent<ElectionTrace>): string | undefined {
  if (event.type === 'node.state' || event.type === 'node.context') return event.node
  if (event.type === 'message.delivered') return event.to
  if (event.type === 'message.sent') return event.message.type === 'ELECTION' ? event.from : undefined
  return targetOfAction(event, 'startElection')
}

function enter(before: Pick<Phase, 'leader' | 'heardAt' | 'promptedAt'>, name: string, now: EventRef): Phase {
  return { ...before, name, startedAt: now.t, restart: now, isAnswered: false }
}

function nextPhase(phase: Phase, event: TraceEvent<ElectionTrace>, now: EventRef): Phase {
  switch (event.type) {
    case 'node.state': {
      const isInElection = phase.name === 'electing' || phase.name === 'waiting'
      const givesUp = event.state === 'follower' && isInElection && !isRecent(phase.heardAt, now.t)
      return givesUp || event.state === phase.name ? phase : enter(phase, event.state, now)
    }
    case 'node.context': {
      const { leader } = rankedFields.changedBy(event)
      if (leader === undefined) return phase
      if (leader === null) return { ...phase, leader }
      return phase.name === 'follower' ? enter({ ...phase, leader }, 'follower', now) : { ...phase, leader }
    }
    case 'message.delivered':
      return afterDelivery(phase, event, now)
    case 'intervention':
      return prompt(phase, now)
    default:
      return phase
  }
}

function afterDelivery(phase: Phase, event: MessageDelivered<ElectionTrace>, now: EventRef): Phase {
  if (event.message.type === 'ELECTION') return prompt(phase, now)
  if (event.message.type === 'ANSWER')
    return { ...phase, isAnswered: true, restart: phase.name === 'waiting' ? now : phase.restart }
  if (!isLeaderMessage(event)) return phase
  const heard = { ...phase, heardAt: now.t }
  if (phase.name === 'follower' && event.from === phase.leader) return enter(heard, 'follower', now)
  // A node may challenge a leader that ranks below it.
  return rank(event.from) < rank(event.to) ? prompt(heard, now) : { ...heard, restart: now }
}

/** A node that is already holding an election may start it again. */
function prompt(phase: Phase, now: EventRef): Phase {
  if (phase.name === '') return phase
  return { ...phase, promptedAt: now.t, restart: phase.name === 'electing' ? now : phase.restart }
}
