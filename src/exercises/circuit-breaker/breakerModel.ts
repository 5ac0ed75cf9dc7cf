// The reference model of a breaker. It judges each decision and each change of state, and then follows the breaker even
// into a wrong state, so that one mistake breaks only one rule.
import type { BreakerSettings } from '../../patterns/circuit-breaker/parameters.ts'
import type { BreakerTrace } from '../../patterns/circuit-breaker/protocol/trace.ts'
import type { EventRef } from '../../sim/interventions/disturbance.ts'
import type { TraceFold } from '../../sim/replay/traceFold.ts'
import type { MessageSent, TraceEvent } from '../../sim/trace.ts'
import { isAwaitingReply, type ProxiedCalls, proxiedCallsFold } from '../common/proxiedCalls.ts'
import { TOLERANCE_US } from '../common/ruleMonitor.ts'
import { sendingTests } from '../common/sentBy.ts'
import {
  addCall,
  addResult,
  allowsChange,
  allowsStaying,
  type BreakerState,
  expectedDecision,
  type Phase,
  phaseDueAt,
  startPhase,
  type Tally,
} from './phase.ts'

export type Rule = `decisions while ${BreakerState}` | `leaving ${BreakerState}` | 'earlier calls' | 'display'

/** The id of the event that broke each rule, or null for a rule that has been tested and has held. */
type Findings = Readonly<Partial<Record<Rule, number | null>>>

export interface BreakerModel {
  readonly calls: ProxiedCalls
  readonly phase: Phase
  /** The state that the breaker displays. */
  readonly shown: BreakerState
  /** A change of `shown` that has yet to be judged, because the trace records it before the timeout that causes it. */
  readonly change: EventRef | null
  /** If so, the breaker may also have counted a call twice, and its changes of state are no longer judged. */
  readonly hasAnsweredTwice: boolean
  /**
   * The id of a rejection after the open period, if an earlier call's failure may have restarted that period. The time
   * at which the breaker leaves the open state will tell.
   */
  readonly lateRejection: number | null
  /** True once the breaker has left the closed state although no call had just failed. */
  readonly isArbitrary: boolean
  readonly findings: Findings
}

const STATES: readonly BreakerState[] = ['closed', 'open', 'halfOpen']

const { sentBy } = sendingTests<BreakerTrace>()

const isDecision = sentBy('breaker', 'request', 'probe', 'rejected')

const isResult = sentBy('breaker', 'response', 'error')

const callsFold = proxiedCallsFold('breaker')

function shownBy(event: TraceEvent<BreakerTrace>): BreakerState | undefined {
  if (event.type !== 'node.state' || event.node !== 'breaker') return undefined
  return STATES.find((state) => state === event.state)
}

function record(model: BreakerModel, rule: Rule, isObeyed: boolean, id: number): BreakerModel {
  return { ...model, findings: { ...model.findings, [rule]: model.findings[rule] ?? (isObeyed ? null : id) } }
}

/** Judges the breaker for leaving its state, or for staying in it. */
function judgeTiming(model: BreakerModel, isAllowedBy: (tally: Tally) => boolean, id: number): BreakerModel {
  if (model.hasAnsweredTwice) return model
  const { state, tally, naiveTally } = model.phase
  const isAllowed = isAllowedBy(tally)
  const judged = isAllowed === isAllowedBy(naiveTally) ? (`leaving ${state}` as const) : 'earlier calls'
  // Staying does not show that the breaker knows when to leave.
  return isAllowed && judged !== 'earlier calls' ? model : record(model, judged, isAllowed, id)
}

function judgeStaying(model: BreakerModel, t: number, id: number): BreakerModel {
  const { state, tally, naiveTally } = model.phase
  if (state === 'open' && !allowsStaying(tally, t) && allowsStaying(naiveTally, t))
    return { ...model, lateRejection: model.lateRejection ?? id }
  return judgeTiming(model, (counted) => allowsStaying(counted, t), id)
}

function afterChange(model: BreakerModel, { id, t }: EventRef, settings: BreakerSettings): BreakerModel {
  const { phase, shown, lateRejection } = model
  if (shown === phase.state) return { ...model, change: null }
  let judged = judgeTiming(model, (tally) => allowsChange(tally, shown, t), id)
  if (lateRejection !== null) {
    const wasRestarted = Math.abs(t - (phase.naiveTally.next?.at ?? 0)) <= TOLERANCE_US
    judged = record(judged, wasRestarted ? 'earlier calls' : 'leaving open', false, lateRejection)
  }
  return {
    ...record(judged, `leaving ${phase.state}`, true, id),
    phase: startPhase(shown, t, settings),
    change: null,
    lateRejection: null,
    isArbitrary: model.isArbitrary || (phase.state === 'closed' && phase.naiveTally.streak === 0),
  }
}

/** A breaker that decides as if it had made the change that is due, without displaying it, is taken to have made it. */
function withHiddenChange(
  model: BreakerModel,
  { t, message }: MessageSent<BreakerTrace>,
  id: number,
  settings: BreakerSettings,
): BreakerModel {
  const { phase, shown } = model
  const due = phaseDueAt(phase, t, settings)
  const hasMovedOn = shown !== phase.state || message.type !== expectedDecision(phase, settings)
  if (due === phase || !hasMovedOn || message.type !== expectedDecision(due, settings)) return model
  return { ...record(model, `leaving ${phase.state}`, true, id), phase: due }
}

function afterDecision(
  before: BreakerModel,
  event: MessageSent<BreakerTrace>,
  id: number,
  settings: BreakerSettings,
): BreakerModel {
  const { t, message } = event
  let model = judgeStaying(withHiddenChange(before, event, id, settings), t, id)
  const { phase, shown } = model
  if (allowsStaying(phase.tally, t)) {
    const isRight = message.type === expectedDecision(phase, settings)
    model = record(model, `decisions while ${phase.state}`, isRight, id)
    if (isRight) model = record(model, 'display', shown === phase.state, id)
  }
  return message.type === 'rejected' ? model : { ...model, phase: addCall(phase, message.call) }
}

/** A call ends when its reply arrives, or when the breaker answers the client without one. */
function afterMessage(
  model: BreakerModel,
  event: TraceEvent<BreakerTrace>,
  id: number,
  settings: BreakerSettings,
): BreakerModel {
  if (isResult(event) && !model.calls.has(event.message.call)) return { ...model, hasAnsweredTwice: true }
  const calls = callsFold.next(model.calls, event, id)
  if (calls === model.calls || !('message' in event)) return model
  const { call } = event.message
  const before = model.calls.get(call)
  if (!before || !isAwaitingReply(before) || isDecision(event)) return { ...model, calls }
  return { ...model, calls, phase: addResult(model.phase, call, event.message.type === 'error', event.t, settings) }
}

export function breakerFold(settings: BreakerSettings): TraceFold<BreakerModel, BreakerTrace> {
  return {
    start: {
      calls: callsFold.start,
      phase: startPhase('closed', 0, settings),
      shown: 'closed',
      change: null,
      hasAnsweredTwice: false,
      lateRejection: null,
      isArbitrary: false,
      findings: {},
    },
    next: (before, event, id) => {
      const { change } = before
      const shown = shownBy(event)
      const isSettled =
        change && (event.t > change.t || shown || isDecision(event) || event.type === 'message.delivered')
      const model = isSettled ? afterChange(before, change, settings) : before
      if (shown) return { ...model, shown, change: { id, t: event.t } }
      return afterMessage(isDecision(event) ? afterDecision(model, event, id, settings) : model, event, id, settings)
    },
  }
}
