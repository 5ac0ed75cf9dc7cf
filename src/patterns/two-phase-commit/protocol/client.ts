// The client sends each transfer to the coordinator, and waits for the outcome until its timeout expires.
// Simplified: it resends only if the coordinator reports a restart. That is safe, because an undecided transaction from the
// previous session aborts, and a decided one is answered from the log (or ignored, if its record has been overwritten).

import type { Effect } from '../../../pattern-parts/node/effects.ts'
import {
  callsWithTimeout,
  finishCall,
  idleOrBusyStates,
  type OpenCalls,
} from '../../../pattern-parts/node/openCalls.ts'
import { type HandlerResult, reducerMachine } from '../../../pattern-parts/node/reducerMachine.ts'
import { shownFields } from '../../../pattern-parts/node/shownFields.ts'
import type { Invoked, Received } from '../../../sim/node.ts'
import { SortedMap } from '../../../sim/sortedMap.ts'
import type { TwoPhaseSettings } from '../parameters.ts'
import { participantsOf, type Transfer, transferOf } from './accounts.ts'
import { COORDINATOR, type Response } from './messages.ts'
import { type ClientTimeout, complete, send, type TransferOperation } from './trace.ts'

/** `session` is the coordinator session in which the transfer was last sent. */
interface OpenTransfer extends Transfer {
  readonly session: number
}

interface ClientContext extends OpenCalls<OpenTransfer> {
  readonly participants: readonly string[]
  readonly timeoutMs: number
  readonly session: number
}

export const clientFields = shownFields(({ open }: ClientContext) => ({ open: open.size }))

const calls = callsWithTimeout('clientTimeout')

function request(op: number, { from, to, amount }: Transfer, session: number): Effect {
  return send(COORDINATOR, { type: 'request', op, session, from, to, amount })
}

function onInvoke(
  { open, ...context }: ClientContext,
  { id, operation }: Invoked<TransferOperation>,
): HandlerResult<ClientContext> {
  const transfer = transferOf(operation, context.participants)
  if (!transfer) return { effects: [complete(id, 'fail', 'nonsense')] }
  return {
    update: { open: open.set(id, { ...transfer, session: context.session }) },
    effects: calls.attempt(id, request(id, transfer, context.session), context.timeoutMs),
  }
}

function onResponse(context: ClientContext, { message }: Received<Response>): HandlerResult<ClientContext> {
  const { op, outcome, why } = message
  const session = Math.max(message.session, context.session)
  const transfer = context.open.get(op)
  if (!transfer) return { update: { session } }
  if (outcome === 'stale') {
    const open = context.open.set(op, { ...transfer, session: Math.max(transfer.session, message.session) })
    return { update: { session, open }, effects: [request(op, transfer, message.session)] }
  }
  // A late abort from an earlier session says nothing about the new attempt, which may still commit.
  if (outcome === 'aborted' && message.session < transfer.session) return { update: { session } }
  const completion = outcome === 'committed' ? complete(op, 'ok') : complete(op, 'fail', why)
  return calls.finish(context, op, [completion], { session })
}

export const clientMachine = reducerMachine<
  ClientContext,
  Invoked<TransferOperation> | Received<Response> | ClientTimeout,
  TwoPhaseSettings
>({
  id: 'client',
  start: ({ nodes, settings }) => ({
    participants: participantsOf(nodes),
    timeoutMs: settings.clientTimeout,
    session: 1,
    open: SortedMap.EMPTY,
  }),
  on: {
    invoke: onInvoke,
    response: onResponse,
    clientTimeout: (context, { about }) => finishCall(context, about, [complete(about, 'unknown')]),
  },
  ...idleOrBusyStates('waiting'),
})
