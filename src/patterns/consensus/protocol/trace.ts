// What the nodes put in the trace: Raft's messages and timers, and the operations of the key-value store.
import { timerReader } from '../../../pattern-parts/node/timers.ts'
import type { Command } from '../../../pattern-parts/raft/stateMachine.ts'
import type { RaftTrace, VoterTimer } from '../../../pattern-parts/raft/trace.ts'
import type { Json } from '../../../sim/json.ts'

export interface ConsensusTrace extends RaftTrace {
  /** A user can leave out the key of a `get` or a `delete`, or type any value for it. */
  readonly operation: { readonly type: Command['does']; readonly key?: Json; readonly value?: Json }
}

export const timers = timerReader<VoterTimer>()
