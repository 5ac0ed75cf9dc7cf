// The protocol's messages. `tx` is the transaction id, which the coordinator never reuses.

export const COORDINATOR = 'coordinator'

/** The amount that a transaction adds to an account. It is negative for a debit. */
export type Change = readonly [account: string, by: number]

/** A client's transfer. `session` identifies the coordinator's incarnation, and changes with each restart. */
export type Request = {
  readonly type: 'request'
  readonly op: number
  readonly session: number
  readonly from: string
  readonly to: string
  readonly amount: number
}

/** The outcome `stale` means that the coordinator has restarted, and that the client must resend in the new session. */
export type Response = {
  readonly type: 'response'
  readonly op: number
  readonly session: number
  readonly tx: number | null
  readonly outcome: 'committed' | 'aborted' | 'stale'
  readonly why: AbortReason | null
}

export type AbortReason = 'funds' | 'locked' | 'failed' | 'operator' | 'timeout' | 'asked'

/** `participants` tells the receiver which peers it can ask for the decision (cooperative termination). */
export type Prepare = {
  readonly type: 'PREPARE'
  readonly tx: number
  readonly work: readonly Change[]
  readonly participants: readonly string[]
}
export type VoteCommit = { readonly type: 'VOTE_COMMIT'; readonly tx: number }
export type VoteAbort = { readonly type: 'VOTE_ABORT'; readonly tx: number; readonly why: AbortReason }
export type Decision =
  { readonly type: 'GLOBAL_COMMIT'; readonly tx: number } | { readonly type: 'GLOBAL_ABORT'; readonly tx: number }
export type Ack = { readonly type: 'ACK'; readonly tx: number }
export type DecisionRequest = { readonly type: 'DECISION_REQUEST'; readonly tx: number }

type ProtocolMessage = Prepare | VoteCommit | VoteAbort | Decision | Ack | DecisionRequest
export type Message = Request | Response | ProtocolMessage

/** True for every message except those between the client and the coordinator. */
export function isProtocolMessage(message: Message): message is ProtocolMessage {
  return message.type !== 'request' && message.type !== 'response'
}

export const isDecision = (message: Message): message is Decision =>
  message.type === 'GLOBAL_COMMIT' || message.type === 'GLOBAL_ABORT'
