// The picture's fold. It follows each attempt from the service's workers to its effect on the account, and remembers
// the latest reply at both ends.

import type { TraceFold } from '../../../sim/replay/traceFold.ts'
import type { Outcome, TraceEvent } from '../../../sim/trace.ts'
import { type Ledger, ledgerFold } from '../claims/ledger.ts'
import { type IdempotenceTrace, isRequest, type Reply, type Request } from '../protocol/trace.ts'

const MAX_DEPOSITS = 3

interface Attempt {
  /** The id of the request's message, which tells a request from the network's copy of it. */
  readonly id: number
  readonly request: Request
}

interface Deposit extends Attempt {
  readonly isDuplicate: boolean
}

export interface Attempts {
  readonly ledger: Ledger
  /** The attempts that the service has received, and has neither applied nor answered. */
  readonly processing: readonly Attempt[]
  /** The latest deposits, oldest first. */
  readonly deposits: readonly Deposit[]
  /** The attempt that last set the email address. */
  readonly email: Attempt | null
  /** The service's reply to the latest attempt that it has received, if it has replied without doing any work. */
  readonly verdict: { readonly request: Request; readonly reply: Reply } | null
  /** The client's latest request, and its outcome once the client has one. */
  readonly latest: { readonly request: Request; readonly outcome?: Outcome } | null
}

export const attemptsFold: TraceFold<Attempts, IdempotenceTrace> = {
  start: { ledger: ledgerFold.start, processing: [], deposits: [], email: null, verdict: null, latest: null },
  next(before, event, id) {
    const ledger = ledgerFold.next(before.ledger, event, id)
    const after = event.type === 'disk.synced' ? recordEffect(before, ledger) : recordEvent(before, event)
    const isBalanceReset = event.type === 'node.restarted' && ledger.added !== before.ledger.added
    return { ...after, ledger, deposits: isBalanceReset ? [] : after.deposits }
  },
}

function recordEvent(attempts: Attempts, event: TraceEvent<IdempotenceTrace>): Attempts {
  const { processing, latest } = attempts
  switch (event.type) {
    case 'message.sent':
      return isRequest(event.message)
        ? { ...attempts, latest: { request: event.message } }
        : recordReply(attempts, event.message)
    case 'message.delivered':
      if (!isRequest(event.message)) return attempts
      return { ...attempts, processing: [...processing, { id: event.id, request: event.message }], verdict: null }
    case 'operation.completed':
      return latest?.request.call === event.id
        ? { ...attempts, latest: { ...latest, outcome: event.outcome } }
        : attempts
    case 'node.crashed':
      return event.node === 'service' ? { ...attempts, processing: [], verdict: null } : attempts
    default:
      return attempts
  }
}

/** A new result belongs to an attempt that has already been applied. Of two copies, any other reply is for the later. */
function recordReply(attempts: Attempts, reply: Reply): Attempts {
  if (reply.type === 'response' && !reply.replayed) return attempts
  const answered = attempts.processing.findLast(
    ({ request }) => request.call === reply.call && request.attempt === reply.attempt,
  )
  if (!answered) return attempts
  const processing = attempts.processing.filter((attempt) => attempt !== answered)
  return { ...attempts, processing, verdict: { request: answered.request, reply } }
}

function recordEffect(attempts: Attempts, ledger: Ledger): Attempts {
  const { buffered, addedAgain } = attempts.ledger
  const cause = attempts.processing.find(({ request }) => request.call === buffered?.call)
  if (!cause) return attempts
  const processing = attempts.processing.filter((attempt) => attempt !== cause)
  if (buffered?.name === 'email') return { ...attempts, processing, email: cause }
  const deposit = { ...cause, isDuplicate: ledger.addedAgain > addedAgain }
  // A key that has turned a copy away is no longer in progress.
  const verdict = attempts.verdict?.reply.type === 'conflict' ? null : attempts.verdict
  return { ...attempts, processing, verdict, deposits: [...attempts.deposits, deposit].slice(-MAX_DEPOSITS) }
}
