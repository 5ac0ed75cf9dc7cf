// Follows the trial calls that have no time limit. A half-open breaker waits for ever for one that is lost.
import type { TraceFold } from '../../sim/replay/traceFold.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import type { Design } from '../design.ts'
import type { DesignTrace } from '../messages.ts'
import { componentsByNode } from '../nodeIds.ts'
import { designFields } from '../shownFields.ts'

/** An unanswered call from the node `from` to the node `to`, which is a replica of `target`. */
interface TrialCall {
  readonly from: string
  readonly to: string
  readonly target: string
  readonly call: number
  readonly isLost: boolean
}

export interface Trials {
  /** By node, the components and replicas whose breaker is not closed. */
  readonly openBreakers: Readonly<Record<string, readonly string[]>>
  readonly calls: readonly TrialCall[]
}

export function trialsFold(design: Design): TraceFold<Trials, DesignTrace> {
  const components = componentsByNode(design)
  // A breaker that needs fewer results than it has trial calls can decide without one of them.
  const exposed = design.connections.filter(
    ({ breaker, timeoutMs }) => timeoutMs === undefined && breaker && breaker.minimumCalls >= breaker.trialCalls,
  )
  const targetOf = (from: string, to: string) =>
    exposed.find((one) => one.from === components.get(from)?.id && one.to === components.get(to)?.id)?.to
  return {
    start: { openBreakers: {}, calls: [] },
    next(trials, event) {
      const { openBreakers, calls } = trials
      if (event.type === 'node.context') {
        const open = designFields.changedBy(event).openBreakers
        return open ? { calls, openBreakers: { ...openBreakers, [event.node]: open } } : trials
      }
      if (event.type === 'message.sent' && event.message.type === 'request' && event.message.deadlineMs === null) {
        const { from, to, message } = event
        const target = targetOf(from, to)
        if (!target || !openBreakers[from]?.some((id) => id === target || id === to)) return trials
        return { openBreakers, calls: [...calls, { from, to, target, call: message.call, isLost: false }] }
      }
      return calls.length > 0 ? { openBreakers, calls: calls.flatMap((call) => nextCall(call, event) ?? []) } : trials
    },
  }
}

/** Returns the call after the event, or null if its caller no longer waits for it. */
function nextCall(trial: TrialCall, event: TraceEvent<DesignTrace>): TrialCall | null {
  if (event.type === 'node.crashed' && event.node === trial.from) return null
  if (event.type === 'node.crashed' && event.node === trial.to) return { ...trial, isLost: true }
  if (event.type !== 'message.sent' && event.type !== 'message.delivered' && event.type !== 'message.dropped')
    return trial
  const { type, from, to, message } = event
  const [isOut, isBack] = [from === trial.from && to === trial.to, from === trial.to && to === trial.from]
  const isAboutIt = 'call' in message ? message.call === trial.call : message.type === 'reset'
  if (!isAboutIt || !(isOut || isBack)) return trial
  if (message.type === 'cancel' || (isBack && type === 'message.delivered')) return null
  return { ...trial, isLost: type === 'message.dropped' }
}
