// A fold that tracks the requests that have reached the service, and the deposits that are on its disk.

import { type Ledger, ledgerFold } from '../../patterns/idempotence/claims/ledger.ts'
import { type IdempotenceTrace, isRequest, type Request } from '../../patterns/idempotence/protocol/trace.ts'
import type { Json } from '../../sim/json.ts'
import { EMPTY, lookUp, type PersistentMap, put } from '../../sim/persistentMap.ts'
import { sharedFold } from '../../sim/replay/traceFold.ts'
import type { TraceEvent } from '../../sim/trace.ts'

/** Everything that has happened to one idempotency key. Times are in µs. */
export interface Deposit {
  readonly key: string
  readonly amount: number
  /** When each of its requests arrived, oldest first. */
  readonly arrivals: readonly number[]
  /** Each time that it was added to the balance on the disk, with the new balance. */
  readonly applications: readonly { readonly at: number; readonly balance: Json }[]
  readonly hasResponse: boolean
}

export interface Requests {
  readonly ledger: Ledger
  /** When the service last started, in µs. */
  readonly startedAt: number
  readonly byCall: PersistentMap<Request>
  /** By key. */
  readonly deposits: PersistentMap<Deposit>
}

/** A request without a key is only ever a repetition of its own call. */
const keyOf = ({ key, call }: Request) => (key === undefined ? `call ${call}` : `key ${key}`)

/** Returns undefined unless the service has received an `add` with this call number. */
export function depositOf({ byCall, deposits }: Requests, call: number | undefined): Deposit | undefined {
  const request = lookUp(byCall, String(call))
  return request?.type === 'add' ? lookUp(deposits, keyOf(request)) : undefined
}

function withDeposit(requests: Requests, deposit: Deposit): Requests {
  return { ...requests, deposits: put(requests.deposits, deposit.key, deposit) }
}

function recordRequest(before: Requests, message: Request, t: number): Requests {
  const after = { ...before, byCall: put(before.byCall, String(message.call), message) }
  if (message.type !== 'add') return after
  const key = keyOf(message)
  const { arrivals = [], applications = [], hasResponse = false } = lookUp(before.deposits, key) ?? {}
  const amount = Number(message.amount)
  return withDeposit(after, { key, amount, arrivals: [...arrivals, t], applications, hasResponse })
}

function recordEvent(before: Requests, event: TraceEvent<IdempotenceTrace>): Requests {
  if (event.type === 'node.restarted' && event.node === 'service') return { ...before, startedAt: event.t }
  if (event.type === 'message.delivered' && isRequest(event.message))
    return recordRequest(before, event.message, event.t)
  if (event.type === 'message.sent' && event.message.type === 'response') {
    const deposit = depositOf(before, event.message.call)
    return deposit ? withDeposit(before, { ...deposit, hasResponse: true }) : before
  }
  const { buffered } = before.ledger
  if (event.type !== 'disk.synced' || buffered?.name !== 'balance') return before
  const deposit = depositOf(before, buffered.call)
  if (!deposit) return before
  const applications = [...deposit.applications, { at: event.t, balance: buffered.value }]
  return withDeposit(before, { ...deposit, applications })
}

export const requestsFold = sharedFold<Requests, IdempotenceTrace>({
  start: { ledger: ledgerFold.start, startedAt: 0, byCall: EMPTY, deposits: EMPTY },
  next: (before, event, id) => {
    const after = recordEvent(before, event)
    const ledger = ledgerFold.next(before.ledger, event, id)
    return ledger === before.ledger ? after : { ...after, ledger }
  },
})
