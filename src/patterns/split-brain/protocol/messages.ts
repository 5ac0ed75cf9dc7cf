// The messages between the client, the servers, the lock service and the storage.
import type { Call } from '../../../pattern-parts/roles/messages.ts'

/** The first token is 33, as in Kleppmann's example. */
export const BEFORE_FIRST_TOKEN = 32

export type Sell = Call<'sell'>

/** Requests or announces leadership. `at` is the sender's clock in ms, which identifies the request. */
export type Lead = { readonly type: 'lead'; readonly token: number; readonly at: number }
export type Granted = { readonly type: 'granted'; readonly token: number; readonly at: number }

export type Read = { readonly type: 'read'; readonly token: number }
export type ReadResult = { readonly type: 'told'; readonly token: number; readonly sold: number }

/** `sold` is the total, and `own` the part of it that the leader has sold in its current term. */
export type Write = {
  readonly type: 'write'
  readonly call: number
  readonly token: number
  readonly sold: number
  readonly own: number
}
export type Written = { readonly type: 'written'; readonly call: number; readonly token: number; readonly sold: number }

/** `token` is the latest one that the sender knows. */
export type Refused = {
  readonly type: 'refused'
  readonly token: number
  /** From the lock service: the holder, and the time left on its lease, in ms. */
  readonly leader?: string | null
  readonly left?: number
  /** From the storage: the call, token and count of the rejected request. */
  readonly call?: number | null
  readonly was?: number
  readonly sold?: number | null
}

export type SaleResult = Call<'sold', { readonly value: number }> | Call<'error'>
