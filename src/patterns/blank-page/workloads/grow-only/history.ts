// A fold that checks each read against the clients' earlier operations. The claims and the captions both use it.
import { withKey } from '../../../../pattern-parts/node/records.ts'
import {
  createDisturbanceTracker,
  type Disturbance,
  type EventRef,
  faultFreeSince,
  isFaultFree,
  UNDISTURBED,
} from '../../../../sim/interventions/disturbance.ts'
import { sharedFold, type TraceFold } from '../../../../sim/replay/traceFold.ts'
import { SortedMap } from '../../../../sim/sortedMap.ts'
import { US_PER_S } from '../../../../sim/time.ts'
import type { Operation, OperationCompleted, OperationInvoked } from '../../../../sim/trace.ts'
import type { GrowOnlyType } from './dataType.ts'
import { findMissedStep, type Growth, grow, type Step } from './growth.ts'

/** How long a write may take to become visible everywhere, in seconds without a fault. */
export const CONVERGENCE_S = 2

export type Rule = 'valid' | 'monotonic' | 'converges'

export interface BadRead {
  readonly kind: 'invented' | 'repeated' | 'forgotten' | 'missing'
  readonly read: OperationCompleted
  /** The value at fault, or the count that the read should have reached. */
  readonly witness: number
  /** The earlier operation that the read contradicts, if there is one, and then the read. */
  readonly evidence: readonly number[]
}

interface Finding {
  /** When a read last put the rule to the test, in µs. */
  readonly testedAt?: number
  /** The first read that broke it. */
  readonly badRead?: BadRead | undefined
}

interface Call<Total> extends EventRef {
  readonly operation: Operation
  /** What its client had read when it started. Reads that overlap may return in any order. */
  readonly readBefore: Growth<Total>
}

export interface History<Total> {
  readonly disturbance: Disturbance
  readonly open: SortedMap<Call<Total>>
  /** Includes the writes that timed out, which may still take effect. */
  readonly requested: Total
  readonly acknowledged: Total
  /** What has certainly taken effect, because it was acknowledged or read. */
  readonly confirmed: Growth<Total>
  readonly readBy: Readonly<Record<string, Growth<Total>>>
  readonly findings: Readonly<Record<Rule, Finding>>
}

const trackDisturbance = createDisturbanceTracker({ harmless: ['traffic'] })

export function historyFold<Total>(type: GrowOnlyType<Total>): TraceFold<History<Total>> {
  type State = History<Total>

  function afterInvocation(history: State, event: OperationInvoked, id: number): State {
    const { operation, client, t } = event
    const readBefore = history.readBy[client] ?? SortedMap.EMPTY
    return {
      ...history,
      open: history.open.set(event.id, { id, t, operation, readBefore }),
      requested: operation.type === type.write ? type.apply(history.requested, operation) : history.requested,
    }
  }

  function afterCompletion(before: State, event: OperationCompleted, id: number): State {
    const call = before.open.get(event.id)
    const history = { ...before, open: before.open.delete(event.id) }
    if (!call || event.outcome !== 'ok') return history
    const proof = { t: event.t, evidence: [call.id, id] }
    if (call.operation.type === 'read')
      return afterRead(history, call, event, { ...proof, total: type.fromRead(event.value) })
    const total = type.apply(history.acknowledged, call.operation)
    return { ...history, acknowledged: total, confirmed: grow(type, history.confirmed, { ...proof, total }) }
  }

  function afterRead(history: State, call: Call<Total>, read: OperationCompleted, seen: Step<Total>): State {
    const { requested, confirmed, readBy, findings, disturbance } = history
    const blame = (kind: BadRead['kind'], witness: number | undefined, earlier: readonly number[] = []) =>
      witness === undefined ? undefined : { kind, read, witness, evidence: [...earlier, ...seen.evidence] }
    const blameMiss = (kind: BadRead['kind'], growth: Growth<Total>, dueBy: number) => {
      const step = findMissedStep(type, growth, seen.total)
      if (!step || step.t > dueBy) return undefined
      return blame(kind, type.findShortfall(seen.total, step.total), step.evidence)
    }
    const record = (rule: Rule, isTested: boolean, badRead: BadRead | undefined): Finding =>
      !findings[rule].badRead && (isTested || badRead) ? { testedAt: read.t, badRead } : findings[rule]

    // A read that invents writes proves nothing about the real ones, or a huge count would pass for convergence.
    const invented = blame(
      'invented',
      type.findShortfall(requested, seen.total) ?? type.findShortfall(seen.total, type.empty),
    )
    const dueBy = call.t - CONVERGENCE_S * US_PER_S
    const isCalm = isFaultFree(disturbance) && faultFreeSince(disturbance) <= dueBy
    const isAnyDue = isCalm && (confirmed.get(0)?.t ?? Infinity) <= dueBy
    return {
      ...history,
      confirmed: invented ? confirmed : grow(type, confirmed, seen),
      readBy: withKey(readBy, read.client, grow(type, readBy[read.client] ?? SortedMap.EMPTY, seen)),
      findings: {
        valid: record('valid', true, invented ?? blame('repeated', type.findRepeat?.(read.value))),
        monotonic: record('monotonic', call.readBefore.size > 0, blameMiss('forgotten', call.readBefore, call.t)),
        converges: isAnyDue
          ? record('converges', !invented, blameMiss('missing', confirmed, dueBy))
          : findings.converges,
      },
    }
  }

  return sharedFold<State>({
    start: {
      disturbance: UNDISTURBED,
      open: SortedMap.EMPTY,
      requested: type.empty,
      acknowledged: type.empty,
      confirmed: SortedMap.EMPTY,
      readBy: {},
      findings: { valid: {}, monotonic: {}, converges: {} },
    },
    next: (history, event, id) => {
      if (event.type === 'operation.invoked') return afterInvocation(history, event, id)
      if (event.type === 'operation.completed') return afterCompletion(history, event, id)
      const disturbance = trackDisturbance(history.disturbance, event, id)
      return disturbance === history.disturbance ? history : { ...history, disturbance }
    },
  })
}
