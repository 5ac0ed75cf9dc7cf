// Linearizability of a key-value store (Herlihy and Wing, "Linearizability: a correctness condition for concurrent objects",
// 1990). The property is local: a store is linearizable if each of its keys is, so each key is checked as one register.
import { HELD, type Judgement, type Monitor, NOT_EXERCISED } from '../claim.ts'
import { merge } from '../merge.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../persistentMap.ts'
import { SortedMap } from '../sortedMap.ts'
import type { TraceEvent, TraceTypes } from '../trace.ts'
import { type AccessOf, type Call, type CallEvent, NO_PENDING_CALLS, type PendingCalls, trackCall } from './calls.ts'
import {
  acknowledgeWrite,
  EMPTY_REGISTER,
  failWrite,
  INITIAL_WRITE,
  invokeWrite,
  matchReads,
  type Register,
  SEARCH_BUDGET,
} from './registers.ts'
import { eventIdsOf } from './staleReads.ts'
import type { CompletedRead } from './zones.ts'

/**
 * The result of a check. `evidence` lists the invocation and completion events of the calls that no order explains, or
 * of the first undecided read.
 */
export interface LinearizabilityResult {
  readonly verdict: 'linearizable' | 'not linearizable' | 'not decided'
  readonly evidence: readonly number[]
}

/** Runs `linearizabilityMonitor` over a finished trace. */
export function checkLinearizability<T extends TraceTypes>(
  trace: Iterable<TraceEvent<T>>,
  accessOf: AccessOf<T>,
  budget = SEARCH_BUDGET,
): LinearizabilityResult {
  const { start, next } = linearizabilityMonitor(accessOf, budget)
  let state = start
  let id = 0
  for (const event of trace) state = next(state, event, id++)
  const { judgement } = state
  if (judgement.verdict !== 'held') return { verdict: 'not linearizable', evidence: judgement.evidence }
  const { undecided } = judgement
  return undecided ? { verdict: 'not decided', evidence: undecided } : { verdict: 'linearizable', evidence: [] }
}

interface MonitorState {
  readonly pending: PendingCalls
  readonly registers: PersistentMap<Register>
  /**
   * Maps the operation id of each pending read to the `latestWrite` that its register had when the read was invoked.
   */
  readonly latestWrites: SortedMap<Call>
  readonly judgement: Exclude<Judgement, { verdict: 'pending' }>
}

/**
 * Checks that there is an order of all calls in which each takes effect between its invocation and its completion, and
 * every read returns the preceding write. Every key starts empty. A write that is pending or of unknown outcome may
 * take effect at any time after its invocation, or never. A failed write never takes effect. A read that returns
 * siblings is a violation.
 *
 * The claim is not tested until a read completes on a key that has been written. It can only be undecided if a value is
 * written more than once and matching a read takes more than `budget` tries. That read is then skipped, and later
 * violations are still found.
 */
export function linearizabilityMonitor<T extends TraceTypes>(
  accessOf: AccessOf<T>,
  budget = SEARCH_BUDGET,
): Monitor<MonitorState, T> {
  return {
    start: {
      pending: NO_PENDING_CALLS,
      registers: EMPTY,
      latestWrites: SortedMap.EMPTY,
      judgement: NOT_EXERCISED as MonitorState['judgement'],
    },
    next: (state, event, id) => {
      if (state.judgement.verdict === 'violated') return state
      const tracked = trackCall(state.pending, event, id, accessOf)
      if (!tracked) return state
      const { pending, callEvent } = tracked
      const register = lookUp(state.registers, callEvent.call.key) ?? EMPTY_REGISTER
      return (callEvent.call.kind === 'read' ? afterRead : afterWrite)(
        { ...state, pending },
        register,
        callEvent,
        budget,
      )
    },
    judge: ({ judgement }) => judgement,
  }
}

function afterRead(state: MonitorState, register: Register, { phase, call }: CallEvent, budget: number): MonitorState {
  if (phase === 'invoked')
    return { ...state, latestWrites: state.latestWrites.set(call.operation, register.latestWrite) }
  const latestWrite = state.latestWrites.get(call.operation) as Call
  const after = { ...state, latestWrites: state.latestWrites.delete(call.operation) }
  return phase === 'ok' ? checkReads(after, call.key, register, [merge(call, { latestWrite })], budget) : after
}

function afterWrite(state: MonitorState, register: Register, { phase, call }: CallEvent, budget: number): MonitorState {
  if (phase === 'unknown') return state
  if (phase !== 'fail') {
    const after = phase === 'ok' ? acknowledgeWrite(register, call) : invokeWrite(register, call)
    return { ...state, registers: put(state.registers, call.key, after) }
  }
  const failed = failWrite(register, call)
  return checkReads(state, call.key, failed.register, failed.orphans, budget)
}

function checkReads(
  state: MonitorState,
  key: string,
  register: Register,
  reads: readonly CompletedRead[],
  budget: number,
): MonitorState {
  const matching = matchReads(register, reads, budget)
  const after = { ...state, registers: put(state.registers, key, { ...register, zones: matching.zones }) }
  if (matching.verdict === 'not linearizable') {
    const evidence = eventIdsOf(matching.proof.filter((call) => call !== INITIAL_WRITE))
    return { ...after, judgement: { verdict: 'violated', evidence } }
  }
  // Keep the first undecided read as the evidence. Only a violation can replace it.
  if ('undecided' in state.judgement) return after
  if (matching.verdict === 'not decided')
    return { ...after, judgement: { verdict: 'held', undecided: eventIdsOf(reads) } }
  // Invoking a write replaces `byValue`, so this comparison tells whether the key has ever been written.
  const isTested = reads.length > 0 && register.byValue !== EMPTY_REGISTER.byValue
  return isTested ? { ...after, judgement: HELD as MonitorState['judgement'] } : after
}
