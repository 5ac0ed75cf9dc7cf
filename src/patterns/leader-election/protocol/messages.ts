// The messages of the bully and ring algorithms, and the confirmation of a write. Raft's messages are with
// the shared Raft code.
import type { Response } from '../../../pattern-parts/roles/leaderClient.ts'

export type Heartbeat = { readonly type: 'HEARTBEAT' }

/** The names follow Coulouris et al., Distributed Systems §15.3. */
export type BullyMessage =
  { readonly type: 'ELECTION' } | { readonly type: 'ANSWER' } | { readonly type: 'COORDINATOR' }

/** A message that travels around the ring. `id` is its owner: the candidate, or the elected leader. */
export type Token =
  { readonly type: 'ELECTION'; readonly id: string } | { readonly type: 'ELECTED'; readonly id: string }
/** Acknowledges one hop of the token that has this type and owner. */
export type Ack = { readonly type: 'ACK'; readonly of: Token['type']; readonly id: string }

/** A Raft leader's confirmation gives the write's index in its log. The other algorithms have no log. */
export type Confirmation = Response<{ readonly index?: number }>
