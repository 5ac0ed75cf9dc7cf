// The timeouts of an election, in ms.
import type { NodeInput } from '../../sim/model.ts'
import { between } from '../../sim/random.ts'
import type { Effect } from '../node/effects.ts'

/** The values of the parameters in `electionTimeouts`. */
type TimeoutSettings = {
  readonly heartbeatInterval: number
  readonly electionTimeoutMin: number
  readonly electionTimeoutMax: number
}

/** The settings that every pattern with elections has. */
export type ElectionSettings = TimeoutSettings & {
  readonly nodes: number
  readonly latency: number
  readonly jitter: number
  readonly requestTimeout: number
}

export interface ElectionTiming {
  /** The heartbeat interval. A value of 0 disables failure detection, so that elections start only on request. */
  readonly heartbeatMs: number
  readonly electionMinMs: number
  readonly electionMaxMs: number
}

export function electionTiming({
  heartbeatInterval,
  electionTimeoutMin,
  electionTimeoutMax,
}: TimeoutSettings): ElectionTiming {
  return {
    heartbeatMs: heartbeatInterval,
    electionMinMs: electionTimeoutMin,
    // If the maximum is below the minimum, the minimum applies. warnings.ts reports this to the user.
    electionMaxMs: Math.max(electionTimeoutMin, electionTimeoutMax),
  }
}

/** The timer's name in the trace. Its event is `heartbeat`. */
export const HEARTBEAT_TIMER = 'heartbeatInterval'

/** Starts or restarts the timer of the leader's next heartbeat, unless heartbeats are off. */
export function heartbeatTimer({ heartbeatMs: delay }: ElectionTiming): Effect[] {
  return delay > 0 ? [{ type: 'timer', id: HEARTBEAT_TIMER, delay, event: { type: 'heartbeat' } }] : []
}

/**
 * Draws an election timeout between the minimum and the maximum (Raft §5.2), with the random number that came with
 * `event`.
 */
export function randomTimeoutMs({ electionMinMs, electionMaxMs }: ElectionTiming, event: object): number {
  return between(randomOf(event), electionMinMs, electionMaxMs)
}

// Returns the random number that came with the event. XState's init event has no `random` field, so it is read from the
// node's input.
function randomOf(event: object): number {
  if ('random' in event) return Number(event.random)
  return 'input' in event ? (event.input as NodeInput).random : 0
}
